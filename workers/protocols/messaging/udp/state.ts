import type { ConfigOf } from '../../../core/model/setting.ts';
import type { udpSettings } from './settings.ts';

export type Config = ConfigOf<typeof udpSettings>;

/** UDP itself numbers nothing: the program does, to see what is missing. */
export type Datagram = { readonly kind: 'Datagram'; readonly number: number; readonly length: number };

export type State = {
  readonly sent: number;
  /** Datagrams and bytes that came, and the highest number among them. */
  readonly received: number;
  readonly bytes: number;
  readonly highest: number;
};
