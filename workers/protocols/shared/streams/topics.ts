/**
 * Whether a topic matches a filter: words between dots, `*` is one word, `#` any number of them (AMQP 0-9-1, section
 * 3.1.3.3).
 */
export function matches(filter: string, topic: string): boolean {
  const words = wordsOf(topic);
  // How many words of the topic the filter may have consumed so far, ascending: `#` leaves several counts open.
  let counts = [0];
  for (const wanted of wordsOf(filter)) {
    counts =
      wanted === '#'
        ? range(counts[0]!, words.length)
        : counts.filter((at) => at < words.length && (wanted === '*' || wanted === words[at])).map((at) => at + 1);
    if (counts.length === 0) return false;
  }
  return counts.includes(words.length);
}

function wordsOf(text: string): readonly string[] {
  return text === '' ? [] : text.split('.');
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last + 1 - first }, (_item, offset) => first + offset);
}
