/**
 * An attachment is a file too large to embed in a scenario's JSON, such as a packet capture. A process refers to it by
 * its setting `attachment`. In a saved file, its bytes follow the scenario's JSON.
 */
import type { Scenario } from './scenario.ts';

/** Options for opening a packet capture (pcap, pcapng). */
export type CaptureOptions = {
  /** Which protocol to decode on which port, like Wireshark's "Decode As". Each item is `PORT=PROTOCOL`. */
  readonly decodeAs?: readonly string[];
  /** Opens only the packets between the times `from` and `to`, in nanoseconds since the capture's first packet. */
  readonly from?: number;
  readonly to?: number;
  /** Opens only the packets that match this Wireshark-style display filter. */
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
  /** The file's handle, if the user has opened it in the browser; absent on the command line. */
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
