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

/** What the model needs of a browser's `Blob`. Threads and IndexedDB pass one on without loading its bytes. */
export type BlobHandle = { readonly size: number };

/** A file that the page has picked. Messages between threads do not preserve identity, so `id` stands for it. */
export type PickedFile = { readonly id: string; readonly blob: BlobHandle };

export type Attachment = {
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  readonly options: CaptureOptions;
  /** The picked file, which exists only on the page. */
  readonly picked?: PickedFile;
};

export function attachmentOf({ processes }: Pick<Scenario, 'processes'>): Attachment | undefined {
  // Validated with the settings of its protocol.
  return processes.map(({ config }) => config['attachment'] as Attachment | undefined).find(Boolean);
}

/** How a saved file with an attachment begins. */
export const ATTACHED_START = '{"netsplitAttached":1,';

/** The first line of a file with an attachment. `jsonBytes` bytes of JSON follow, and then the attachment. */
export const attachedHeader = (jsonBytes: number): string => `${ATTACHED_START}"jsonBytes":${jsonBytes}}\n`;
