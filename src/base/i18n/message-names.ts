import type { Json } from '../../../workers/core/util/json.ts';
import { marksOf, messageName, visibleMessageOf } from '../protocols/appearance.ts';
import { translateOr } from './text.ts';

/**
 * A kind of message in its protocol's plain words for it, or for all `other` kinds; without either, as on the tape.
 * @param isSmall the message has no payload, as a heartbeat has none
 */
export function plainName(process: string, kind: string, isSmall = false): string {
  const name = translateOr(`${process}.message.${kind}`, translateOr(`${process}.message.other`, kind));
  return isSmall ? translateOr(`${process}.message.${kind}.small`, name) : name;
}

/** A message in the words of the legend. */
export function plainNameOf(message: Json, carrier: string): string {
  const { process } = visibleMessageOf(message, carrier);
  return plainName(process, messageName(message, carrier), marksOf(message, carrier).small);
}
