/** A fake simulator that serves chunks of a hand-made tape, and answers only when the test triggers it. */
import type { BranchId, EventChunk, ChunkRequest } from '../../../workers/service/contract.ts';
import { chunkOf, type Tape } from './tapes.ts';

type Waiting = {
  readonly request: ChunkRequest;
  readonly slot: 'current' | 'ahead';
  readonly answer: (chunk: EventChunk | null) => void;
};

export class FakeChunkCache {
  readonly requests: { readonly first: number; readonly slot: 'current' | 'ahead' }[] = [];
  waiting: Waiting[] = [];
  private readonly tapes: ReadonlyMap<BranchId, Tape>;

  constructor(tapes: ReadonlyMap<BranchId, Tape>) {
    this.tapes = tapes;
  }

  readonly ask = (request: ChunkRequest, slot: 'current' | 'ahead'): Promise<EventChunk | null> => {
    this.requests.push({ first: request.first, slot });
    // As the worker does: an older request of the same slot is dropped.
    for (const older of this.waiting.filter((entry) => entry.slot === slot)) older.answer(null);
    return new Promise((answer) => {
      this.waiting = [...this.waiting.filter((entry) => entry.slot !== slot), { request, slot, answer }];
    });
  };

  /** Answers all pending requests, and those that follow from them, until none is left. */
  async answerAll(): Promise<void> {
    while (this.waiting.length > 0) {
      const entries = this.waiting;
      this.waiting = [];
      for (const { request, answer } of entries) answer(this.chunk(request));
      await settle();
    }
  }

  private chunk({ run, branch, first, length, watch }: ChunkRequest): EventChunk | null {
    const tape = this.tapes.get(branch);
    if (!tape || first >= tape.events.length) return null;
    return { ...chunkOf(tape, first, length), run, branch, watch };
  }
}

/** Lets all pending promise callbacks run. */
export async function settle(): Promise<void> {
  for (let turn = 0; turn < 20; turn++) await Promise.resolve();
}
