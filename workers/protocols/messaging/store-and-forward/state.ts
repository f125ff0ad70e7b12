import type { ConfigOf } from '../../../core/model/setting.ts';
import type { storeAndForwardSettings } from './settings.ts';

export type Config = ConfigOf<typeof storeAndForwardSettings>;

/** The `number`-th packet of a message. Both count from 1. */
export type Packet = {
  readonly kind: 'Packet';
  readonly message: number;
  readonly number: number;
  readonly bytes: number;
};

/** The newest message, and how many of its packets the node has sent or received. */
export type State = {
  readonly role: 'sender' | 'router' | 'receiver';
  readonly message: number;
  readonly packets: number;
};

/** How a message is cut into packets. */
export function cutOf({ bytes, packetBytes: sizes }: Config, message: number) {
  const packetBytes = Math.min(bytes, sizes[message - 1] || bytes);
  return { bytes, packetBytes, packets: Math.ceil(bytes / packetBytes) };
}
