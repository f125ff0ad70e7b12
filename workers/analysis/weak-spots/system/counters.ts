/** What a system's counters say about a trial: where requests failed and waited, and how its parts reacted. */
import type { Cause, Failure, Spot } from '../../../core/contract/weak-spots.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isGrowing } from '../../../core/model/work/queue.ts';
import { grouped, maxBy } from '../../../core/util/list.ts';
import { formatShare } from '../../../core/util/share.ts';
import { tableValues } from '../../../core/util/table.ts';
import { totalsInPeriod, type SiteTotal } from '../../../protocols/systems/service/load/attribution.ts';
import type { NodeCounts } from '../../../protocols/systems/service/load/counters.ts';
import { partName } from '../../../protocols/systems/service/load/locate.ts';
import { countInPeriod, hasWorkers, type Part } from '../../../protocols/systems/service/load/parts.ts';
import { isBeyondChance } from '../../runs/effect/effect.ts';
import type { Runnable } from '../../runs/run.ts';
import { rateOfCalls, rateOfJobs, type Stretch } from './observation.ts';
import type { PartClause } from './words.ts';

/** A system in one trial: `before` the failure, `during` it, and `after` the repair if the harm has long outlasted that. */
export type TrialState = {
  readonly failure: Failure &
    Pick<Spot, 'loss' | 'repeatedAt' | 'unpublishedAt' | 'growingQueue' | 'findings' | 'alone'>;
  readonly before: Stretch;
  readonly during: Stretch;
  readonly after: Stretch | null;
  readonly worldView: WorldView;
  /** Without the brokers and replicated stores. */
  readonly parts: readonly Part[];
  readonly subject: Runnable;
};

/** A part, or the network on the way to it. `name` is that of its instance if no other has any of the `count`. */
type Place = SiteTotal & { readonly name: string; readonly count: number };
type Places = { readonly failed: Place | undefined; readonly waited: Place | undefined };

/** Retries are stated from this share of a part's calls on. */
const MANY_RETRIES = 1 / 3;

const rounded = (rate: number): number => Number(rate.toPrecision(2));
const lengthOf = ({ first, last }: Stretch): Nanoseconds => Math.max(1, last.time - first.time);

function countByPlace(stretch: Stretch, countOf: (total: SiteTotal) => number): Map<string, Place> {
  const counted = totalsInPeriod(stretch).filter((total) => total.reason !== 'usual' && countOf(total) > 0);
  const places = [...grouped(counted, ({ part, caller }) => `${part} ${caller === null}`)].map(([key, totals]) => {
    const most = maxBy(totals, countOf)!;
    const name = totals.every(({ node }) => node === most.node) ? most.node : most.part;
    return [key, { ...most, name, count: totals.reduce((sum, total) => sum + countOf(total), 0) }] as const;
  });
  return new Map(places);
}

/** Where the failures have risen most since the time before the failure, and where the waiting has. */
export function findPlaces({ before }: TrialState, stretch: Stretch): Places {
  const findRisen = (countOf: (total: SiteTotal) => number, isClear: (now: number, usual: number) => boolean) => {
    const earlier = countByPlace(before, countOf);
    const risen = [...countByPlace(stretch, countOf)].flatMap(([key, place]) => {
      const usual = ((earlier.get(key)?.count ?? 0) * lengthOf(stretch)) / lengthOf(before);
      return place.count > usual && isClear(place.count, usual) ? { place, rise: place.count - usual } : [];
    });
    return maxBy(risen, ({ rise }) => rise)?.place;
  };
  return {
    failed: findRisen(
      ({ failed }) => failed,
      (now, usual) => usual === 0 || isBeyondChance(now - usual, now + usual),
    ),
    // Waits are sampled, so less than one more waiting request says nothing.
    waited: findRisen(
      ({ time }) => time,
      (now, usual) => now >= 2 * usual && now - usual >= lengthOf(stretch),
    ),
  };
}

const isQueue = ({ caller, reason }: Place): boolean =>
  caller === null && ['slow', 'waiting', 'refusing', 'connections'].includes(reason);

