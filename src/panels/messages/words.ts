/** The words at the messages, which take the place of a legend. */
import { countMessages, type MessageRow } from '../../../workers/core/model/presentation/messages.ts';
import { hasText, translate } from '../../base/i18n/text.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import type { Slot } from './columns.ts';

export const SMALL = 11;

const optional = (key: string): string => (hasText(key) ? translate(key) : '');

export type Word = { readonly text: string; readonly isBad: boolean; readonly x: number };

/** The word below a message, such as "lost". A reason is wide, so it is named only if lost neighbours share it. */
export function wordOf({ cell, counts }: Slot, neighbours: readonly (Slot | null)[]): Omit<Word, 'x'> {
  const bad = (text: string) => ({ text, isBad: true });
  const reason = optional(`messages.reason.${cell.reason}`);
  if (cell.state === 'lost') {
    const isShared = neighbours.every((other) => other?.cell.state !== 'lost' || other.cell.reason === cell.reason);
    return bad(reason && isShared ? translate('messages.lost-because', { reason }) : translate('messages.lost'));
  }
  if (counts.lost) return bad(translate('messages.some-lost'));
  if (counts.again) return bad(translate('messages.duplicate'));
  if (counts.dropped) return { text: translate('messages.dropped'), isBad: false };
  if (cell.state === 'removed') return { text: reason, isBad: cell.reason !== 'superseded' };
  if (cell.failures) return bad(translate('messages.failures', { count: cell.failures }));
  if (cell.remark) {
    return {
      text: optional(`messages.remark.${cell.remark}`),
      isBad: ['early', 'stale', 'late'].includes(cell.remark),
    };
  }
  return { text: optional(cell.overtaken ? 'messages.overtaken' : `messages.state.${cell.state}`), isBad: false };
}

/** Neighbours share their word. Where words collide, those of failures stay, and so does the first of each. */
export function placeWords(words: readonly Word[], left: number, right: number): Word[] {
  const half = ({ text }: Word): number => textWidth(text, SMALL, true) / 2 + 3;
  const joined = words.flatMap((word, at) => {
    if (word.text === '' || words[at - 1]?.text === word.text) return [];
    const end = words.find((_, later) => later >= at && words[later + 1]?.text !== word.text)!;
    return { ...word, x: Math.max(left + half(word), Math.min(right - half(word), (word.x + end.x) / 2)) };
  });
  const rank = (word: Word): number =>
    2 * Number(joined.find(({ text }) => text === word.text) === word) + Number(word.isBad);
  const placed: Word[] = [];
  for (const word of joined.toSorted((a, b) => rank(b) - rank(a))) {
    if (placed.every((other) => Math.abs(other.x - word.x) >= half(other) + half(word))) placed.push(word);
  }
  return placed;
}

/** How many messages each member of a group has handled. A folded range does not say. */
export function sharesOf({ role, ranges }: MessageRow): string {
  if (role !== 'handles' || ranges.some(({ cell }) => cell.state === 'folded')) return '';
  const shares = new Map<string | undefined, number>();
  const add = (name: string | undefined, count: number) => shares.set(name, (shares.get(name) ?? 0) + count);
  for (const { from, to, cell } of ranges) {
    if (cell.state === 'done') add(cell.label, to - from + 1);
    if (cell.again) add(cell.againBy, cell.again * (to - from + 1));
  }
  const listed = [...shares].map(([name = '', count]) => translate('messages.share', { name, count }));
  return shares.size > 1 ? listed.sort().join(' · ') : '';
}

export function totalsOf({ ranges }: MessageRow): readonly Omit<Word, 'x'>[] {
  const counts = countMessages(ranges);
  return (['lost', 'again', 'dropped', 'overtaken'] as const)
    .filter((kind) => counts[kind] > 0)
    .map((kind) => ({
      text: translate(`messages.count.${kind}`, { count: counts[kind] }),
      isBad: kind === 'lost' || kind === 'again',
    }));
}
