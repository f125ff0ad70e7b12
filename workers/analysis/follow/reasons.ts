/** Finds the facts that explain a unit's fate. */
import type { DelaySpan } from '../../core/contract/follow.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { isLostAt, isLostToFault, namesAny, type Happening } from '../key-steps/happenings.ts';
import { formatDelay } from '../runs/effect/words.ts';
import { findCutLink, listFaults, listFaultsNamed, type WordedFact } from './faults.ts';
import { facts, shares } from './sentences.ts';
import { findBusy, type Trail, type UnitVisit } from './trail.ts';

export type FateReason = WordedFact | Happening;

/** `path` is the critical one, and `faults` are those in which the unit began. */
export type UnitStory = {
  trail: Trail;
  path: readonly UnitVisit[];
  spans: readonly DelaySpan[];
  faults: FateReason[];
  isAboutDelay: boolean;
  /** The nodes and links of the change that the unit is an example of. */
  suspects: readonly string[];
};

const STOPS: readonly unknown[] = ['obstacle', 'end', 'refusal'];
const PROGRESS: readonly unknown[] = ['queue', 'work', 'wait', 'retry'];

const happeningsIn = (visits: readonly UnitVisit[]): Happening[] => visits.flatMap(({ happenings }) => happenings);

export function listObstacles(visits: readonly UnitVisit[], { roles }: Trail, kinds = STOPS): Happening[] {
  return happeningsIn(visits).filter(({ source, key }) =>
    source === 'note' ? kinds.includes(roles[key]) : source !== 'check',
  );
}

export const listChecks = ({ visits }: Trail) => happeningsIn(visits).filter(({ source }) => source === 'check');

/** With suspects, only their faults may explain a delay. */
const mayExplain = (obstacle: Happening, { suspects }: UnitStory): boolean =>
  suspects.length === 0 || (isLostToFault(obstacle) ? isLostAt(obstacle, suspects) : namesAny(obstacle, suspects));

/** Names the largest share of the delay, with an obstacle, or else the faults at the unit's start. */
function explainDelay(story: UnitStory): FateReason[] {
  const { spans, trail, path, faults } = story;
  const sums = new Map<string, DelaySpan>();
  for (const span of spans) {
    const id = span.kind === 'transmission' || span.kind === 'propagation' ? span.kind : span.kind + span.where;
    sums.set(id, { ...span, duration: span.duration + (sums.get(id)?.duration ?? 0) });
  }
  const [largest] = [...sums.values()].sort((a, b) => b.duration - a.duration);
  if (!largest) return [];
  const { kind, where, duration } = largest;
  const visitsToEnd = trail.visits.slice(0, trail.visits.findIndex((visit) => visit === path.at(-1)) + 1);
  const isWait = ['timer', 'retry', 'wait'].includes(kind);
  // A suspect may hold up a call that is given up, and so is not on the critical path.
  const searched = isWait || story.suspects.length > 0 ? visitsToEnd : path;
  const obstacles = listObstacles(searched, trail, [...STOPS, 'hold']);
  const causes = obstacles.filter((each) => mayExplain(each, story)).slice(0, 1);
  const share = { says: shares[kind], args: { where, time: formatDelay(duration) } };
  const isUnexplained = causes.length === 0 && faults.length > 0 && (isWait || kind === 'queue');
  if (isUnexplained) return [share, { says: facts.start, args: {} }, ...faults];
  // An example has its own introduction.
  return causes.length > 0 && !story.isAboutDelay
    ? [{ says: facts.first, args: {} }, ...causes, share]
    : [...causes, share];
}

function latencyOf(visit: UnitVisit | undefined): number {
  const flight = visit?.arrival?.flight;
  return flight ? flight.arrive - flight.transmitEnd : Number.NaN;
}

/** The reasons if a copy to a near member was lost, so that the quorum had to wait for a distant one. */
function explainQuorum(story: UnitStory): FateReason[] | undefined {
  const { trail, path, spans } = story;
  const nearer = trail.visits.filter((visit) => latencyOf(visit) < latencyOf(path.at(-1)));
  const lostCopy = happeningsIn(nearer).find((each) => each.source === 'lost' && mayExplain(each, story));
  const { node = null, input } = path.at(-1)?.event ?? {};
  const hasOnlyTravelled = spans.every(({ where }) => where.includes('→'));
  if (!lostCopy || !hasOnlyTravelled || node !== path[0]?.node || input?.kind !== 'receive') return undefined;
  return [lostCopy, { says: facts.awaited, args: { node, from: input.from } }];
}

