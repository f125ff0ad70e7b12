/** Tests which happenings of a run another run lacks. Each function prepares a test for many happenings. */
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { grouped } from '../../core/util/list.ts';
import { isNotable } from '../runs/effect/effect.ts';
import type { HappeningsRead } from './reading.ts';
import { valuesIn, type Worded } from './wording.ts';

/** Tests whether a run has the same happening at the same time. */
export function occursIn({ happenings }: HappeningsRead): (happening: Worded) => boolean {
  const nameOf = ({ key, args, event }: Worded): string => `${event.time} ${key} ${String(args['node'])}`;
  const names = new Set(happenings.map(nameOf));
  return (happening) => names.has(nameOf(happening));
}

/** Like `occursIn`, and with the same values: a search takes the same steps whatever the distances are. */
export function hasEqual({ happenings }: HappeningsRead, { key, args, event }: Worded): boolean {
  return happenings.some(
    (other) => other.event.time === event.time && other.key === key && isSameJson(other.args, args),
  );
}

/** What a happening spreads, such as a dead link: its kind with the values that it lists besides the nodes. */
function contentOf(happening: Worded): string | null {
  const slots = happening.slots.listed.filter((slot) => slot !== 'node');
  return slots.length > 0 ? `${happening.kind} ${valuesIn(happening, slots)}` : null;
}

const areFarApart = (a: Worded, b: Worded): boolean => Math.abs(a.event.time - b.event.time) > SECOND;

/** Tests whether the other run has a happening too. What spreads in both at about one time is usual at every node. */
export function happensAnyway(run: HappeningsRead, other: HappeningsRead): (happening: Worded) => boolean {
  const isInOther = occursIn(other);
  const usual = grouped(other.happenings.filter(contentOf), contentOf);
  const spreadsInOther = (each: Worded) => usual.get(contentOf(each))?.some((like) => !areFarApart(each, like));
  const inBoth = new Set(run.happenings.filter(spreadsInOther).map(contentOf));
  return (happening) => isInOther(happening) || inBoth.has(contentOf(happening));
}

/** The length of the queue that a happening's sentence tells; 0 if it tells none. */
export const queueOf = ({ args: { waiting }, slots }: Worded): number =>
  typeof waiting === 'number' && slots.same.includes('waiting') ? waiting : 0;

/** Notes that share a sentence may still tell different news, such as a longer and a shorter route. */
const newsOf = ({ key, topic }: Worded): string => `${key} ${topic}`;

/** @returns for any happening, how many with its note and its topic a run has */
function countAlike({ happenings }: HappeningsRead, until: Nanoseconds): (happening: Worded) => number {
  const counts = new Map<string, number>();
  const countOf = (happening: Worded): number => counts.get(newsOf(happening)) ?? 0;
  for (const each of happenings) if (each.event.time <= until) counts.set(newsOf(each), countOf(each) + 1);
  return countOf;
}

/**
 * A happening is news if the other run lacks it, and has at most half as many on its topic. A queue is news once it is
 * over twice as long as it gets there; a single request waits by chance.
 */
export function isNewsAgainst(run: HappeningsRead, other: HappeningsRead): (happening: Worded) => boolean {
  const until = Math.min(run.until, other.until);
  const countOf = countAlike(run, until);
  const usualCountOf = countAlike(other, until);
  const usualQueues = new Map<string, number>();
  for (const each of other.happenings) {
    if (queueOf(each) > (usualQueues.get(each.topic) ?? 0)) usualQueues.set(each.topic, queueOf(each));
  }
  const isInOther = happensAnyway(run, other);
  return (happening) => {
    if (queueOf(happening)) return queueOf(happening) > 2 * (usualQueues.get(happening.topic) ?? 1);
    return countOf(happening) >= 2 * usualCountOf(happening) && !isInOther(happening);
  };
}

/** By topic, its only note; undefined for a topic with several. Queues are left out: one request waits by chance. */
function listSingleNotes(happenings: readonly Worded[]): ReadonlyMap<string, Worded | undefined> {
  const notes = new Map<string, Worded | undefined>();
  for (const each of happenings) {
    if (each.source === 'note' && !queueOf(each)) notes.set(each.topic, notes.has(each.topic) ? undefined : each);
  }
  return notes;
}

/** The first note whose sentence the other run has at the same time with other values, and that counterpart. */
function findFirstDifference(run: HappeningsRead, other: HappeningsRead) {
  const momentOf = ({ event, topic }: Worded): string => `${event.time} ${topic}`;
  const usual = grouped(other.happenings, momentOf);
  for (const each of run.happenings) {
    if (each.source !== 'note' || queueOf(each)) continue;
    const likes = usual.get(momentOf(each));
    const differs = (like: Worded): boolean => valuesIn(like, each.slots.same) !== valuesIn(each, each.slots.same);
    if (likes?.every(differs)) return { note: each, counterpart: likes[0]! };
  }
  return undefined;
}

/**
 * For what happens once in each run: its counterpart, if the wait for it changes notably, and by a second or twofold.
 * A setting may change only routine, such as a policy's choices, so the first note that it changes has one too.
 */
export function counterpartIn(other: HappeningsRead | undefined, run: HappeningsRead) {
  const isSetting = run.happenings.find(({ source }) => source === 'action')?.key === 'action.configure';
  const difference = isSetting && other ? findFirstDifference(run, other) : undefined;
  const notes = listSingleNotes(run.happenings);
  const usualNotes = listSingleNotes(other?.happenings ?? []);
  const start = run.happenings[0]?.event.time ?? 0;
  return (happening: Worded): Worded | undefined => {
    if (happening === difference?.note) return difference.counterpart;
    const usual = notes.get(happening.topic) && usualNotes.get(happening.topic);
    if (!usual) return undefined;
    const waits = [happening.event.time - start, usual.event.time - start] as const;
    const isMoved = areFarApart(happening, usual) || Math.max(...waits) > 2 * Math.min(...waits);
    return isMoved && isNotable(...waits) ? usual : undefined;
  };
}
