/** The recorded facts that follow a unit's verdict: its last event, or where most of its time went. */
import type { DelaySpan } from '../../core/contract/follow.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { Observation } from '../key-steps/observations.ts';
import { formatDelay } from '../runs/effect/words.ts';
import { facts, shares } from './sentences.ts';
import { findBusy, type Trail } from './trail.ts';
import type { Outcome } from './units.ts';

/** An event of the unit, or a sentence with the values of its slots. */
export type OutcomeReason = Observation | { readonly says: InEachLanguage; readonly args: NoteArgs };

const listEvents = ({ visits }: Trail): Observation[] => visits.flatMap(({ observations }) => observations);

export const listChecks = (trail: Trail) => listEvents(trail).filter(({ source }) => source === 'check');

/** The largest share of a delay. */
export function describeDelay(spans: readonly DelaySpan[]): OutcomeReason[] {
  const sums = new Map<string, DelaySpan>();
  for (const span of spans) {
    const id = span.kind === 'transmission' || span.kind === 'propagation' ? span.kind : span.kind + span.where;
    sums.set(id, { ...span, duration: span.duration + (sums.get(id)?.duration ?? 0) });
  }
  const [largest] = [...sums.values()].sort((a, b) => b.duration - a.duration);
  if (!largest) return [];
  return [{ says: shares[largest.kind], args: { where: largest.where, time: formatDelay(largest.duration) } }];
}

export function describeRetries(trail: Trail): OutcomeReason[] {
  const count = listEvents(trail).filter(({ key }) => trail.roles[key] === 'retry').length;
  return count > 0 ? [{ says: facts.retries, args: { count } }] : [];
}

/** The unit's last message or call, if that has not arrived, as in a connection across a cut. */
function findUnderWay({ visits, roles }: Trail): OutcomeReason | undefined {
  const { node, departures = [], observations = [] } = visits.at(-1) ?? {};
  const to = departures[0]?.to ?? observations.findLast(({ key }) => roles[key] === 'wait')?.args['to'];
  return node && to ? { says: facts.held, args: { node, to } } : undefined;
}

/**
 * For a unit that is not done: its last event, and the node at which it is still queued or worked on.
 * @param isStep whether an event has words
 */
export function describeLast(
  trail: Trail,
  { how, time }: Outcome,
  isStep: (event: Observation) => boolean,
): OutcomeReason[] {
  const hasEnded = how === 'failed';
  const busy = findBusy(trail.visits);
  const place = busy?.activity && {
    says: facts[`${busy.activity}${hasEnded ? '-then' : ''}`],
    args: { node: busy.node },
  };
  const last = listEvents(trail).findLast((each) => each.event.time <= time && isStep(each));
  const role = last && trail.roles[last.key];
  // The place says the same as the event that has brought the unit there.
  const isProgress = role === 'queue' || role === 'work' || role === 'wait';
  const underWay = hasEnded || place ? undefined : findUnderWay(trail);
  return [isProgress && (place || underWay) ? undefined : last, place ?? underWay].filter((each) => each !== undefined);
}
