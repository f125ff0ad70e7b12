/** Numbered messages, as their senders and receivers hold them. */
import type { PacketId } from '../packet.ts';
import type { NodeId } from '../topology.ts';

/** One crossing of the network. A `copy` was made by the network. `packet` is set while it is in flight. */
export type Transmission = {
  readonly kind: 'message' | 'again' | 'copy' | 'ack';
  readonly packet?: PacketId;
  readonly isLost?: true;
};

export type MessageCell = {
  /** `removed`: gone, but not lost, such as a refused message. `folded`: various messages, of which counts remain. */
  readonly state: 'unsent' | 'unconfirmed' | 'expected' | 'arrived' | 'queued' | 'done' | 'lost' | 'removed' | 'folded';
  /** What happened to it: the text `messages.remark.REMARK`. */
  readonly remark?: string;
  /** Why it is gone, if it is: the text `messages.reason.REASON`. */
  readonly reason?: string;
  /** Written below the number, such as a key or the member of a group that has it. */
  readonly label?: string;
  readonly againBy?: NodeId;
  /** Only messages of the same partition have an order. */
  readonly partition?: string;
  readonly trail?: readonly Transmission[];
  readonly failures?: number;
} & Partial<MessageCounts>;

/** `again` counts the duplicates that were accepted, and `dropped` those that were recognised. */
export type MessageCounts = Readonly<Record<'lost' | 'again' | 'dropped' | 'overtaken', number>>;

/** Each message from `from` to `to` has this cell. A folded cell stands for them all. */
export type MessageRange = { readonly from: number; readonly to: number; readonly cell: MessageCell };

/** The messages of one origin and topic at one node or group. A number in no range was not meant for it. */
export type MessageRow = {
  readonly origin: NodeId;
  readonly topic: string;
  readonly holder: string;
  readonly role: 'sends' | 'receives' | 'handles' | 'writes' | 'primary' | 'replica' | 'down';
  readonly ranges: readonly MessageRange[];
};

export function countMessages(ranges: readonly MessageRange[]): MessageCounts {
  const counts = { lost: 0, again: 0, dropped: 0, overtaken: 0 };
  for (const { from, to, cell } of ranges) {
    const times = cell.state === 'folded' ? 1 : to - from + 1;
    counts.lost += cell.state === 'lost' ? times : (cell.lost ?? 0);
    counts.again += times * (cell.again ?? 0);
    counts.dropped += times * (cell.dropped ?? 0);
    counts.overtaken += times * (cell.overtaken ?? 0);
  }
  return counts;
}

export function isEventful({ state, remark, reason, again, dropped, overtaken, failures }: MessageCell): boolean {
  return (
    state === 'lost' || (state !== 'folded' && [remark, reason, again, dropped, overtaken, failures].some(Boolean))
  );
}

export function foldRanges(ranges: readonly MessageRange[]): MessageRange {
  return { from: ranges[0]!.from, to: ranges.at(-1)!.to, cell: { state: 'folded', ...countMessages(ranges) } };
}
