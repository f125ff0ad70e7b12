/** A pipe is a socket's queue for one peer. It has a high-water mark, and feeds TCP's own buffers. */
import { emptyTable, tableFirst, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';
import { groupOf, hasAnswers, socketOf } from './layout.ts';
import { sizeOf } from './size.ts';
import type { Carried, Content, Outgoing, Pipe, Process } from './state.ts';

/** Linux's least send buffer, and the most that it chooses by itself (`tcp_wmem`). */
export const BUFFER_MIN = 4608;
const BUFFER_MAX = 4_194_304;
/** Linux begins with room for two windows of 10 segments, and allows three times their data for each. */
const BUFFER_FIRST = 87_040;
const BUFFER_PER_WINDOW = 6;

/** A full queue has room again when this many messages have left it. */
export function lowWaterOf(mark: number): number {
  return Math.ceil(mark / 2);
}

/** The send buffer of a new connection, all of which is free. */
export function newBuffer({ config: { SNDBUF } }: Process): Pick<Pipe, 'buffer' | 'credit' | 'asked'> {
  const buffer = SNDBUF < 0 ? BUFFER_FIRST : Math.max(BUFFER_MIN, 2 * SNDBUF);
  return { buffer, credit: buffer, asked: false };
}

/** Without SNDBUF, the send buffer grows with the congestion window, and never shrinks. */
export function grown(pipe: Pipe, window: number): Pipe {
  const buffer = Math.min(BUFFER_MAX, BUFFER_PER_WINDOW * window);
  return buffer > pipe.buffer ? { ...pipe, buffer, credit: pipe.credit + buffer - pipe.buffer, asked: false } : pipe;
}

export function newPipe(self: Process, peer: NodeId, connection: number, connects: boolean): Pipe {
  return {
    id: connection,
    socket: socketOf(self.config, self.id, peer),
    peer,
    connection,
    connects,
    isOpen: false,
    filters: [],
    queue: emptyTable(),
    written: 0,
    read: 0,
    taken: 0,
    ...newBuffer(self),
  };
}

/** The messages that have left a queue, but still count: the writer learns of the reader's progress only at intervals. */
export function countUnreported({ read }: Pipe, highWater: number): number {
  return highWater > 0 ? read % lowWaterOf(highWater) : 0;
}

export function isFull({ config: { SNDHWM } }: Process, pipe: Pipe): boolean {
  return SNDHWM > 0 && pipe.written - pipe.read + countUnreported(pipe, SNDHWM) >= SNDHWM;
}

export function tellTcp(self: Process, call: SocketCall): void {
  self.tell('tcp', call);
}

/** Queues a message, and passes on as much as TCP accepts. */
export function write(
  self: Process,
  pipe: Pipe,
  kind: Outgoing['kind'],
  { origin, number, bytes, key }: Content,
): Pipe {
  const group = groupOf(self.config, pipe.peer);
  const written = pipe.written + 1;
  const message: Outgoing = { kind, origin, number, bytes, key, group };
  if (kind === 'Message') {
    self.note('broker.store', { node: self.id, origin, number, group, lasting: false, waiting: pipe.queue.size + 1 });
  }
  return flush(self, { ...pipe, written, queue: tableSet(pipe.queue, numberKey(written), message) });
}

/** Passes as much to TCP as it accepts. The socket keeps no copy. */
export function flush(self: Process, before: Pipe): Pipe {
  if (!before.isOpen) return before;
  const { config } = self;
  let { queue, read, credit, asked } = before;
  const { peer, connection } = before;
  while (queue.size > 0 && credit > 0) {
    const oldest = tableFirst(queue)!;
    const { kind, origin, number, bytes, key, group } = oldest.value;
    const plain: Carried = { kind, origin, number, bytes, key, group, envelope: hasAnswers(config), connection };
    const message =
      config.REQ_CORRELATE && config.pattern === 'REQ/REP' ? { ...plain, correlated: true as const } : plain;
    self.send(peer, message);
    queue = tableRemove(queue, oldest.key);
    credit -= sizeOf(message);
    read++;
    if (kind === 'Message') {
      self.note('broker.settle', { node: self.id, origin, number, group, waiting: queue.size, form: 'sent' });
    }
  }
  if (credit <= 0 && !asked) {
    tellTcp(self, { kind: 'room', peer, connection, below: Math.ceil((before.buffer * 2) / 3) });
    if (config.SNDBUF < 0 && before.buffer < BUFFER_MAX) tellTcp(self, { kind: 'info', peer, connection });
    asked = true;
  }
  return { ...before, queue, read, credit, asked };
}

/** A message is dropped because its socket or its connection is gone. */
export function noteDropped(self: Process, { kind, origin, number, group }: Outgoing): void {
  if (kind === 'Message') self.note('broker.lose', { node: self.id, origin, number, group, form: 'closed' });
}

/** A message that was delivered is dropped before the program has handled it. */
export function noteUnread(self: Process, { origin, number, group }: Outgoing): void {
  self.note('broker.lose', { node: self.id, origin, number, group, from: self.id, form: 'closed' });
}
