/** Reads, writes and compare-and-sets, with a linearizable register for each key. */
import { judgeHistory, type HistoryOperation } from '../../../core/linearizability/history.ts';
import type { Json } from '../../../core/util/json.ts';
import { shown } from '../../../core/util/shown.ts';
import { isAny } from './answers.ts';
import type { Checked, Finding, Judged, Random, Request, Workload } from './workload.ts';

const VALUES = 5;
/** After this many operations a group of clients moves to a new key, which keeps each search short. */
const OPERATIONS_PER_KEY = 256;

function updateOf(key: number, random: Random): Request {
  if (random(3) === 0) return { type: 'write', key, value: random(VALUES) };
  return { type: 'cas', key, from: random(VALUES), to: random(VALUES) };
}

function valueOf({ request, answer, outcome }: Judged): Json {
  if (request.type === 'cas') return [request['from']!, request['to']!];
  return (request.type === 'write' ? request['value'] : outcome === 'ok' ? answer!['value'] : null) ?? null;
}

/** @param isStrict a read of null counts, and so does one that finds no key; Maelstrom leaves both out */
function registerOperation(operation: Judged, isStrict: boolean): HistoryOperation {
  const { client, request, answer, invoked, returned } = operation;
  const op = request.type === 'read' ? 'get' : request.type === 'write' ? 'put' : 'cas';
  const value = valueOf(operation);
  const isMissing = operation.outcome === 'ok' ? value === null : op === 'get' && answer?.['code'] === 20;
  return {
    client: String(client),
    request: null,
    op,
    key: shown(request['key']),
    value,
    outcome: isMissing ? (isStrict ? 'ok' : 'fail') : operation.outcome,
    // One event can end an operation and begin the next.
    invoked: 2 * invoked.event + 1,
    returned: returned && 2 * returned.event,
    invokedAt: invoked.time,
    returnedAt: returned && returned.time,
  };
}

function findingsOf(history: readonly Judged[], isStrict: boolean): readonly Finding[] {
  const keys = judgeHistory(history.map((operation) => registerOperation(operation, isStrict)));
  return keys.flatMap(({ key, operations, judgement: { verdict, longest } }): readonly Finding[] => {
    if (verdict === 'linearizable') return [];
    if (verdict === 'unknown' || longest.blocked === null) {
      return [{ key: 'maelstrom.finding.search-ended', args: { key }, operations: [], valid: 'unknown' }];
    }
    const at = (place: number): Judged => history[operations[place]!]!;
    const blocked = at(longest.blocked);
    const written = longest.order.map(at).findLast(({ request }) => request.type !== 'read');
    const { type, from } = blocked.request;
    const found = shown(type === 'cas' ? from : valueOf(blocked));
    const args = { node: blocked.node, key, type, found, value: shown(longest.value) };
    const shownBy = written ? [written, blocked] : [blocked];
    return [{ key: 'maelstrom.finding.not-linearizable', args, operations: shownBy, valid: false }];
  });
}

function check(history: readonly Judged[]): Checked {
  const findings = findingsOf(history, false);
  if (findings.length > 0) return { findings };
  return { findings: findingsOf(history, true).map((finding) => ({ ...finding, isStricter: true })) };
}

/** The state is the number of operations of each group. Of a group of 2n clients on n nodes, the first n read. */
export const linearizableKeyValue: Workload<readonly number[]> = {
  answers: { read: { value: isAny }, write: {}, cas: {} },
  outcomeOfError: ({ type }) => (type === 'read' ? 'fail' : undefined),
  start: ({ clients, nodes }) => Array.from({ length: Math.ceil(clients / (2 * nodes.length)) }, () => 0),
  next(counts, client, { nodes }, random) {
    const group = Math.floor(client / (2 * nodes.length));
    const key = group + counts.length * Math.floor(counts[group]! / OPERATIONS_PER_KEY);
    const request = client % (2 * nodes.length) < nodes.length ? { type: 'read', key } : updateOf(key, random);
    return { state: counts.with(group, counts[group]! + 1), request };
  },
  check,
};
