import { diffArrays } from 'diff';

/** A diff takes time in the square of its length. */
const EDIT_LENGTH_MAX = 4000;

/** For each item of `after`, the index of the item of `before` that it equals or replaces; -1 for an inserted item. */
export function matchItems(before: string[], after: string[]): number[] {
  const changes = diffArrays(before, after, { maxEditLength: EDIT_LENGTH_MAX });
  if (!changes) return after.map((_item, at) => (at < before.length ? at : -1));
  let next = 0;
  let replaced: number[] = [];
  return changes.flatMap(({ added, removed, value }) => {
    const indices = value.map((_item, at) => (added ? (replaced[at] ?? -1) : next++));
    replaced = removed ? indices : [];
    return removed ? [] : indices;
  });
}

/** The text with LF, and without a byte order mark. */
export const withPlainLines = (text: string): string => text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');

/**
 * Gives an edited text the byte order mark, the line endings and the unedited lines of the text as it was written.
 * @param plain the normalised lines of `written`, to which the edit was made
 */
export function asWritten(edited: string, written: string, plain = withPlainLines(written)): string {
  const mark = written.startsWith('\ufeff') ? '\ufeff' : '';
  const originals = written.slice(mark.length).split(/\r\n?|\n/);
  const endings = written.match(/\r\n?|\n/g) ?? [];
  const before = plain.split('\n');
  const after = edited.split('\n');
  const lines = matchItems(before, after).map((from, at) => {
    const ending = at === after.length - 1 ? '' : (endings[from] ?? endings[0] ?? '\n');
    return `${after[at] === before[from] ? originals[from] : after[at]}${ending}`;
  });
  return mark + lines.join('');
}
