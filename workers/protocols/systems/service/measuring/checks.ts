/** The invariants and metrics of a system of services. */
import { isNote } from '../../../../core/model/note.ts';
import type { NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import type { Invariant, Metric } from '../../../../core/model/invariant.ts';
import type { BugSwitch } from '../../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableRemove, tableSet, type Table } from '../../../../core/util/table.ts';
import { configOf, offUnless, stateOf } from '../../../shared/folds/access.ts';
import { workMetric, worldMetric } from '../../../shared/folds/headline.ts';
import { counter, eachNote, notesOf } from '../../../shared/folds/notes.ts';
import { connectionMetrics } from '../../../shared/layers/connection-metrics.ts';
import { instanceLoads, workingInstances } from '../load/parts.ts';
import { service } from '../protocol.ts';
import { staleReads } from './stale-reads.ts';
import { stepsNotUndone, stepsUndone } from './sagas.ts';
import { dualWriteMetrics } from './unpublished-writes.ts';
import { writesRepeated } from './repeated-writes.ts';

export const serviceBugs: readonly BugSwitch[] = [
  { name: 'failure-unreported', rule: 'Flow conservation: a request that fails is counted as failed' },
];

/** The number of requests in flight at each client, counted from its notes. */
function countUnderway(before: Table<number>, { effects, node }: TapeEvent): Table<number> {
  let underway = before;
  const change = (by: number): void => {
    underway = tableSet(underway, node!, (tableGet(underway, node!) ?? 0) + by);
  };
  for (const effect of effects) {
    if ((effect.kind === 'node' && !effect.up) || effect.kind === 'removed-node') {
      underway = tableRemove(underway, effect.node);
    } else if (!isNote(effect)) continue;
    else if (effect.key === 'service.request' && effect.args.form === undefined) change(1);
    else if (effect.key === 'service.done' || effect.key === 'service.fail') change(-1);
  }
  return underway;
}

const conservation: Invariant<Table<number>> = {
  name: 'service.conservation',
  isSelfTest: true,
  source: 'Flow conservation: arrived = done + failed + in flight',
  on: ['service.request', 'service.done', 'service.fail', 'intervention'],
  initial: emptyTable(),
  step(before, event, worldView, broken) {
    const after = countUnderway(before, event);
    const state = event.node === null ? undefined : stateOf(service, worldView, event.node);
    if (state?.role !== 'clients') return after;
    const counted = tableGet(after, event.node!) ?? 0;
    if (counted !== state.calling.size) broken({ node: event.node, counted, waiting: state.calling.size });
    return after;
  },
};

/** The state is each control plane's peak count before a scale-in. Those instances may still finish requests. */
const onlyStartedWork: Invariant<Table<number>> = {
  name: 'service.only-started-work',
  isSelfTest: true,
  source: 'Kubernetes, "Pod Lifecycle": a Service sends requests to a pod only after it has become ready',
  isOff: offUnless(service, ({ autoscaling }) => autoscaling !== null),
  on: ['service.work', 'service.scale'],
  initial: emptyTable(),
  step(most, event, worldView, broken) {
    const node = event.node!;
    const [scaled] = notesOf(event, 'service.scale');
    if (scaled?.['form'] === 'in') {
      return tableSet(most, node, Math.max(tableGet(most, node) ?? 0, Number(scaled['from'])));
    }
    const state = stateOf(service, worldView, node);
    if (!state || state.role === 'balancer' || state.phase === 'ready') return most;
    const { controlPlane, standby } = configOf(service, worldView, node)!;
    const plane = stateOf(service, worldView, controlPlane);
    if (plane?.role !== 'control' || !standby.includes(node) || plane.control!.rollout.revision > 0) return most;
    const started = Math.max(plane.control!.replicas.ready, tableGet(most, controlPlane) ?? 0);
    if (configOf(service, worldView, controlPlane)!.instances.indexOf(node) >= started) broken({ node });
    return most;
  },
};

export const serviceInvariants: readonly Invariant[] = [conservation, onlyStartedWork];

const failedBy =
  (...forms: readonly string[]) =>
  ({ form }: NoteArgs): boolean =>
    forms.includes(String(form));

type LookUps = { readonly hits: number; readonly all: number };

const cacheHitRatio: Metric<LookUps> = {
  name: 'cacheHitRatio',
  on: ['service.cache'],
  initial: { hits: 0, all: 0 },
  step: eachNote('service.cache', ({ hits, all }, { form }) => ({ hits: hits + Number(form === 'hit'), all: all + 1 })),
  read: ({ hits, all }) => (all === 0 ? null : hits / all),
};

const withoutTcp = connectionMetrics({ on: [], initial: null, step: (value) => value });

export const serviceMetrics: readonly Metric[] = [
  ...withoutTcp.map((metric): Metric => ({ ...metric, isFallback: true })),
  workMetric('requestsArrived', ({ offered }) => offered),
  workMetric('requestsDone', ({ done }) => done),
  workMetric('requestsDropped', ({ failed }) => failed),
  workMetric('requestsInSystem', ({ offered, done, failed }) => offered - done - failed),
  counter('droppedTimeout', 'service.fail', failedBy('timeout')),
  counter('droppedError', 'service.fail', failedBy('error', 'connection')),
  counter('droppedOverload', 'service.fail', failedBy('overload', 'breaker')),
  counter('droppedRateLimit', 'service.fail', failedBy('rate-limit')),
  counter('requestRetries', ['service.retry', 'balance.retry']),
  counter('callsSent', 'service.call'),
  counter('answersTooLate', 'service.late'),
  counter('messagesSkipped', 'service.skip', ({ form }) => form === undefined),
  counter('deadLetters', 'service.skip', failedBy('dead-letter')),
  cacheHitRatio,
  writesRepeated,
  ...dualWriteMetrics,
  stepsUndone,
  stepsNotUndone,
  staleReads,
  worldMetric('requestsWaiting', (worldView) =>
    workingInstances(worldView).reduce((sum, { waiting }) => sum + waiting.size, 0),
  ),
  worldMetric('bottleneckPercent', (worldView, work) => {
    const [busiest] = instanceLoads(worldView, work().time);
    return busiest ? 100 * busiest.utilisation : null;
  }),
];
