/** The result of a test as text, and the logs while it runs. */
import type { ShownFinding, ShownOperation, TestResult } from './result.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import { SECOND } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import type { Figure } from '../../protocols/maelstrom/challenges.ts';
import { withLongs } from '../../protocols/maelstrom/longs.ts';
import { notesOf } from '../../protocols/shared/folds/notes.ts';
import { oneLine, table } from '../system/terminal.ts';
import type { MaelstromOptions } from './options.ts';

export type SeedsResult = {
  readonly first: number;
  readonly last: number;
  readonly tried: number;
  /** The seeds with each kind of failure. `stricter`: valid only as Maelstrom judges. */
  readonly invalid: readonly number[];
  readonly unknown: readonly number[];
  readonly stricter: readonly number[];
  readonly missingThreshold: readonly number[];
  readonly seedsPerSecond: number;
};

export type Report = TestResult & {
  readonly digest: string;
  readonly interrupted?: true;
  /** The nodes were real processes. */
  readonly real?: true;
  readonly challenge?: string;
  /** With `--seeds`; the rest is then the result of the first seed that fails, or else of the first seed. */
  readonly seeds?: SeedsResult;
  /** With `--shrink`; the rest is then the result of the shrunk test. */
  readonly shrunk?: { readonly timeLimit: number; readonly faults: number; readonly cuts: number };
};

type Row = readonly [string, string];
type OptionalRows = readonly (Row | false | null | undefined)[];

const BODY_LENGTH_MAX = 100;
/** The most seeds, faults or links that are listed individually. */
const NAMED_MAX = 8;

const seconds = (time: number): string => `${(time / SECOND).toFixed(4)} s`;
const rounded = (value: number | null): string => (value === null ? '–' : String(Number(value.toFixed(2))));

function bodyText(body: Json): string {
  const text = withLongs(JSON.stringify(body));
  return text.length > BODY_LENGTH_MAX ? `${text.slice(0, BODY_LENGTH_MAX)}…` : text;
}

function operationLines(
  { client, node, request, answer, invoked, returned }: ShownOperation,
  label: string,
): readonly string[] {
  const asked = `  ${label}${seconds(invoked.time)}, event ${invoked.event}: ${client} → ${node} ${bodyText(request)}`;
  if (!returned) return [asked];
  const what = answer ? `${node} → ${client} ${bodyText(answer)}` : `${client} gives up`;
  return [asked, `  ${label}${seconds(returned.time)}, event ${returned.event}: ${what}`];
}

/** The first finding of each kind. */
function findingsText(findings: readonly ShownFinding[]): string {
  const firsts = findings.filter(({ kind, stricter }, at) => {
    return findings[at - 1]?.kind !== kind || findings[at - 1]?.stricter !== stricter;
  });
  const blocks = firsts.map(({ kind, text, stricter, count, at, operations, log = [] }) => [
    `${stricter ? 'Stricter than Maelstrom: ' : ''}${text}${count > 1 ? ` (${count - 1} more of this kind)` : ''}`,
    ...(operations.length > 0
      ? operations.flatMap((operation, index) => operationLines(operation, kind === 'cycle' ? `T${index + 1}  ` : ''))
      : [`  ${seconds(at.time)}, event ${at.event}`]),
    ...(log.length > 0 ? ['  Its log ends:', ...log.map((line) => `  | ${line}`)] : []),
  ]);
  return blocks.map((lines) => `\n${lines.map(oneLine).join('\n')}\n`).join('');
}

function seedRows({ first, last, tried, seedsPerSecond, ...failed }: SeedsResult): readonly Row[] {
  const row = (name: string, seeds: readonly number[]): readonly Row[] => {
    const named = `${seeds.slice(0, NAMED_MAX).join(', ')}${seeds.length > NAMED_MAX ? ', …' : ''}`;
    return seeds.length === 0 ? [] : [[`  ${name}`, `${seeds.length}: ${named}`]];
  };
  return [
    ['seeds', `${first}..${last}: ${tried} tried, ${seedsPerSecond} a second`],
    ...row('invalid', failed.invalid),
    ...row('unknown', failed.unknown),
    ...row('fail stricter checks', failed.stricter),
    ...row('miss a threshold', failed.missingThreshold),
  ];
}

