import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Datagram, State } from './state.ts';
import { udpAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

export const udpPresenter: Presenter<State, Datagram> = {
  ...udpAppearance,
  project: ({ sent, received }) => ({ glyph: 'disc', numbers: { sent, received } }),
  panels({ sent, received, bytes, highest }) {
    if (sent + received === 0) return [];
    return [
      fieldsPanel('datagrams', 'udp.panel.datagrams', [
        { name: 'udp.field.sent', value: String(sent) },
        { name: 'udp.field.received', value: String(received) },
        { name: 'udp.field.bytes', value: String(bytes) },
        { name: 'udp.field.missing', value: String(Math.max(0, highest - received)) },
      ]),
    ];
  },
};
