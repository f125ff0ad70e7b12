import type { Terminal } from './terminal.ts';

export type StrictOptions = { readonly strict?: true };

/**
 * The status of a check that has found nothing wrong. A gap fails it if it has expectations, or with `--strict`.
 * @param gaps a sentence for each thing that the check has left open
 */
export function strictStatus(
  gaps: readonly (string | false)[],
  { strict, expect = [] }: StrictOptions & { readonly expect?: readonly unknown[] | undefined },
  terminal: Terminal,
): number {
  const isExpected = expect.length > 0;
  const sentences = new Set(isExpected || strict ? gaps.filter((gap) => gap !== false) : []);
  for (const sentence of sentences) terminal.fail(`netsplit: ${isExpected ? 'Not met' : '--strict'}: ${sentence}`);
  return sentences.size > 0 ? 1 : 0;
}
