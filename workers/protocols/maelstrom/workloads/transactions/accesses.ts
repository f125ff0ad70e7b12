/** The reads and writes of a history, by key. */
import { listIn, type Json } from '../../../../core/util/json.ts';
import { canonicalText } from '../../../../core/util/canonical.ts';
import type { Judged } from '../workload.ts';

/** `by` is the transaction's position in the history. `isLast`: the transaction does not write this key again. */
export type Write = { readonly by: number; readonly value: number; isLast: boolean };

export type Read = {
  readonly by: number;
  readonly value: Json;
  /** The values that the transaction had written to this key before the read. */
  readonly own: readonly number[];
  /** Its previous read of this key. */
  readonly previous: Read | null;
};

export type Accesses = { readonly key: number; readonly writes: Map<Json, Write>; readonly reads: Read[] };

/** Whether the answer repeats the steps of the request, with nothing but the values of reads filled in. */
export function repeatsRequest({ request, answer }: Judged): boolean {
  const blank = (step: Json): Json => (listIn(step)[0] === 'r' ? listIn(step).slice(0, 2) : step);
  return canonicalText(listIn(request['txn']).map(blank)) === canonicalText(listIn(answer?.['txn']).map(blank));
}

export function accessesOf(history: readonly Judged[]): readonly Accesses[] {
  const keys = new Map<number, Accesses>();
  for (const [by, transaction] of history.entries()) {
    const results =
      transaction.outcome === 'ok' && repeatsRequest(transaction) ? listIn(transaction.answer!['txn']) : [];
    const written = new Map<number, readonly number[]>();
    for (const [at, step] of listIn(transaction.request['txn']).entries()) {
      const key = Number(listIn(step)[1]);
      const value = Number(listIn(step)[2]);
      if (!keys.has(key)) keys.set(key, { key, writes: new Map(), reads: [] });
      const { writes, reads } = keys.get(key)!;
      const own = written.get(key) ?? [];
      if (listIn(step)[0] !== 'r') {
        if (own.length > 0) writes.get(own.at(-1)!)!.isLast = false;
        writes.set(value, { by, value, isLast: true });
        written.set(key, [...own, value]);
      } else if (results[at]) {
        const previous = reads.at(-1)?.by === by ? reads.at(-1)! : null;
        reads.push({ by, value: listIn(results[at])[2]!, own, previous });
      }
    }
  }
  return [...keys.values()];
}
