/** The figures of each part's card over time: utilisation, queue and running instances. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorkReport } from '../../../../core/model/headline.ts';
import { stateless, type WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold, ChartLine, ChartUnit, NodePanel } from '../../../../core/model/presentation/chart.ts';
import { fieldsPanel } from '../../../../core/model/presentation/panel.ts';
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { emptyTable, tableGet, tableKeys, tableSet, type Table } from '../../../../core/util/table.ts';
import { lastValue, withPoint, type Curve } from '../../../shared/charts/curves.ts';
import { notesOf } from '../../../shared/folds/notes.ts';
import { measureBusy } from './counters.ts';
import { partName } from './locate.ts';
import {
  countWaiting,
  instanceLoads,
  listParts,
  shareOfPeriod,
  workingInstances,
  type BusySnapshot,
  type InstanceLoad,
} from './parts.ts';

/** A part's curves, by the ids of their charts. Its utilisation is known up to `first`; since then, `running` have run. */
type History = { readonly curves: readonly Curve[]; readonly first: BusySnapshot; readonly running: readonly NodeId[] };

/** `second` is that of the latest sample. */
type Histories = { readonly second: number; readonly parts: Table<History> };

const noHistory: History = { curves: [], first: { time: 0, busy: emptyTable() }, running: [] };

const secondOf = (time: Nanoseconds): number => Math.floor(time / SECOND);

function withValue(curves: readonly Curve[], id: string, time: Nanoseconds, value: number): readonly Curve[] {
  return value === lastValue(curves, id) ? curves : withPoint(curves, id, [time, value]);
}

/** Adds the utilisation since `first`, once its second is over or other instances run. */
function withUtilisation(before: History, running: readonly NodeId[], worldView: WorldView, time: Nanoseconds) {
  const { first } = before;
  if (secondOf(time) === secondOf(first.time) && running.join() === before.running.join()) return before;
  const last = { time, busy: measureBusy(worldView, [...before.running, ...running], time) };
  // A crash takes an instance's counters with it.
  const known = before.running.filter((node) => time > first.time && tableGet(last.busy, node));
  const sum = known.reduce((total, node) => total + shareOfPeriod({ first, last }, node, 'workers'), 0);
  let { curves } = before;
  if (known.length > 0) curves = withValue(curves, 'utilisation', first.time, sum / known.length);
  if (running.length === 0) curves = withValue(curves, 'utilisation', time, 0);
  return { curves, first: last, running };
}

function sample(before: Table<History>, time: Nanoseconds, worldView: WorldView, report: () => WorkReport) {
  const isRunning = (node: NodeId) => !worldView.isPaused(node) && workingInstances(worldView, [node]).length > 0;
  const parts = listParts(worldView);
  let work: WorkReport | undefined;
  const reportOnce = () => (work ??= report());
  // A part whose last instance was removed still has its curves.
  const names = new Set([...tableKeys(before), ...parts.map(({ name }) => name)]);
  return [...names].reduce((histories, name) => {
    const part = parts.find((each) => each.name === name);
    const running = part?.nodes.filter(isRunning) ?? [];
    const known = tableGet(histories, name);
    if (!known && running.length === 0) return histories;
    const history = withUtilisation(known ?? noHistory, running, worldView, time);
    const withQueue = withValue(history.curves, 'queues', time, part ? countWaiting(part, worldView, reportOnce) : 0);
    return tableSet(histories, name, { ...history, curves: withValue(withQueue, 'instances', time, running.length) });
  }, before);
}

/** Each of these prompts the sample of its second. Clients go on while no instance is left to report. */
const TICKS = ['service.load', 'service.request'] as const;

function follow(before: Histories, event: TapeEvent, worldView: WorldView, report: () => WorkReport): Histories {
  const second = secondOf(event.time);
  if (second === before.second && notesOf(event, TICKS).length > 0) return before;
  return { second, parts: sample(before.parts, event.time, worldView, report) };
}

function lineOf(name: string, { curves, first, running }: History, id: string): ChartLine {
  const points = curves.find((curve) => curve.name === id)?.points ?? [];
  return {
    name,
    title: { key: 'service.line.part', args: { part: name } },
    // Instances that start or crash together make one step.
    points: points.filter(([time], index) => time !== points[index + 1]?.[0]),
    ...(id === 'utilisation' && running.length > 0 && { until: first.time }),
  };
}

/** Utilisation changes between an instance's events, so it is measured and is not among the instance's own panels. */
function loadPanel({ node, utilisation }: InstanceLoad, backlog: number | undefined): NodePanel {
  const fields = [{ name: 'service.field.utilisation', value: `${Math.round(100 * utilisation)}%` }];
  if (backlog !== undefined) fields.push({ name: 'service.field.backlog', value: String(backlog) });
  return { node, panel: fieldsPanel('load', 'service.panel.load', fields) };
}

export const loadCharts: ChartFold<Histories> = {
  on: [...TICKS, 'start', 'intervention'],
  initial: { second: 0, parts: emptyTable() },
  step: follow,
  read(histories, time, worldView, _work, report) {
    const parts = sample(histories.parts, time, worldView, report);
    if (parts.size === 0) return {};
    const chartOf = (id: string, unit: ChartUnit) => {
      const lines = tableKeys(parts).map((name) => lineOf(name, tableGet(parts, name)!, id));
      return { kind: 'lines', id, title: { key: `service.chart.${id}` }, unit, lines } as const;
    };
    return { charts: [chartOf('utilisation', 'part'), chartOf('queues', 'count'), chartOf('instances', 'count')] };
  },
};

export const loadPanels: ChartFold = {
  part: 'overlay',
  ...stateless,
  read(_value, time, worldView, _work, report) {
    // Messages wait at the broker or in its client, so a consumer's own queue stays empty.
    const consumers = listParts(worldView).filter(({ config }) => config.consumes);
    const backlogs = new Map(consumers.map((part) => [part.name, countWaiting(part, worldView, report)]));
    // A paused instance holds its workers, but they do no work.
    const running = instanceLoads(worldView, time).filter(({ node }) => !worldView.isPaused(node));
    return { panels: running.map((load) => loadPanel(load, backlogs.get(partName(worldView, load.node)))) };
  },
};
