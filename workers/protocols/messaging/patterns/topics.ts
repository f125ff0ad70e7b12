/**
 * Whether a topic matches a filter: words between dots, `*` is one word, `#` any number of them (AMQP 0-9-1, section
 * 3.1.3.3).
 */
export function matches(filter: string, topic: string): boolean {
  const words = wordsOf(topic);
  // How many words of the topic the filter can have used up so far: `#` leaves several ways open.
  let used = new Set([0]);
  for (const wanted of wordsOf(filter)) {
    used =
      wanted === '#'
        ? new Set(Array.from({ length: words.length + 1 - least(used) }, (_item, more) => least(used) + more))
        : new Set(
            [...used].filter((at) => at < words.length && (wanted === '*' || wanted === words[at])).map((at) => at + 1),
          );
    if (used.size === 0) return false;
  }
  return used.has(words.length);
}

function wordsOf(text: string): readonly string[] {
  return text === '' ? [] : text.split('.');
}

function least(numbers: ReadonlySet<number>): number {
  return Math.min(...numbers);
}
