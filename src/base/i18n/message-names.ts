import type { Json } from '../../../workers/core/util/json.ts';
import { marksOf, messageName, visibleMessageOf } from '../protocols/appearance.ts';
import { translateOr } from './text.ts';

/**
 * The protocol's plain-language name for a kind of message, or else its name for `other` kinds, or else the raw kind.
 * @param isSmall the message has no payload, like a heartbeat
 */
export function plainName(process: string, kind: string, isSmall = false): string {
  const name = translateOr(`${process}.message.${kind}`, translateOr(`${process}.message.other`, kind));
  return isSmall ? translateOr(`${process}.message.${kind}.small`, name) : name;
}

/** A message's plain-language name, as in the legend. */
export function plainNameOf(message: Json, carrier: string): string {
  const { process } = visibleMessageOf(message, carrier);
  return plainName(process, messageName(message, carrier), marksOf(message, carrier).small);
}
