import type { TapeEvent } from '../../core/model/event.ts';

/** Writes what happens in a run in a form that other programs read, piece by piece. */
export interface FileWriter {
  /** Whether messages without a wire format are missing from the file. */
  readonly hasLeftOut?: boolean;
  /** The file's header. */
  begin(): Iterable<Uint8Array>;
  /** @param event with the state after it */
  take(event: TapeEvent): Iterable<Uint8Array>;
  end(): Iterable<Uint8Array>;
}
