import type { Terminal } from './terminal.ts';

export type StrictOptions = { readonly strict?: true };

/**
 * The status of a check that has found nothing wrong.
 * @param gaps a sentence for each thing that the check has left open
 */
export function strictStatus(gaps: readonly (string | false)[], { strict }: StrictOptions, terminal: Terminal): number {
  const sentences = new Set(strict && gaps.filter((gap) => gap !== false));
  for (const sentence of sentences) terminal.fail(`netsplit: --strict: ${sentence}`);
  return sentences.size > 0 ? 1 : 0;
}
