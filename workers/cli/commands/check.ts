import {
  judgeHistory,
  historyVerdict,
  type HistoryOperation,
  type KeyJudgement,
} from '../../core/linearizability/history.ts';
import { STEPS_MAX } from '../../core/linearizability/linearizability.ts';
import type { Verdict } from '../../core/linearizability/register-search.ts';
import { canonicalText } from '../../core/util/canonical.ts';
import { parseJson } from '../../io/text/json-text.ts';
import { isList, type Value } from '../history/entry.ts';
import { warn } from './shared/warnings.ts';
import { readHistory, type HistoryFile } from '../history/file.ts';
import { wholeNumber } from '../system/input.ts';
import { jsonText, table } from '../system/terminal.ts';
import { strictStatus, type StrictOptions } from '../system/strict.ts';
import type { Context } from './shared/context.ts';

export type CheckOptions = StrictOptions & { readonly initial?: string; readonly steps?: string; readonly json?: true };

/** An operation as `--json` shows it; `lines` are those of its invocation and its result in the file. */
type ShownOperation = Pick<HistoryOperation, 'client' | 'op' | 'key' | 'outcome'> & {
  readonly value: Value;
  readonly lines: readonly [number, number | null];
};

type KeyResult = {
  readonly key: string;
  readonly operations: number;
  readonly verdict: Verdict;
  readonly steps: number;
  /** The longest order found. */
  readonly prefix: readonly ShownOperation[];
  /** The key's value after the prefix. */
  readonly value: Value;
  /** The operation that could not come next. */
  readonly blocked: ShownOperation | null;
};

function shownOperation({ operations, events, values }: HistoryFile, index: number): ShownOperation {
  const { client, op, key, value, outcome, invoked, returned } = operations[index]!;
  return {
    client,
    op,
    key,
    value: values.of(value),
    outcome,
    lines: [events[invoked]!.line, returned === null ? null : events[returned]!.line],
  };
}

function resultOf(file: HistoryFile, { key, operations, judgement }: KeyJudgement): KeyResult {
  const { order, value, blocked } = judgement.longest;
  const operation = (at: number): ShownOperation => shownOperation(file, operations[at]!);
  return {
    key,
    operations: operations.length,
    verdict: judgement.verdict,
    steps: judgement.steps,
    prefix: order.map(operation),
    value: file.values.of(value),
    blocked: blocked === null ? null : operation(blocked),
  };
}

/** Operations of a prefix that are printed for people; `--json` has all. */
const PRINTED_MAX = 12;

function saidOf({ op, value }: ShownOperation): string {
  if (op === 'get') return `read ${canonicalText(value)}`;
  if (op === 'put') return `wrote ${canonicalText(value)}`;
  const [expected = null, written = null] = isList(value) ? value : [];
  return `changed ${canonicalText(expected)} to ${canonicalText(written)}`;
}

function linesText({ lines: [from, to] }: ShownOperation): string {
  return to === null ? `from line ${from} on` : `lines ${from} to ${to}`;
}

function rowsOf({ key, prefix, value, blocked, verdict }: KeyResult): readonly (readonly string[])[] {
  const left = Math.max(0, prefix.length - PRINTED_MAX);
  const skipped = left === 0 ? [] : [[key, '', `${left} operations before these`, '']];
  const placed = prefix
    .slice(left)
    .map((operation) => [key, operation.client, saidOf(operation), linesText(operation)]);
  const why =
    verdict === 'unknown' ? 'is not placed: too many steps' : `cannot come: the key holds ${canonicalText(value)}`;
  const last = blocked === null ? [] : [[key, blocked.client, `${saidOf(blocked)} ${why}`, linesText(blocked)]];
  return [...skipped, ...placed, ...last];
}

const verdictTexts: { readonly [verdict in Verdict]: string } = {
  linearizable: 'linearizable',
  violation: 'not linearizable',
  unknown: 'unknown: too many steps',
};

function textOf(verdict: Verdict, operations: number, keys: readonly KeyResult[]): string {
  const rows = keys.map((key) => [key.key, key.operations, key.steps, verdictTexts[key.verdict]] as const);
  const wrong = keys.filter((key) => key.verdict !== 'linearizable');
  const prefixes =
    wrong.length === 0
      ? ''
      : `\n${table(['key', 'client', 'longest linearizable prefix', 'where'], wrong.flatMap(rowsOf))}`;
  return `${table(['history', verdictTexts[verdict]], [['operations', String(operations)]])}\n${table(['key', 'operations', 'steps', 'verdict'], rows)}${prefixes}`;
}

/** A value as it is typed: JSON, or a text without its quotes. */
function typedValue(text: string): Value {
  try {
    return parseJson(text, BigInt);
  } catch {
    return text;
  }
}

/** Judges a history for linearizability. @returns 1 when it is not linearizable, or could not be judged */
export async function check({ terminal }: Context, name: string, options: CheckOptions): Promise<number> {
  const steps = options.steps === undefined ? STEPS_MAX : wholeNumber('--steps', options.steps);
  const file = readHistory(name, (line) => terminal.progress?.(`reading line ${line}`));
  const warnings = warn(file.warnings, terminal);
  const initial = options.initial === undefined ? null : typedValue(options.initial);
  const progress = (done: number, all: number): void => terminal.progress?.(`judging key ${done + 1} of ${all}`);
  const judged = judgeHistory(file.operations, steps, file.values.numberOf(initial), progress);
  const verdict = historyVerdict(judged);
  const keys = judged.map((key) => resultOf(file, key));
  const operations = file.operations.length;
  await terminal.write(
    options.json
      ? jsonText({ verdict, operations, keys, ...(warnings.length > 0 && { warnings }) })
      : textOf(verdict, operations, keys),
  );
  if (verdict !== 'linearizable') return 1;
  const isEmpty = file.operations.every(({ outcome }) => outcome !== 'ok');
  const gaps = [
    isEmpty && 'There is nothing to check: no operation has succeeded.',
    ...warnings.map(({ text }) => text),
  ];
  return strictStatus(gaps, options, terminal);
}