/** The reasons for a unit that is done: its `loss` after it was confirmed, or else its failed check and its delay. */
export function explainDone(story: UnitStory, loss: Happening | undefined): FateReason[] {
  const { trail } = story;
  const delay = (story.isAboutDelay && explainQuorum(story)) || explainDelay(story);
  const first = loss ? [loss] : [listChecks(trail).at(-1), ...delay];
  // While it can be undone, a copy that is lost matters even if nobody has waited for it.
  const lostCopy = trail.trace.outlastsFate?.() && happeningsIn(trail.visits).find(({ source }) => source === 'lost');
  return [...new Set([...first, lostCopy])].flatMap((reason) => reason || []);
}

export function explainRetries(trail: Trail): FateReason[] {
  const count = happeningsIn(trail.visits).filter(({ key }) => trail.roles[key] === 'retry').length;
  return count > 0 ? [{ says: facts.retries, args: { count } }] : [];
}

export const nodesOf = ({ visits }: Trail): string[] => visits.flatMap(({ node }) => node ?? []);

/** The unit's last message or call, if that is still held on its way, as in a connection across a cut. */
function findHeld({ visits, roles }: Trail) {
  const targetOf = ({ departures, happenings }: UnitVisit) =>
    departures[0]?.to ?? happenings.findLast(({ key }) => roles[key] === 'wait')?.args['to'];
  const last = visits.findLast((visit) => visit.arrival ?? targetOf(visit));
  const to = last && targetOf(last);
  return last?.node && to ? { node: last.node, to } : undefined;
}

const calleeOf = ({ happenings }: UnitVisit, { roles }: Trail) =>
  happenings.findLast(({ key }) => roles[key] === 'wait' || roles[key] === 'retry')?.args['to'];

/**
 * Adds the cuts that hold calls, unless the reasons name them. Such a call waits in its connection and is never lost,
 * so only its timeout, or the obstacle of another attempt, would be told.
 */
function withStuckCalls(told: readonly FateReason[], visits: readonly UnitVisit[], trail: Trail, kernel: Kernel) {
  const reasons = [...told];
  for (const visit of visits) {
    const { node, event } = visit;
    const to = calleeOf(visit, trail) ?? null;
    const link = findCutLink(kernel, [node, to]);
    if (!link || reasons.some((reason) => namesAny(reason, [link]))) continue;
    if (trail.visits.some((next) => next.arrival?.to === to && next.event.event > event.event)) continue;
    const precedesObstacles = told.every((reason) => 'says' in reason || reason.event.event > event.event);
    reasons.splice(precedesObstacles ? 0 : reasons.length, 0, { says: facts.stuck, args: { node, to, link } });
  }
  return reasons;
}

function leadsThrough(visit: UnitVisit | undefined, node: unknown): boolean {
  return visit !== undefined && ((visit.arrival?.to ?? visit.node) === node || leadsThrough(visit.previous, node));
}

/**
 * Leaves out the visits of the calls that a unit has gone on without. A call stays if it has taken half of the unit's
 * time, or if it has met a suspect.
 */
function withoutPassed(visits: readonly UnitVisit[], { trail, spans, suspects }: UnitStory): readonly UnitVisit[] {
  const delay = spans.reduce((sum, { duration }) => sum + duration, 0);
  const fallbacks = happeningsIn(trail.visits).filter(({ key }) => trail.roles[key] === 'fallback');
  const isPassed = (visit: UnitVisit): boolean =>
    fallbacks.some(({ event, args }) => {
      const waited = event.time - visit.event.time;
      const isOfCall = leadsThrough(visit, args['to']) || calleeOf(visit, trail) === args['to'];
      return waited >= 0 && waited < delay / 2 && isOfCall;
    });
  return visits.filter((visit) => visit.happenings.some((each) => namesAny(each, suspects)) || !isPassed(visit));
}