/** The rates that some instances get and serve, if their queue grows. The failure's target counts apart from the others. */
function findOverload(place: Place | undefined, { parts }: TrialState, stretch: Stretch, target: NodeId | null) {
  const part = parts.find(({ name }) => name === place?.part);
  if (!place || !part || !hasWorkers(part) || !isQueue(place)) return null;
  const isTarget = place.node === target;
  const nodes = isTarget ? [target] : part.nodes.filter((node) => node !== target);
  const gets = rateOfCalls(stretch, 'calls', ({ to }) => nodes.includes(to));
  const serves = rateOfJobs(stretch, 'done', nodes);
  const seconds = lengthOf(stretch) / SECOND;
  if (serves === 0 || !isGrowing((gets - serves) * seconds, gets * seconds)) return null;
  const who = isTarget || nodes.length === part.nodes.length ? 'all' : nodes.length === 1 ? 'other' : 'others';
  const slots = { name: isTarget ? place.node : part.name, gets: rounded(gets), serves: rounded(serves) };
  return { part: part.name, factor: gets / serves, who, slots } as const;
}

function findOverloads(state: TrialState, { waited, failed }: Places) {
  const { during, after, failure } = state;
  return {
    during: findOverload(waited, state, during, failure.target) ?? findOverload(failed, state, during, failure.target),
    after: after && findOverload(findPlaces(state, after).waited, state, after, null),
  };
}

/** The part at which requests queue, and its load over its throughput: 1 if callers that wait hide the overload. */
export function findQueue(state: TrialState, places: Places): Cause['overload'] {
  const { during, after } = findOverloads(state, places);
  const queueIn = ({ waited, failed }: Places) => [waited, failed].find((place) => place && isQueue(place));
  const later = state.after && queueIn(findPlaces(state, state.after));
  const queue = during ?? queueIn(places) ?? after ?? later;
  const part = queue?.part ?? state.failure.growingQueue;
  return part === null ? null : { part, factor: queue && 'factor' in queue ? queue.factor : 1 };
}

function describeOverloads(state: TrialState, places: Places): PartClause[] {
  const { during, after } = findOverloads(state, places);
  const overload = { kind: 'overload', label: 'overload' } as const;
  return [
    during
      ? [{ ...overload, key: `reason.overload.${during.who}`, part: during.part, slots: during.slots } as const]
      : [],
    after ? [{ ...overload, key: 'reason.overload.after', part: after.part, slots: after.slots } as const] : [],
  ].flat();
}

/** The part whose calls are most often retries. */
function describeRetries({ parts, during, after }: TrialState): PartClause[] {
  const stretch = { first: during.first, last: (after ?? during).last };
  const shares = parts.map(({ name, nodes }) => {
    const rate = (count: 'calls' | 'retries') => rateOfCalls(stretch, count, ({ from }) => nodes.includes(from));
    return { part: name, share: rate('retries') / (rate('calls') || 1) };
  });
  const { part = '', share = 0 } = maxBy(shares, (each) => each.share) ?? {};
  const slots = { share: formatShare(share) };
  return share < MANY_RETRIES ? [] : [{ kind: 'retries', key: 'reason.retries', part, slots, label: 'retries' }];
}

/** What has happened to other instances than the failed ones, and not before the failure. */
function describeReactions({ failure, parts, before, during }: TrialState): PartClause[] {
  const has = (count: keyof NodeCounts) => (node: NodeId) =>
    countInPeriod(during, [node], count) > 0 && countInPeriod(before, [node], count) === 0;
  const hasNotFailed = (node: NodeId): boolean =>
    (failure.kind === 'node' ? node !== failure.target : failure.fault === 'burst') &&
    !during.last.standby.includes(node);
  const ofParts = parts.flatMap(({ name: part, nodes, config }): (PartClause | false)[] => {
    const takenOut = nodes.filter(hasNotFailed).filter(has('takenOut')).length;
    const skipped = config.consumes && nodes.some(has('failed')) ? countInPeriod(during, nodes, 'failed') : 0;
    return [
      takenOut > 0 && { kind: 'probes', key: 'reason.taken-out', part, slots: { count: takenOut }, label: 'taken-out' },
      skipped > 0 && { kind: 'dropped', key: 'reason.skipped', part, slots: { count: skipped }, label: 'lost' },
    ];
  });
  return [
    ...ofParts.filter((clause) => clause !== false),
    ...(failure.repeatedAt ?? []).map((part): PartClause => ({ kind: 'repeated', key: 'reason.repeated', part })),
  ];
}

