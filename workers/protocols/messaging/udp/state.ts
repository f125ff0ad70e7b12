import type { ConfigOf } from '../../../core/model/setting.ts';
import type { udpSettings } from './settings.ts';

export type Config = ConfigOf<typeof udpSettings>;

/** UDP has no sequence numbers; the program adds them to detect losses. */
export type Datagram = { readonly kind: 'Datagram'; readonly number: number; readonly length: number };

export type State = {
  readonly sent: number;
  /** The numbers of datagrams and bytes received, and the highest datagram number. */
  readonly received: number;
  readonly bytes: number;
  readonly highest: number;
};
