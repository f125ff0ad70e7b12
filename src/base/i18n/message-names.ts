import type { MessageMarks } from '../../../workers/core/model/presentation/appearance.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import { appearanceOf, marksOf, messageName, visibleMessageOf } from '../protocols/appearance.ts';
import { translate, translateOr } from './text.ts';

/** A longer detail is left to the inspector (letters). */
const DETAIL_MAX = 22;

/**
 * The protocol's plain-language name for a kind of message, or else its name for `other` kinds, or else its author's word.
 * A refusal never has the name of a consent.
 */
export function plainName(process: string, kind: string, { small, refused }: MessageMarks): string {
  const key = `${process}.message.${kind}`;
  if (refused) return translateOr(`${key}.refused`, translate('stage.message.refused'));
  const name = translateOr(key, translateOr(`${process}.message.other`, translateOr(`word.${kind}`, kind)));
  return small ? translateOr(`${key}.small`, name) : name;
}

/** A message's plain-language name. */
export function plainNameOf(message: Json, carrier: string): string {
  const { process } = visibleMessageOf(message, carrier);
  return plainName(process, messageName(message, carrier), marksOf(message, carrier));
}

/** A message's name with what it carries, as the stage writes it: `Accept 3: tea`. */
export function messageLabel(whole: Json, carrier: string): string {
  const { message, process } = visibleMessageOf(whole, carrier);
  const detail = appearanceOf(process)?.detail?.(message) ?? '';
  const name = `${plainNameOf(whole, carrier)} ${detail.length <= DETAIL_MAX ? detail : ''}`.trim();
  const { attempt = 1 } = marksOf(whole, carrier);
  return attempt > 1 ? translate('stage.message.attempt', { name, attempt }) : name;
}
