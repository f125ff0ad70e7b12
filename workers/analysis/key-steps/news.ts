/** Tests which happenings of a run another run lacks. Each function prepares a test for many happenings. */
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { HappeningsRead } from './reading.ts';
import { valuesIn, type Worded } from './wording.ts';

/** Tests whether a run has the same happening at the same time. */
export function occursIn({ happenings }: HappeningsRead): (happening: Worded) => boolean {
  const nameOf = ({ key, args, event }: Worded): string => `${event.time} ${key} ${String(args['node'])}`;
  const names = new Set(happenings.map(nameOf));
  return (happening) => names.has(nameOf(happening));
}

/** What a happening spreads, such as a dead link: its kind with the values that it lists besides the nodes. */
function contentOf(happening: Worded): string | null {
  const slots = happening.slots.listed.filter((slot) => slot !== 'node');
  return slots.length > 0 ? `${happening.kind} ${valuesIn(happening, slots)}` : null;
}

/** Tests whether the other run has a happening too. What spreads in both may reach some nodes at other times. */
export function happensAnyway(run: HappeningsRead, other: HappeningsRead): (happening: Worded) => boolean {
  const isInOther = occursIn(other);
  const inBoth = new Set<string | null>(run.happenings.filter(isInOther).flatMap((each) => contentOf(each) ?? []));
  return (happening) => isInOther(happening) || inBoth.has(contentOf(happening));
}

/** The length of the queue that a happening's sentence tells; 0 if it tells none. */
const queueOf = ({ args: { waiting }, slots }: Worded): number =>
  typeof waiting === 'number' && slots.same.includes('waiting') ? waiting : 0;

function countByTopic({ happenings }: HappeningsRead, until: Nanoseconds): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { topic, event } of happenings) if (event.time <= until) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return counts;
}

/**
 * A happening is news if the other run lacks it, and has at most half as many on its topic. A queue is news once it is
 * over twice as long as it gets there; a single request waits by chance.
 */
export function isNewsAgainst(run: HappeningsRead, other: HappeningsRead): (happening: Worded) => boolean {
  const until = Math.min(run.until, other.until);
  const counts = countByTopic(run, until);
  const usualCounts = countByTopic(other, until);
  const usualQueues = new Map<string, number>();
  for (const each of other.happenings) {
    if (queueOf(each) > (usualQueues.get(each.topic) ?? 0)) usualQueues.set(each.topic, queueOf(each));
  }
  const isInOther = occursIn(other);
  return (happening) => {
    const { topic } = happening;
    if (queueOf(happening)) return queueOf(happening) > 2 * (usualQueues.get(topic) ?? 1);
    return (counts.get(topic) ?? 0) >= 2 * (usualCounts.get(topic) ?? 0) && !isInOther(happening);
  };
}

/** By topic, the time of its only note; undefined for a topic with several. */
function timeSingleNotes(happenings: readonly Worded[]): ReadonlyMap<string, Nanoseconds | undefined> {
  const times = new Map<string, Nanoseconds | undefined>();
  for (const { source, topic, event } of happenings) {
    if (source === 'note') times.set(topic, times.has(topic) ? undefined : event.time);
  }
  return times;
}

/** For what happens once in each run, and over a second apart: its time in the other run. */
export function usualTimeIn(other: HappeningsRead | undefined, run: HappeningsRead) {
  const times = timeSingleNotes(run.happenings);
  const usualTimes = timeSingleNotes(other?.happenings ?? []);
  return ({ topic }: Worded): Nanoseconds | undefined => {
    const time = times.get(topic);
    const usual = usualTimes.get(topic);
    return time !== undefined && usual !== undefined && Math.abs(time - usual) > SECOND ? usual : undefined;
  };
}
