import type { TapeEvent } from '../../core/model/event.ts';

/** Streams the events of a run into a format that other programs read. */
export interface FileWriter {
  /** Whether messages without a wire format are missing from the file. */
  readonly hasLeftOut?: boolean;
  /** Whether the file holds nothing of the run. */
  readonly isEmpty: boolean;
  /** The file's header. */
  begin(): Iterable<Uint8Array>;
  /** @param event with the state after it */
  take(event: TapeEvent): Iterable<Uint8Array>;
  end(): Iterable<Uint8Array>;
}