/** Where a copy meets a suspect, that comes first, and no other fault counts. Beside a fault, no random loss does. */
function withoutLesserLosses(obstacles: Happening[], { suspects }: UnitStory): Happening[] {
  const first = obstacles.findIndex((each) => isLostAt(each, suspects));
  const own =
    first < 0 ? obstacles : obstacles.slice(first).filter((each) => !isLostToFault(each) || isLostAt(each, suspects));
  return own.some(isLostToFault) ? own.filter(({ key }) => key !== 'lost.loss') : own;
}

/**
 * The first obstacle, since later ones pass it on, and where the unit is held. A loss that a later copy has made
 * good is no obstacle. The nearest faults are added unless the first obstacle explains the fate by itself.
 */
export function explainFailure(story: UnitStory, kernel: Kernel, hasEnded: boolean): FateReason[] {
  const { trail } = story;
  const { visits } = trail;
  const received = visits.filter(
    ({ arrival, event, happenings, departures }) =>
      arrival && event.input.kind === 'receive' && happenings.length + departures.length > 0,
  );
  const lastReceipt = new Map(received.map(({ node, event }) => [node, event.event]));
  const notMadeGood = visits.filter(
    ({ arrival, event }) =>
      !arrival || event.input.kind === 'receive' || (lastReceipt.get(arrival.to) ?? -1) < event.event,
  );
  // If its answer was lost or is not read, what had happened before did not stop it.
  const answerLostAt = visits.findIndex(
    ({ event: { input, node } }) =>
      (input.kind === 'drop' ? input.to : input.kind === 'wait' && node) === visits[0]?.node,
  );
  const isAnswered = answerLostAt >= 0 && trail.trace.endsAtSender;
  const searched = withoutPassed(isAnswered ? visits.slice(answerLostAt) : notMadeGood, story);
  const [obstacle, ...later] = withoutLesserLosses(listObstacles(searched, trail), story);
  const isFinal = ({ source, event }: Happening): boolean =>
    hasEnded && source === 'note' && event === visits.at(-1)?.event;
  const end = later.findLast(
    (each) => trail.roles[each.key] === 'end' || each.key === 'lost.connection' || isFinal(each),
  );
  const givenUpAt = hasEnded && obstacle?.source === 'note' ? (end ?? obstacle).event.event : Infinity;
  // Work elsewhere has no part in the end of a unit that a loss or a crash has ended.
  const isLost = hasEnded && obstacle !== undefined && obstacle.source !== 'note';
  const busy = isLost ? undefined : findBusy(visits.filter(({ event }) => event.event <= givenUpAt));
  const tense = hasEnded ? '-then' : '';
  const own = [
    ...[obstacle, end].filter((each) => each !== undefined),
    ...(busy?.activity ? [{ says: facts[`${busy.activity}${tense}`], args: { node: busy.node } }] : []),
  ];
  if (!obstacle) return withNearFaults(own, trail, kernel);
  // The fault of a node that held a waiting unit may be over, and a note such as a timeout only hints at a fault.
  const isOnlyHint = (obstacle.source === 'action' && !hasEnded) || trail.roles[obstacle.key] === 'obstacle';
  return withStuckCalls(isOnlyHint ? withNearFaults(own, trail, kernel) : own, searched, trail, kernel);
}

/** Adds the faults near the place that the reasons name. Without reasons, it first says where the unit was last. */
function withNearFaults(own: readonly FateReason[], trail: Trail, kernel: Kernel): FateReason[] {
  const { visits } = trail;
  const held = own.length === 0 ? findHeld(trail) : undefined;
  const place = held ?? own[0]?.args;
  const faults = place ? listFaultsNamed(kernel, place) : listFaults(kernel, nodesOf(trail));
  if (held) return [{ says: facts.held, args: held }, ...faults];
  // Beside a fault, its last step would read as a reason too.
  const readsAsReason = ({ key }: Happening): boolean =>
    faults.length > 0 ? trail.roles[key] === 'hold' : !PROGRESS.includes(trail.roles[key]);
  const lastStep = own.length === 0 ? happeningsIn(visits).slice(-1).filter(readsAsReason) : [];
  const [node, ...others] = new Set(nodesOf(trail));
  const isAtStart = node && others.length + own.length + lastStep.length === 0;
  return [...(isAtStart ? [{ says: facts.unsent, args: { node } }] : own), ...lastStep, ...faults];
}
