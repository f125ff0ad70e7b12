/** What must hold of the users' requests, and what is measured. */
import type { NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import { noDelays, withDelay, type DelaySamples, type Headline } from '../../../../core/model/headline.ts';
import type { Fold, Invariant, Metric, WorldView } from '../../../../core/model/invariant.ts';
import type { BugSwitch } from '../../../../core/model/protocol.ts';
import { emptyTable, tableGet, tableRemove, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { counter, notesOf } from '../../../shared/folds/notes.ts';
import { timeOf } from '../checks/metrics.ts';
import { partLoads, workingInstances } from './parts.ts';
import { service } from './protocol.ts';

export const serviceBugs: readonly BugSwitch[] = [
  { name: 'failure-unreported', rule: 'Flow conservation: a request that fails is counted as failed' },
];

/** `underway`: by client. `forgotten`: were under way at a client when it went down. */
type Requests = {
  readonly arrived: number;
  readonly failed: number;
  readonly forgotten: number;
  readonly delays: DelaySamples;
  readonly underway: Table<number>;
};

function followed(before: Requests, { effects, node }: TapeEvent): Requests {
  let { arrived, failed, forgotten, delays, underway } = before;
  const change = (by: number): void => {
    underway = tableSet(underway, node!, (tableGet(underway, node!) ?? 0) + by);
  };
  for (const effect of effects) {
    if ((effect.kind === 'node' && !effect.up) || effect.kind === 'removed-node') {
      forgotten += tableGet(underway, effect.node) ?? 0;
      underway = tableRemove(underway, effect.node);
    } else if (effect.kind !== 'note') continue;
    else if (effect.key === 'service.request' && effect.args['form'] === undefined) {
      arrived++;
      change(1);
    } else if (effect.key === 'service.done') {
      delays = withDelay(delays, timeOf(effect.args, 'took'));
      change(-1);
    } else if (effect.key === 'service.fail') {
      failed++;
      change(-1);
    }
  }
  return { arrived, failed, forgotten, delays, underway };
}

const requests: Fold<Requests> = {
  on: ['service.request', 'service.done', 'service.fail', 'intervention'],
  initial: { arrived: 0, failed: 0, forgotten: 0, delays: noDelays, underway: emptyTable() },
  step: followed,
};

const conservation: Invariant<Requests> = {
  name: 'service.conservation',
  source: 'Flow conservation: arrived = done + failed + under way',
  sense: 'always',
  ...requests,
  step(before, event, worldView, broken) {
    const after = followed(before, event);
    const state = event.node === null ? undefined : stateOf(service, worldView, event.node);
    if (state?.role !== 'clients') return after;
    const counted = tableGet(after.underway, event.node!) ?? 0;
    if (counted !== state.calling.size) broken({ node: event.node, counted, waiting: state.calling.size });
    return after;
  },
};

export const serviceInvariants: readonly Invariant[] = [conservation];

/** From a request's arrival at its client to the answer. Clients that only publish are measured by their broker. */
export const serviceHeadline: Headline<Requests> = {
  unit: 'requests',
  defers: true,
  concerns: ({ processes }) =>
    processes.some(
      ({ protocol, config: { clients, calls } }) =>
        protocol === service.name && [clients, calls].every((list) => Array.isArray(list) && list.length > 0),
    ),
  ...requests,
  read: ({ delays, failed, forgotten }) => ({ delays, lost: failed + forgotten }),
};

function ofRequests(name: string, read: (value: Requests) => number): Metric<Requests> {
  return { name, ...requests, read };
}

function ofWorld(name: string, read: (worldView: WorldView) => number | null): Metric<null> {
  return { name, on: [], initial: null, step: (value) => value, read: (_value, worldView) => read(worldView) };
}

const failedBy =
  (...forms: readonly string[]) =>
  ({ form }: NoteArgs): boolean =>
    forms.includes(String(form));

type LookUps = { readonly hits: number; readonly all: number };

const cacheHitRatio: Metric<LookUps> = {
  name: 'cacheHitRatio',
  on: ['service.cache'],
  initial: { hits: 0, all: 0 },
  step: (before, event) =>
    notesOf(event, 'service.cache').reduce<LookUps>(
      ({ hits, all }, { form }) => ({ hits: hits + Number(form === 'hit'), all: all + 1 }),
      before,
    ),
  read: ({ hits, all }) => (all === 0 ? null : hits / all),
};

const retries: Metric<number> = {
  name: 'requestRetries',
  on: ['service.retry', 'balance.retry'],
  initial: 0,
  step: (count, event) => count + notesOf(event, 'service.retry').length + notesOf(event, 'balance.retry').length,
  read: (count) => count,
};

export const serviceMetrics: readonly Metric[] = [
  ofRequests('requestsArrived', ({ arrived }) => arrived),
  ofRequests('requestsDone', ({ delays }) => delays.histogram.count),
  ofRequests('requestsDropped', ({ failed, forgotten }) => failed + forgotten),
  ofRequests('requestsInSystem', ({ underway }) => tableValues(underway).reduce((sum, count) => sum + count, 0)),
  counter('droppedTimeout', 'service.fail', failedBy('timeout')),
  counter('droppedError', 'service.fail', failedBy('error', 'connection')),
  counter('droppedOverload', 'service.fail', failedBy('overload', 'breaker')),
  counter('droppedRateLimit', 'service.fail', failedBy('rate-limit')),
  retries,
  counter('callsSent', 'service.call'),
  counter('answersTooLate', 'service.late'),
  counter('messagesSkipped', 'service.skip'),
  cacheHitRatio,
  ofWorld('requestsWaiting', (worldView) =>
    workingInstances(worldView).reduce((sum, { waiting }) => sum + waiting.size, 0),
  ),
  ofWorld('bottleneckPercent', (worldView) => {
    const [busiest] = partLoads(worldView);
    return busiest ? 100 * busiest.utilisationMax : null;
  }),
];
