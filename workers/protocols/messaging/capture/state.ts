import type { ConfigOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Table } from '../../../core/util/table.ts';
import type { captureSettings } from './settings.ts';

export type Config = ConfigOf<typeof captureSettings>;
export type Sighting = Config['packets'][number];

/** A replayed packet. `kind` is its message name in its own protocol, and `number` its position in the capture. */
export type Recorded = {
  readonly kind: string;
  readonly about: string;
  readonly protocol: string;
  readonly length: number;
  readonly number: number;
  /** The number of the packet that this one retransmits. */
  readonly repeats?: number;
};

/** Packets and their bytes. */
export type Count = { readonly packets: number; readonly bytes: number };

/** A queued message: how often it was delivered, and whether a consumer holds it now. */
export type Kept = { readonly attempts: number; readonly held: boolean };
export type Queue = { readonly name: string; /** By their numbers, in their order. */ readonly messages: Table<Kept> };

export type State = {
  readonly part: 'host' | 'traced' | 'publisher' | 'broker' | 'consumer';
  /** Only a broker has queues. */
  readonly queues: readonly Queue[];
  /** For a service: the calls that it has got and not yet answered. */
  readonly open?: number;
  /** The number of its next packet; null after the last. */
  readonly next: number | null;
  readonly sent: Count;
  readonly received: Count;
  /** The sender and the number of the last packet received. */
  readonly heard: { readonly from: NodeId; readonly number: number } | null;
};
