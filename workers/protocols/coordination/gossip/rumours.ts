/** A member's rumour queue. Each rumour is piggybacked on other messages a limited number of times. */
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { eventName } from './versions.ts';
import { sizeOfRumour } from './size.ts';
import type { LearntVersion, Process, Rumour, State } from './state.ts';
import { retransmitLimit } from './timing.ts';

/** The bytes of a packet that messages may fill, and the length prefix of each rumour. */
const ROOM = 1400;
const LENGTH = 2;
/** The number of learnt versions to keep: as many as the page reads from a view. */
const NEWS_MAX = 64;

/** A rumour's subject. A newer rumour replaces one with the same subject. */
function aboutOf(rumour: Rumour): string {
  return rumour.kind === 'event' ? eventName(rumour) : rumour.kind === 'leave' ? `leave ${rumour.node}` : rumour.node;
}

/** The time until the next run of a task that recurs every `interval` from `phase` on. */
export function untilNext(self: Process, phase: Nanoseconds, interval: Nanoseconds): Nanoseconds {
  const past = self.monotonic - phase;
  return past < 0 ? -past : interval - (past % interval);
}

/** Queues a rumour for dissemination. */
export function spread(self: Process, state: State, rumour: Rumour): State {
  const about = aboutOf(rumour);
  if (state.queue.length === 0) {
    self.setTimer('gossip', untilNext(self, state.phases.gossip, self.config.gossipInterval));
  }
  const queue = [
    ...state.queue.filter((told) => told.about !== about),
    { about, rumour, times: 0, order: state.queued },
  ];
  return { ...state, queue, queued: state.queued + 1 };
}

const nothing: readonly Rumour[] = [];

/** The rumours that fit into one packet: the least transmitted first, then the longest, then the newest. */
export function taken(self: Process, state: State): { readonly state: State; readonly rumours: readonly Rumour[] } {
  if (state.queue.length === 0) return { state, rumours: nothing };
  const limit = retransmitLimit(self.config.retransmitMult, state.members.size);
  const chosen = new Set<string>();
  let room = ROOM;
  const rumours: Rumour[] = [];
  const waiting =
    state.queue.length === 1
      ? state.queue
      : state.queue.toSorted(
          (a, b) => a.times - b.times || sizeOfRumour(b.rumour) - sizeOfRumour(a.rumour) || b.order - a.order,
        );
  for (const { about, rumour } of waiting) {
    const size = LENGTH + sizeOfRumour(rumour);
    if (size > room) continue;
    room -= size;
    chosen.add(about);
    rumours.push(rumour);
  }
  const queue = state.queue.flatMap((told) =>
    !chosen.has(told.about) ? [told] : told.times + 1 < limit ? [{ ...told, times: told.times + 1 }] : [],
  );
  return { state: { ...state, queue }, rumours };
}

/** Records a version that the member has just learnt, and from whom. */
export function learnt(state: State, news: LearntVersion): State {
  return { ...state, news: [...state.news.filter(({ item }) => item !== news.item), news].slice(-NEWS_MAX) };
}

/** Up to `count` random members. As in memberlist, the draws are limited, so fewer may be found. */
export function someOf(self: Process, state: State, count: number, fits: (node: NodeId) => boolean): readonly NodeId[] {
  const { order } = state;
  const chosen: NodeId[] = [];
  for (let tries = 0; tries < 3 * order.length && chosen.length < count; tries++) {
    const node = order[self.random(order.length)]!;
    if (!chosen.includes(node) && fits(node)) chosen.push(node);
  }
  return chosen;
}