function faultText(fault: Intervention): string {
  if (fault.kind === 'request') return `${fault.node} is paused`;
  if (fault.kind === 'crash') return `${fault.node} is down`;
  if (fault.kind === 'redraw') {
    const isLoss = fault.changes.some((change) => change.kind === 'set-link' && 'loss' in change.set);
    return isLoss ? 'messages are lost' : 'messages are duplicated';
  }
  const cuts = fault.kind === 'partition' ? fault.cuts : fault.kind === 'cut' ? [fault] : [];
  const named = cuts
    .slice(0, NAMED_MAX)
    .map(({ link, from }) => (from === undefined ? link : `${link} (from ${from})`));
  return `cut ${named.join(', ')}${cuts.length > NAMED_MAX ? ` and ${cuts.length - NAMED_MAX} more` : ''}`;
}

function faultRows({ faults }: Report): readonly Row[] {
  if (faults.length === 0) return [];
  const rows = faults.slice(0, NAMED_MAX).map(({ from, until, do: fault }): Row => {
    return [`  ${from / SECOND} to ${until === null ? '…' : until / SECOND} s`, faultText(fault)];
  });
  return [['faults', String(faults.length)], ...rows];
}

const figureNames: { readonly [figure in Figure]: string } = {
  messagesPerOperation: 'messages per operation',
  stableLatencyMedianMs: 'median latency (ms)',
  stableLatencyMaxMs: 'maximum latency (ms)',
};

function figureRows({ operations, stableLatencyMs: stable, anomaliesChecked, ...report }: Report): OptionalRows {
  if (!operations) return [];
  const { all, ok, fail, info } = operations;
  return [
    ['operations', `${all}: ${ok} ok, ${fail} failed, ${info} indefinite`],
    ['messages between servers', `${report.serverMessages}, ${rounded(report.messagesPerOperation)} per operation`],
    stable && ['stable latency', `median ${stable.median} ms, p95 ${stable.p95} ms, maximum ${stable.max} ms`],
    anomaliesChecked && ['anomalies looked for', anomaliesChecked.join(', ')],
  ];
}

export function reportText(report: Report): string {
  const { seeds, shrunk, valid, strictlyValid, thresholds, challenge } = report;
  const allMet = thresholds.every(({ met }) => met);
  const rows: OptionalRows = [
    ...(seeds ? seedRows(seeds) : []),
    ['seed', String(report.seed)],
    report.real && ['nodes', 'real processes in real time: the same seed gives another run'],
    shrunk && [
      'shrunk to',
      `time limit ${shrunk.timeLimit / SECOND} s, faults ${shrunk.faults}, cut links ${shrunk.cuts}`,
    ],
    ...faultRows(report),
    ...figureRows(report),
    ['events', String(report.events)],
    ['digest', report.digest],
    thresholds.length > 0 && [`challenge ${challenge}`, allMet ? 'thresholds met' : 'thresholds missed'],
    ...thresholds.map(({ figure, value, below, met }): Row => {
      return [`  ${figureNames[figure]}`, `${rounded(value)}, ${met ? '' : 'not '}below ${below}`];
    }),
    ['valid', String(valid)],
    strictlyValid !== valid && ['valid by stricter checks', String(strictlyValid)],
  ];
  const nodes = `${report.nodes} ${report.nodes === 1 ? 'node' : 'nodes'}`;
  const shown = rows.filter((row) => !!row);
  return table(['workload', `${report.workload} on ${nodes}`], shown) + findingsText(report.findings);
}

export const logLine = (time: number, line: string): string => `${seconds(time)} ${line}`;

/** An event's lines for `--log-stderr`, `--log-net-send` and `--log-net-recv`. */
export function logLines(event: TapeEvent, { logStderr, logNetSend, logNetRecv }: MaelstromOptions): readonly string[] {
  if (!logStderr && !logNetSend && !logNetRecv) return [];
  const { input, effects, node, time } = event;
  const logged = logStderr ? notesOf(event, 'maelstrom.step').flatMap(({ log }) => log) : [];
  const sent = logNetSend ? effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])) : [];
  const lines = [
    ...(logNetRecv && input.kind === 'receive' ? [`recv ${withLongs(JSON.stringify(input.message))}`] : []),
    ...logged.map((line) => `${node}: ${line}`),
    ...sent.map((message) => `send ${withLongs(JSON.stringify(message))}`),
  ];
  return lines.map((line) => logLine(time, line));
}
