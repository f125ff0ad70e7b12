/**
 * The causal chain from an effect to its cause. An event names its trigger, but not why something did *not* happen. A
 * timer expires because no message ended the wait, and that message did not come because it was lost.
 */
import { partitionPoint } from '../../core/util/binary-search.ts';
import { joinNames } from '../../core/util/names.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { Missing } from '../../core/model/invariant.ts';
import type { Facts, Loss } from './facts.ts';

/** The maximum length of a chain, since timers can follow from each other without end. */
const STEPS_MAX = 400;

/** The event that explains this one; null if it was spontaneous, random or an intervention. */
function reasonOf(facts: Facts, event: number): number | null {
  const [loss] = lossesBetween(facts, event, event + 1);
  if (loss) return loss.source;
  const cause = facts.causeOf(event);
  const action = facts.actionOf(event);
  if (!facts.isWait(event) || cause === null || isBeat(facts, cause, event)) return cause;
  return missedSince(facts, cause, event, action.node)?.event ?? cause;
}

/**
 * Whether a timer is merely periodic, like a heartbeat's, and not caused by a loss: it set itself, its notes have a low
 * weight, and a message that it sent last time has arrived.
 */
function isBeat(facts: Facts, cause: number, event: number): boolean {
  const [last, now] = [facts.actionOf(cause), facts.actionOf(event)];
  if (last.name !== now.name || last.process !== now.process || now.weight >= WEIGHT_MIN) return false;
  for (let at = cause + 1; at < event; at++) {
    if (facts.causeOf(at) === cause && facts.actionOf(at).kind === 'receive') return true;
  }
  return false;
}

/** The losses from one event on, and before another. */
function lossesBetween({ losses }: Facts, from: number, until: number): readonly Loss[] {
  const countBefore = (event: number): number => partitionPoint(losses, (loss) => loss.event < event);
  return losses.slice(countBefore(from), countBefore(until));
}

/**
 * A packet lost during a node's wait: first among the node's own messages and their consequences, then among those sent
 * to it.
 */
function missedSince(facts: Facts, since: number, until: number, node: NodeId | null): Loss | undefined {
  const lost = lossesBetween(facts, since, until);
  return lost.find(({ event }) => facts.follows(event, since)) ?? lost.find(({ to }) => to === node);
}

/**
 * The events from an effect back to its cause, the effect first. A periodic event, such as a client's next request,
 * needs no further cause. A message that arrived in a retransmission was late because its first packet was lost.
 */
export function wayBack(facts: Facts, event: number): readonly number[] {
  const way = [event];
  const timers = new Map<string, number>();
  let first = firstCopy(facts, event);
  for (let at = reasonOf(facts, event); way.length < STEPS_MAX; at = reasonOf(facts, at)) {
    if (first && (at === null || at <= first.event)) {
      at = first.event;
      first = undefined;
    }
    if (at === null) break;
    const { kind, name, node, process } = facts.actionOf(at);
    const timer = kind === 'timer' && !first ? joinNames([node, process, name].map(String)) : null;
    const known = timer === null ? undefined : timers.get(timer);
    if (known !== undefined) return way.slice(0, known);
    if (timer !== null) timers.set(timer, way.length + 1);
    way.push(at);
    first ??= firstCopy(facts, at);
  }
  return way;
}

/** The lost packet that first carried a message, if any. */
function firstCopy(facts: Facts, event: number): Loss | undefined {
  const { since, node } = facts.actionOf(event);
  if (since === null) return undefined;
  return lossesBetween(facts, since, event).find((loss) => loss.to === node && facts.follows(loss.event, since));
}

/** Why the message sent at `from` has not reached a node: its packet was lost or late. */
export function causesOfMissing(facts: Facts, at: number, { node, from, relayed }: Missing): readonly number[] {
  const later = lossesBetween(facts, from, Infinity);
  const lost =
    later.find(({ event, to }) => to === node && facts.follows(event, from)) ??
    later.find(({ event }) => relayed && facts.follows(event, from)) ??
    later.findLast(({ event, to }) => to === node && event < at);
  if (lost) return [at, ...wayBack(facts, lost.event)];
  for (let event = from + 1; event < facts.events; event++) {
    const action = facts.actionOf(event);
    if (action.kind === 'receive' && action.node === node && facts.follows(event, from)) return [at, event, from];
  }
  return [at, from];
}

/** The maximum number of steps shown. */
const IMPORTANT_MAX = 8;
/** An event with a lower weight is skipped. */
const WEIGHT_MIN = 40;

/** The steps to show: both ends of the chain, and the highest weight among each process's consecutive steps. */
export function keepImportant(facts: Facts, way: readonly number[]): readonly number[] {
  const steps = way
    .map((event, at) => ({ event, ...facts.actionOf(event), isEnd: at === 0 }))
    .filter(({ weight, isEnd }) => isEnd || weight >= WEIGHT_MIN);
  const kept: (typeof steps)[number][] = [];
  for (const step of steps) {
    const last = kept.at(-1);
    const isSame = last !== undefined && step.node !== null && last.node === step.node && last.process === step.process;
    if (isSame && (last.isEnd || last.weight >= step.weight)) continue;
    if (isSame) kept.pop();
    kept.push(step);
  }
  const light = kept
    .slice(1, -1)
    .toSorted((a, b) => a.weight - b.weight)
    .slice(0, Math.max(0, kept.length - IMPORTANT_MAX));
  return kept.filter((step) => !light.includes(step)).map(({ event }) => event);
}
