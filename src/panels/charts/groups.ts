/** Merges the corresponding charts of side-by-side runs into one drawing. */
import type { Measures } from '../../../workers/service/contract.ts';
import type { Chart, ChartLine } from '../../../workers/core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { TextRef } from '../../../workers/core/model/presentation/process-view.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Translate } from '../../base/i18n/text.ts';
import type { RunOnPage } from '../../run/state/runs.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

export type Letter = RunOnPage['letter'];
export type ChartKind = Chart['kind'];
export type ChartOf<Kind extends ChartKind> = Extract<Chart, { readonly kind: Kind }>;

/** A chart, and the run that it belongs to. */
export type RunChart<Kind extends ChartKind = ChartKind> = {
  readonly letter: Letter;
  /** The run's name, short enough for a label; null where there is one run. */
  readonly run: string | null;
  readonly names: DisplayNames;
  readonly chart: ChartOf<Kind>;
};

/** The charts of one drawing: one per run, all of the same kind. */
export type ChartGroup = {
  readonly id: string;
  readonly title: TextRef;
  /** The time up to which the chart is drawn, and the run's length. */
  readonly now: Nanoseconds;
  readonly horizon: Nanoseconds;
  readonly of: readonly RunChart[];
  /** Charts that are drawn elsewhere, and that the axis covers too, so that both drawings compare. */
  readonly scaledWith?: readonly Chart[];
};

/** The maximum length of a run's name in a label. */
const NAME_MAX = 14;

/** Shortens long names of two runs: drops their common leading words, then truncates them. */
export function shortNames(names: readonly string[]): readonly string[] {
  if (names.every(({ length }) => length <= NAME_MAX)) return names;
  const [first = [], second = []] = names.map((name) => name.split(/(?<=[ =])/));
  const common = Math.min(
    first.length - 1,
    second.length - 1,
    first.findIndex((word, at) => word !== second[at]),
  );
  // A bare number names nothing, so it keeps the word before it.
  const from = /^\d+$/.test(first.slice(common).join('')) ? common - 1 : common;
  const own = [first, second].map((words) => words.slice(Math.max(0, from)).join(''));
  const cut = own.map((name) => (name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 1).trimEnd()}…` : name));
  return cut[0] === cut[1] ? own : cut;
}

/** The charts of the layers that are shown; all charts where those layers have none. */
function shownCharts({ charts, chartLayers = [] }: Measures, hidden: readonly string[] = []): readonly Chart[] {
  const shown = charts.filter((_chart, at) => !hidden.includes(chartLayers[at] ?? ''));
  return shown.length > 0 ? shown : charts;
}

/** All charts of the runs, by their ids, in the order in which their protocols give them. */
export function groupsOf(
  runs: readonly RunOnPage[],
  measures: readonly (Measures | null)[],
  runNames: readonly string[],
): readonly ChartGroup[] {
  const all = runs.flatMap(({ session, letter }, index) => {
    const measured = measures[index];
    const own = { letter, run: letter && runNames[index]!, names: sessionNames(session) };
    return measured ? shownCharts(measured, session.store.getState().hidden).map((chart) => ({ ...own, chart })) : [];
  });
  const known = runs.filter((_run, index) => measures[index]);
  const now = Math.max(0, ...measures.map((measured) => measured?.time ?? 0));
  const horizon = Math.max(0, ...known.map(({ session }) => session.store.getState().info.scenario.horizon));
  return [...new Set(all.map(({ chart }) => chart.id))].map((id) => {
    const of = all.filter(({ chart }) => chart.id === id);
    return { id, title: of[0]!.chart.title, now, horizon, of };
  });
}

/** Narrows a group's charts to one kind. Charts with the same id have the same kind. */
export function ofKind<Kind extends ChartKind>({ of }: ChartGroup, kind: Kind): readonly RunChart<Kind>[] {
  return of.filter((run): run is RunChart & RunChart<Kind> => run.chart.kind === kind);
}

/** Prefixes a name with its run's name if there are two runs: `Random S4`. A colon separates two numbers. */
export function withRun(run: string | null, name: string): string {
  return run === null ? name : `${run}${/\d$/.test(run) ? ':' : ''} ${name}`;
}

/** The class of a run's hue, where there are two: the same as in the strip of metrics. */
export function hueOfRun(letter: Letter): string {
  return letter === null ? '' : `hued ${letter === 'A' ? 'k-orange' : 'k-blue'}`;
}

/** A line's display name: its title, or else its node's name. */
export function lineName({ name, title }: ChartLine, names: DisplayNames, text: Translate): string {
  if (title) return text(runtimeKey(title.key), title.args, names);
  // The line of a connection is named by its two ends.
  return name
    .split(' → ')
    .map((node) => names.node(node))
    .join(' → ');
}

export function logName({ name, copyOn }: ChartOf<'readers'>['logs'][number], text: Translate): string {
  return copyOn === undefined ? name : text('charts.copy-on', { name, node: copyOn });
}

/** The nodes of all runs, in their order. */
export function nodesOf(runs: readonly RunChart<'shares'>[]): readonly string[] {
  return [...new Set(runs.flatMap(({ chart }) => chart.bars.map(({ node }) => node)))];
}
