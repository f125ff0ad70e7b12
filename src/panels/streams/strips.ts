/** Lays out both ends of a connection on one axis of bytes: the visible cells and the status of each. */
import type { Stream } from '../../../workers/core/model/presentation/process-view.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Frame } from '../../run/state/types.ts';

/** A connection's sending and receiving ends. */
export type Ends = { readonly from: NodeId; readonly to: NodeId; readonly sender: Stream; readonly receiver: Stream };

export type CellStatus = 'done' | 'flying' | 'lost' | 'allowed' | 'later' | 'missing' | 'beyond' | 'free';
export type StreamCell = {
  readonly from: number;
  readonly to: number;
  readonly status: CellStatus;
  /** The number of times that the segment was sent. */
  readonly times: number;
};

/** The drawn range of bytes. Earlier bytes are folded into one cell. */
export type Reach = { readonly from: number; readonly to: number };

/** The connection with both ends known. The end that has written more counts as the sender. */
export function endsIn(frame: Frame): Ends | null {
  const found = frame.nodes.flatMap(({ spec, processes }) =>
    processes.flatMap(({ view }) => (view.stream ? [{ node: spec.id, stream: view.stream }] : [])),
  );
  const [first] = found.toSorted((a, b) => b.stream.written - a.stream.written);
  const other = first && found.find(({ node, stream }) => node === first.stream.peer && stream.peer === first.node);
  return first && other ? { from: first.node, to: other.node, sender: first.stream, receiver: other.stream } : null;
}

/** The number of acknowledged segments that stay visible; fewer on a narrow screen. */
const KEPT = 3;

/** The bytes per cell: a segment, or a single byte if all written bytes fit that way. */
export function cellBytes({ sender }: Ends, cells: number): number {
  return sender.written - 1 <= cells ? 1 : sender.segmentBytes;
}

/** The range to draw: as many cells as fit, starting a little before the first unacknowledged one. */
export function reachOf({ sender, receiver }: Ends, cells: number, size: number): Reach {
  const first = Math.floor((Math.min(sender.acknowledged, receiver.received) - 1) / size);
  const last = Math.ceil((sender.written - 1) / size);
  const from = Math.max(0, Math.min(first - Math.min(KEPT, Math.round(cells / 4)), last - cells)) * size + 1;
  return { from, to: from + cells * size };
}

/** Splits a range of bytes into segments. */
function cut(from: number, to: number, size: number, status: CellStatus): readonly StreamCell[] {
  const cells: StreamCell[] = [];
  for (let at = from; at < to; at += size) cells.push({ from: at, to: Math.min(to, at + size), status, times: 1 });
  return cells;
}

function inReach(cells: readonly StreamCell[], reach: Reach): readonly StreamCell[] {
  return cells.filter(({ from, to }) => from < reach.to && to > reach.from);
}

/** The sender's view of its bytes, as cells. */
export function sentCells(
  { acknowledged, flight, next, allowed, written }: Stream,
  size: number,
  reach: Reach,
): readonly StreamCell[] {
  const may = Math.min(allowed, written);
  return inReach(
    [
      ...cut(reach.from, acknowledged, size, 'done'),
      ...flight.map(({ from, to, fate, times }): StreamCell => ({
        from,
        to,
        status: fate === 'lost' ? 'lost' : fate === 'arrived' ? 'beyond' : 'flying',
        times,
      })),
      ...cut(next, may, size, 'allowed'),
      ...cut(Math.max(next, may), Math.min(written, reach.to), size, 'later'),
    ],
    reach,
  );
}

/** The receiver's view of the bytes, as cells. */
export function receivedCells({ received, beyond, room }: Stream, size: number, reach: Reach): readonly StreamCell[] {
  const cells: StreamCell[] = [...cut(reach.from, received, size, 'done')];
  let at = received;
  for (const { from, to } of beyond) {
    cells.push(...cut(at, from, size, 'missing'), ...cut(from, to, size, 'beyond'));
    at = to;
  }
  return inReach([...cells, { from: at, to: Math.min(room, reach.to), status: 'free', times: 1 }], reach);
}

/** Segments that had to be sent again and have not arrived, where no later one shows the gap. */
export function lostTail({ sender, receiver }: Ends, reach: Reach): readonly StreamCell[] {
  const end = receiver.beyond.at(-1)?.to ?? receiver.received;
  const lost = sender.flight.filter(({ from, times }) => times > 1 && from >= end);
  return inReach(
    lost.map(({ from, to }) => ({ from, to, status: 'missing', times: 1 })),
    reach,
  );
}
