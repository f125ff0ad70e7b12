/**
 * A file that a scenario refers to, because it is too large for JSON: the setting `attachment` of a process. Saved, the
 * file follows the scenario's JSON.
 */
import type { Scenario } from './scenario.ts';

/** How a file of packets (pcap, pcapng) is opened. */
export type CaptureOptions = {
  /** Each is `PORT=PROTOCOL`. */
  readonly decodeAs?: readonly string[];
  /** Only the packets in this range of nanoseconds since the first packet. */
  readonly from?: number;
  readonly to?: number;
  /** Only the packets that match this display filter. */
  readonly filter?: string;
};

/**
 * The part of the browser's `Blob` interface that the model uses. A `Blob` can be passed to a worker or to IndexedDB
 * without being read.
 */
export type BlobHandle = { readonly size: number };

/**
 * A file that the user has chosen in the browser. `postMessage` copies objects, so `id` identifies the file across
 * threads.
 */
export type PickedFile = { readonly id: string; readonly blob: BlobHandle };

export type Attachment = {
  readonly name: string;
  /** The file's length in bytes. */
  readonly size: number;
  readonly options: CaptureOptions;
  /** The file itself, if the user has opened it in the browser; absent on the command line. */
  readonly picked?: PickedFile;
};

export function attachmentOf({ processes }: Pick<Scenario, 'processes'>): Attachment | undefined {
  // The cast is safe: the attachment has been validated with the other settings of its protocol.
  return processes.map(({ config }) => config['attachment'] as Attachment | undefined).find(Boolean);
}

/** The first characters of a saved file that has an attachment. */
export const ATTACHED_START = '{"netsplitAttached":1,';

/** The first line of a file with an attachment. `jsonBytes` bytes of JSON follow, and then the attachment. */
export const attachedHeader = (jsonBytes: number): string => `${ATTACHED_START}"jsonBytes":${jsonBytes}}\n`;
