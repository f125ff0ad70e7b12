/** What a socket keeps for one peer: a queue with a high-water mark, before TCP's own buffers. */
import { emptyTable, tableFirst, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import type { SocketCall } from '../../shared/layers/socket.ts';
import { sizeOf } from './size.ts';
import type { Carried, Outgoing, Pipe, Process } from './state.ts';

/**
 * Above twice as many, a full queue has room again when so many messages have left it; below, half of them (libzmq:
 * `max_wm_delta`).
 */
const DELTA_MAX = 1024;

export function lowWaterOf(mark: number): number {
  return mark > 2 * DELTA_MAX ? DELTA_MAX : Math.ceil(mark / 2);
}

export function newPipe({ config }: Process, peer: NodeId, connection: number, connects: boolean): Pipe {
  return {
    peer,
    connection,
    connects,
    isOpen: false,
    filters: [],
    queue: emptyTable(),
    written: 0,
    read: 0,
    credit: config.SNDBUF,
    asked: false,
    taken: 0,
  };
}

/** The writer learns only now and then how much was taken out. */
export function isFull({ config: { SNDHWM } }: Process, { written, read }: Pipe): boolean {
  return SNDHWM > 0 && written - (read - (read % lowWaterOf(SNDHWM))) >= SNDHWM;
}

export function tellTcp(self: Process, call: SocketCall): void {
  self.tell('tcp', call);
}

function hasEnvelope({ config: { pattern } }: Process): boolean {
  return pattern === 'REQ/REP' || pattern === 'DEALER/ROUTER';
}

/** Puts a message into the queue, and what TCP takes on its way. */
export function write(self: Process, pipe: Pipe, message: Outgoing, group: string): Pipe {
  const written = pipe.written + 1;
  const { origin, number, kind } = message;
  if (kind === 'Message') {
    self.note('broker.store', { node: self.id, origin, number, group, lasting: false, waiting: pipe.queue.size + 1 });
  }
  return flush(self, { ...pipe, written, queue: tableSet(pipe.queue, numberKey(written), message) }, group);
}

/** Hands over to TCP as much as it takes. From then on nobody keeps it here. */
export function flush(self: Process, before: Pipe, group: string): Pipe {
  if (!before.isOpen) return before;
  let { queue, read, credit, asked } = before;
  const { peer, connection } = before;
  while (queue.size > 0 && credit > 0) {
    const oldest = tableFirst(queue)!;
    const { kind, origin, number, bytes, key } = oldest.value;
    const message: Carried = { kind, origin, number, bytes, key, envelope: hasEnvelope(self), connection };
    self.send(peer, message);
    queue = tableRemove(queue, oldest.key);
    credit -= sizeOf(message);
    read++;
    if (kind === 'Message') self.note('broker.settle', { node: self.id, origin, number, group, waiting: queue.size });
  }
  if (credit <= 0 && !asked) {
    tellTcp(self, { kind: 'room', peer, connection, below: Math.ceil((self.config.SNDBUF * 2) / 3) });
    asked = true;
  }
  return { ...before, queue, read, credit, asked };
}
