/** The workloads in which clients add to a counter and read it. Only final reads are judged. */
import { isAnyInteger, shownValue } from './answers.ts';
import type { Checked, Finding, Judged, Request, Workload } from './workload.ts';

const read: Request = { type: 'read' };
const deltaOf = ({ request }: Judged): number => Number(request['delta']);

/** The sums of all subsets, as a bit set: bit i means the sum `lowest + i`. */
function subsetSums(deltas: readonly number[]): { readonly lowest: number; readonly bits: bigint } {
  let [lowest, bits] = [0, 1n];
  for (const delta of deltas) {
    lowest += Math.min(0, delta);
    bits |= bits << BigInt(Math.abs(delta));
  }
  return { lowest, bits };
}

function check(history: readonly Judged[]): Checked {
  const adds = history.filter(({ request }) => request.type === 'add');
  const sum = adds.reduce((total, add) => (add.outcome === 'ok' ? total + deltaOf(add) : total), 0);
  const open = adds.filter(({ outcome }) => outcome === 'info').map(deltaOf);
  const { lowest, bits } = subsetSums(open);
  const [low, high] = [sum + lowest, sum + open.reduce((total, delta) => total + Math.max(0, delta), 0)];
  const isPossible = (value: number): boolean =>
    value >= low && value <= high && ((bits >> BigInt(value - low)) & 1n) === 1n;
  const findings = history
    .filter(({ phase, outcome }) => phase === 'final' && outcome === 'ok')
    .flatMap((final): readonly Finding[] => {
      const value = shownValue(final.answer!['value']);
      const key = low === high ? 'maelstrom.finding.wrong-sum' : 'maelstrom.finding.impossible-sum';
      const args = { node: final.node, value, sum, low, high };
      return isPossible(Number(value)) ? [] : [{ key, args, operations: [final], valid: false }];
    });
  return { findings };
}

/** Each delta from `least` to 4 is a tenth as likely as a read. */
function counter(least: number): Workload<null> {
  return {
    answers: { add: {}, read: { value: isAnyInteger } },
    outcomeOfError: () => 'info',
    start: () => null,
    next(state, _client, _options, random) {
      const delta = least + random(5 - least + 10);
      return { state, request: delta < 5 ? { type: 'add', delta } : read };
    },
    final: (state) => ({ state, request: read }),
    check,
  };
}

export const growOnlyCounter = counter(0);
export const positiveNegativeCounter = counter(-5);
