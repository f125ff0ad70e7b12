/** The verdict on a history: the workload's check, and Maelstrom's general checks. */
import { flawOf, outcomeOf, shownValue } from './answers.ts';
import type { Checked, Finding, Judged, Operation, Outcome, Validity, Workload, WorkloadOptions } from './workload.ts';

export type Verdict = Checked & {
  /** As Maelstrom judges. */
  readonly valid: Validity;
  /** With the stricter findings too. */
  readonly strictlyValid: Validity;
  /** The number of operations by outcome, as Maelstrom counts them. */
  readonly counts: { readonly [outcome in Outcome | 'all']: number };
};

/** Findings come in this order: Maelstrom's before the stricter ones, failures before doubts, early before late. */
export function judge(workload: Workload, operations: readonly Operation[], options: WorkloadOptions): Verdict {
  const history = operations
    .filter(({ phase }) => phase !== 'setup')
    .map((operation): Judged => {
      const { client, node, phase, request, answer, invoked, returned } = operation;
      return { client, node, phase, request, answer, invoked, returned, outcome: outcomeOf(workload, request, answer) };
    });
  const counted = joinFollowUps(history);
  const count = (wanted: Outcome): number => counted.filter(({ outcome }) => outcome === wanted).length;
  const counts = { all: counted.length, ok: count('ok'), fail: count('fail'), info: count('info') };
  const checked = workload.check(counted, options);
  const findings = [
    ...checked.findings,
    ...neverSucceeded(workload, counted),
    ...unavailable(counted, counts.ok, options.availability),
    ...unansweredFinals(history),
    ...(counted.length === 0 ? [noOperations] : []),
    ...history.flatMap((operation) => malformed(workload, operation)),
    ...operations.flatMap(unaddressedAnswer),
  ].sort((a, b) => rankOf(a) - rankOf(b) || placeOf(a) - placeOf(b));
  const valid = validityOf(findings.filter(({ isStricter }) => !isStricter));
  return { ...checked, findings, valid, strictlyValid: validityOf(findings), counts };
}

/** For Maelstrom a request and its follow-up are one operation, which succeeds only if both do. */
function joinFollowUps(history: readonly Judged[]): readonly Judged[] {
  const joined: Judged[] = [];
  const lastOf = new Map<number, number>();
  for (const operation of history) {
    const { client, phase, outcome } = operation;
    const last = lastOf.get(client)!;
    if (phase !== 'follow-up') lastOf.set(client, joined.push(operation) - 1);
    else if (outcome !== 'ok') joined[last] = { ...joined[last]!, outcome, failedFollowUp: operation };
  }
  return joined;
}

const rankOf = ({ isStricter, valid }: Finding): number => (isStricter ? 2 : 0) + (valid === false ? 0 : 1);

function placeOf({ operations }: Finding): number {
  const last = operations.at(-1);
  return last ? (last.returned ?? last.invoked).event : Number.MAX_SAFE_INTEGER;
}

function validityOf(findings: readonly Finding[]): Validity {
  if (findings.length === 0) return true;
  return findings.some(({ valid }) => valid === false) ? false : 'unknown';
}

function neverSucceeded({ optional = [] }: Workload, history: readonly Judged[]): readonly Finding[] {
  const types = [...new Set(history.map(({ request }) => request.type))];
  return types.flatMap((type): readonly Finding[] => {
    const all = history.filter(({ request }) => request.type === type);
    if (all.some(({ outcome }) => outcome === 'ok')) return [];
    const args = { type, count: all.length };
    const operations = all.slice(0, 1);
    const finding: Finding = { key: 'maelstrom.finding.never-succeeded', args, operations, valid: false };
    return [optional.includes(type) ? { ...finding, isStricter: true } : finding];
  });
}

function unavailable(history: readonly Judged[], ok: number, wanted: number | null): readonly Finding[] {
  const first = history.find(({ outcome }) => outcome !== 'ok');
  if (wanted === null || !first || ok / history.length >= wanted) return [];
  const args = { ok, all: history.length, percent: Math.round(wanted * 1e6) / 1e4, node: first.node };
  return [{ key: 'maelstrom.finding.unavailable', args, operations: [first.failedFollowUp ?? first], valid: false }];
}

/** Maelstrom calls an empty history valid. */
const noOperations: Finding = {
  key: 'maelstrom.finding.no-operations',
  args: {},
  operations: [],
  valid: 'unknown',
  isStricter: true,
};

/** Maelstrom calls a counter valid of which no final read was answered. */
function unansweredFinals(history: readonly Judged[]): readonly Finding[] {
  const finals = history.filter(({ phase }) => phase === 'final');
  const answered = new Set(finals.filter(({ outcome }) => outcome === 'ok').map(({ node }) => node));
  const silent = new Map(finals.filter(({ node }) => !answered.has(node)).map((final) => [final.node, final]));
  return [...silent].map(([node, final]) => ({
    key: 'maelstrom.finding.final-unanswered',
    args: { node },
    operations: [final],
    valid: 'unknown',
    isStricter: true,
  }));
}

/** Maelstrom ignores such an answer, and reports only a timeout. */
function unaddressedAnswer(operation: Operation): readonly Finding[] {
  const { node, request, answer, unaddressed } = operation;
  if (answer || unaddressed?.['type'] !== `${request.type}_ok`) return [];
  const args = { node, type: request.type };
  return [
    { key: 'maelstrom.finding.answer-unaddressed', args, operations: [operation], valid: false, isStricter: true },
  ];
}

/** Maelstrom logs a malformed answer, and takes its operation for one that timed out. */
function malformed(workload: Workload, operation: Judged): readonly Finding[] {
  const { node, request, answer, outcome } = operation;
  const flaw = outcome === 'info' && answer && answer['type'] !== 'error' && flawOf(workload, request, answer);
  if (!flaw) return [];
  const args = { node, type: request.type, field: flaw.field, value: shownValue(answer[flaw.field]) };
  const key = `maelstrom.finding.answer-${flaw.kind}` as const;
  return [{ key, args, operations: [operation], valid: false, isStricter: true }];
}
