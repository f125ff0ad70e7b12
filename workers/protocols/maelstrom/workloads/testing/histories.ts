/** Histories for the tests of checks, written by hand. */
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { judge, type Verdict } from '../judge.ts';
import type { Operation, Request, WorkloadOptions } from '../workload.ts';
import { workloads, type WorkloadName } from '../workloads.ts';

export const options: WorkloadOptions = {
  nodes: ['n0', 'n1'],
  clients: 4,
  topology: 'grid',
  availability: null,
  consistencyModels: ['strict-serializable'],
  keyCount: null,
  maxTxnLength: 4,
  maxWritesPerKey: 16,
};

/**
 * An operation from one millisecond to another.
 * @param answer the fields of the `_ok`, the code of an error, or null for a timeout
 */
export function operation(
  client: number,
  [from, to]: readonly [number, number],
  request: Request,
  answer: JsonObject | number | null = {},
  phase: Operation['phase'] = 'main',
): Operation {
  const body = typeof answer === 'number' ? { type: 'error', code: answer } : answer;
  return {
    client,
    node: `n${client % 2}`,
    phase,
    request,
    answer: body && { type: `${request.type}_ok`, in_reply_to: 1, ...body },
    invoked: { event: from, time: from * MILLISECOND },
    returned: { event: to, time: to * MILLISECOND },
  };
}

export function verdictOf(
  name: WorkloadName,
  history: readonly Operation[],
  more: Partial<WorkloadOptions> = {},
): Verdict {
  const ordered = history.toSorted((a, b) => a.invoked.event - b.invoked.event);
  return judge(workloads[name], ordered, { ...options, ...more });
}

/** Maelstrom's verdict, the stricter one, and the names of the findings. */
export function summaryOf({ valid, strictlyValid, findings }: Verdict): readonly (string | boolean)[] {
  return [valid, strictlyValid, ...findings.map(({ key }) => key.slice(key.lastIndexOf('.') + 1))];
}
