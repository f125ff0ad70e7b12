/**
 * A stale message during a gradual partition. A message from one node to a second is held back. The second hears from a
 * third instead, loses that link, and continues alone; then the old message arrives, and the first loses the third too.
 * Each step is common, but the combination is rare, and breaks guarantees that rely on the stale message.
 */
import type { TapeEvent } from '../../core/model/event.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import type { FaultAction, FaultStep } from './faults.ts';
import { sendsOf } from './story-text.ts';

/**
 * The random choices: which message (a fraction), how many messages from the third node pass, and how late the old one
 * is (a fraction).
 */
export type Luck = { readonly which: number; readonly passed: number; readonly late: number };

type Old = { readonly packet: PacketId; readonly from: NodeId; readonly to: NodeId };

/** @param length for how long a link stays cut, and the message is held at most */
export function staleMessage(
  links: readonly LinkSpec[],
  begin: Nanoseconds,
  length: Nanoseconds,
  luck: Luck,
): readonly FaultStep[] {
  let old: Old | null = null;
  let third: { readonly node: NodeId; readonly lostAt: Nanoseconds } | null = null;
  let { passed } = luck;

  const holdBack = (event: TapeEvent): FaultAction | null => {
    const sent = sentIn(event);
    if (sent.length < 2) return null;
    old = sent[Math.floor(luck.which * sent.length)]!;
    const { packet } = old;
    return { do: { kind: 'hold', packet }, mend: { after: length, do: { kind: 'release', packet } } };
  };
  const loseThird = ({ node, input, time }: TapeEvent): FaultAction | null => {
    if (!old || node !== old.to || input.kind !== 'receive' || input.from === old.from || passed-- > 0) return null;
    third = { node: input.from, lostAt: time };
    return cutBetween(links, old.to, third.node, length);
  };
  /**
   * The second node has moved on once it sends to several others. The remaining steps follow within the time that this
   * took.
   */
  const whenGoneOn =
    (action: (old: Old, third: NodeId) => FaultAction | null) =>
    (event: TapeEvent): FaultAction | null => {
      if (!old || !third || event.node !== old.to || sendsOf(event).length < 2) return null;
      const found = action(old, third.node);
      return found && { ...found, after: Math.ceil((event.time - third.lostAt) * luck.late) };
    };
  const release = whenGoneOn(({ packet }) => ({ do: { kind: 'release', packet } }));
  const loseToo = whenGoneOn(({ from }, node) => cutBetween(links, from, node, length));
  return [holdBack, loseThird, release, loseToo].map((choose) => ({
    time: begin,
    choose: ({ event }) => event && choose(event),
  }));
}

function cutBetween(links: readonly LinkSpec[], a: NodeId, b: NodeId, length: Nanoseconds): FaultAction | null {
  const link = links.find(({ ends }) => ends.includes(a) && ends.includes(b))?.id;
  return link === undefined
    ? null
    : { do: { kind: 'cut', link }, mend: { after: length, do: { kind: 'restore', link } } };
}

/** The messages that an event has put in flight. */
function sentIn(event: TapeEvent): Old[] {
  const { node } = event;
  return node === null
    ? []
    : sendsOf(event).flatMap(({ packet, to, flight }) => (flight ? [{ packet, from: node, to }] : []));
}