function describeRefusedConnections({ during, after }: TrialState): PartClause[] {
  const totals = totalsInPeriod({ first: during.first, last: (after ?? during).last });
  const parts = new Set(
    totals.flatMap(({ part, reason, failed }) => (reason === 'connections' && failed > 0 ? part : [])),
  );
  return [...parts].map((part) => ({ kind: 'connections', key: 'reason.connections', part, label: 'down' }));
}

function describeNewPrimaries({ failure, during, before, worldView }: TrialState): PartClause[] {
  const promoted = during.last.primaries.filter(({ id }) => !before.last.primaries.some((old) => old.id === id));
  return promoted.map(({ id: node, region }) => ({
    kind: 'failover',
    key: failure.loss ? 'reason.primary.lacking' : region ? 'reason.primary.in' : 'reason.primary',
    part: partName(worldView, node),
    slots: { node, region: region ?? '' },
    ...(failure.loss && { label: 'unreplicated' }),
  }));
}

function describePlaces({ failed, waited }: Places, { during, failure }: TrialState): PartClause[] {
  const at = (kind: 'failed' | 'waited', { part, name, caller }: Place, count: number): PartClause => ({
    kind,
    key: `reason.${kind}${caller === null ? '' : '.way'}`,
    part,
    slots: { name, count },
    label: kind === 'failed' ? 'down' : 'waits',
  });
  const delayed = failure.findings.filter(({ group, size }) => group.unit === 'messages' && size > 0);
  const backlogs = [...during.last.backlogs].filter(
    ([part, count]) => count > 0 && delayed.some(({ group }) => group.name === part),
  );
  return [
    failed ? [at('failed', failed, failed.count)] : [],
    waited ? [at('waited', waited, Math.round(waited.count / lengthOf(during)))] : [],
    backlogs.map(([part, count]): PartClause => ({ kind: 'backlog', key: 'reason.backlog', part, slots: { count } })),
  ].flat();
}

/** The counters in a fixed order, in which the facts of the design come before the plain numbers of failures and waits. */
export function listCounters(state: TrialState, places: Places, designFacts: readonly PartClause[]): PartClause[] {
  return [
    ...describeOverloads(state, places),
    ...describeRefusedConnections(state),
    ...describeReactions(state),
    ...designFacts,
    ...describeNewPrimaries(state),
    ...describePlaces(places, state),
    ...describeRetries(state),
  ];
}

/** The parts whose calls lead to a place, or else to the failure, from the clients or the consumer on. */
export function pathTo(place: Place | undefined, { failure, during, worldView }: TrialState, otherwise: string) {
  const ends = worldView.links.find(({ id }) => id === failure.target)?.ends ?? [failure.target];
  const nodes = place ? [...place.via, place.node] : [...ends];
  const calls = tableValues(during.last.calls).toSorted((a, b) => b.calls - a.calls);
  for (let call; (call = calls.find(({ from, to }) => to === nodes[0] && !nodes.includes(from)));) {
    nodes.unshift(call.from);
  }
  const consumers = failure.findings.filter(({ group, size }) => size > 0 && during.last.backlogs.has(group.name));
  const origin = !place && nodes.length === ends.length ? consumers.slice(0, 1).map(({ group }) => group.name) : [];
  const callers = nodes.slice(0, place ? -1 : -ends.length).map((node) => partName(worldView, node));
  const last = place ? [place.part] : failure.parts.length > 0 ? failure.parts : [otherwise];
  return [...new Set([...origin, ...callers, ...last])];
}
