import { appearanceOf } from '../protocols/appearance.ts';
import { capital } from './format.ts';
import { translateOr } from './text.ts';

/** A protocol's display name. */
export function protocolName(name: string): string {
  return appearanceOf(name)?.spelling ?? capital(name);
}

/** A layer has the name of its protocol, unless the text `PROTOCOL.layer` names the layer in plain words. */
export function layerName(protocol: string): string {
  return translateOr(`${protocol}.layer`, protocolName(protocol));
}
