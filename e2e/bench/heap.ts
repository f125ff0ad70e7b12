/** What a page holds in memory, from a snapshot of its heap. */
import type { CDPSession } from 'playwright/test';

/** The parts of V8's format that are read: each node is a row of numbers, whose columns `node_fields` names. */
type Snapshot = {
  readonly snapshot: {
    readonly meta: { readonly node_fields: readonly string[]; readonly node_types: readonly [readonly string[]] };
  };
  readonly nodes: readonly number[];
  readonly strings: readonly string[];
};

/** In bytes. */
export type Heap = {
  /** All that V8 has in use. */
  readonly used: number;
  /**
   * Bytecode and machine code, with what V8 has learned for them: it grows as functions are first called, and called
   * often.
   */
  readonly code: number;
  /** Objects, strings and elements: all but that code and the text of scripts. */
  readonly data: number;
};

/** Where Chromium keeps the text of a script. */
const SOURCE = 'system / ExternalStringData';

/** Measures after everything that nobody holds is gone. */
export async function heapOf(session: CDPSession): Promise<Heap> {
  // What a closed run leaves is given back a moment later.
  for (let times = 0; times < 3; times++) await session.send('HeapProfiler.collectGarbage');
  const { usedSize: used } = await session.send('Runtime.getHeapUsage');
  const {
    snapshot: { meta },
    nodes,
    strings,
  } = await snapshotOf(session);
  const column = (row: number, field: string): number => nodes[row + meta.node_fields.indexOf(field)]!;
  const sizes = { code: 0, data: 0 };
  for (let row = 0; row < nodes.length; row += meta.node_fields.length) {
    if (strings[column(row, 'name')] === SOURCE) continue;
    sizes[meta.node_types[0][column(row, 'type')] === 'code' ? 'code' : 'data'] += column(row, 'self_size');
  }
  return { used, ...sizes };
}

async function snapshotOf(session: CDPSession): Promise<Snapshot> {
  const chunks: string[] = [];
  const take = ({ chunk }: { readonly chunk: string }): void => void chunks.push(chunk);
  session.on('HeapProfiler.addHeapSnapshotChunk', take);
  await session.send('HeapProfiler.takeHeapSnapshot');
  session.off('HeapProfiler.addHeapSnapshotChunk', take);
  // After a snapshot V8 follows every object that it moves, which makes each collection of garbage a long frame.
  await session.send('HeapProfiler.disable');
  return JSON.parse(chunks.join('')) as Snapshot;
}
