/** Names the timers that an outage has waited for. */
import type { TapeEvent } from '../../core/model/event.ts';
import { isRepair } from '../../core/model/work/account.ts';
import type { FamilySteps } from '../../core/model/presentation/key-steps.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { lookUp } from '../../core/util/names.ts';
import { nameOf } from '../key-steps/wording.ts';

/** A timer is named if it takes this share of the outage. */
const SHARE_MIN = 1 / 8;

/** The names by which an event may be worded: its notes, and its timer unless that has found nothing to do. */
function listNames({ input, process, effects }: TapeEvent): string[] {
  const notes = effects.filter((effect) => effect.kind === 'note').map(nameOf);
  return input.kind === 'timer' && notes.length > 0
    ? [...notes, `${process}.timer.${input.timer.split(':')[0]}`]
    : notes;
}

type Moment = Pick<TapeEvent, 'time' | 'node' | 'cause'> & {
  readonly sender: NodeId | null;
  readonly timer: InEachLanguage | undefined;
};

/** What happened before the last instant, in Lamport's sense. Nobody waits for the timers of a node that is cut off. */
function keepCausalPast(moments: readonly Moment[]): Moment[] {
  const last = moments.at(-1);
  if (!last) return [];
  const heard = new Set<NodeId | null>();
  const past = [];
  for (const moment of moments.toReversed()) {
    if (moment.time < last.time && !heard.has(moment.node)) continue;
    heard.add(moment.node).add(moment.sender);
    past.push(moment);
  }
  return past.reverse();
}

/** Drops the timers that run out while a longer one runs, with their earlier rounds: retries until a peer is given up. */
function withoutInnerTimers(moments: readonly Moment[]): Moment[] {
  const inner = new Set<InEachLanguage>();
  const outer = [];
  // The event that has set the latest timer to be kept.
  let outerSetBy = Infinity;
  for (const moment of moments.toReversed()) {
    const { timer, cause } = moment;
    if (!timer) continue;
    if (cause !== null && cause > outerSetBy) inner.add(timer);
    if (inner.has(timer)) continue;
    outerSetBy = cause ?? outerSetBy;
    outer.push(moment);
  }
  return outer.reverse();
}

/**
 * A sentence that names the timers for which a period has mostly waited, or null. A timer is charged with the time
 * since the one before it. That includes messages, so no figure is told.
 */
export function* tellTimers(
  tape: Tape,
  { from, to }: { readonly from: Nanoseconds; readonly to: Nanoseconds },
  { timers = {} }: FamilySteps,
): Pausable<InEachLanguage | null> {
  const moments: Moment[] = [];
  let since = from;
  yield* replayUntil(yield* kernelBefore(tape, from, { folds: 'invariants' }), to, (event) => {
    const { time, node, cause, input } = event;
    // Up to a repair, it was the repair that everybody waited for.
    if (input.kind === 'intervention' && isRepair(input.intervention.do)) since = time;
    const [timer] = listNames(event).flatMap((name) => lookUp(timers, name) ?? []);
    moments.push({ time, node, cause, timer, sender: input.kind === 'receive' ? input.from : null });
  });
  const waits = new Map<InEachLanguage, Nanoseconds>();
  for (const { timer, time } of withoutInnerTimers(keepCausalPast(moments))) {
    if (!timer || time < since) continue;
    waits.set(timer, (waits.get(timer) ?? 0) + time - since);
    since = time;
  }
  const long = [...waits].filter(([, time]) => time > SHARE_MIN * (to - from));
  // What mostly goes on after the last timer, such as a backlog, has another cause.
  if (long.length === 0 || since - from < to - since) return null;
  return {
    en: `The recovery waits for ${long.map(([{ en }]) => en).join(', and for ')}.`,
    zh: `恢复之前要等待${long.map(([{ zh }]) => zh).join('、')}。`,
  };
}
