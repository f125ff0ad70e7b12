import { millisecondsOf } from '../../../core/model/time.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Panel } from '../../../core/model/presentation/panel.ts';
import type { Connection, Packet, State } from './state.ts';
import { quicAppearance } from './appearance.ts';

function panelOf({ id, peer, flight, window, smoothed, streams, queue }: Connection): Panel {
  return {
    kind: 'fields',
    id: `connection-${id}`,
    title: { key: 'quic.panel.connection', args: { peer } },
    fields: [
      { name: 'quic.field.flight', value: String(flight.length) },
      { name: 'quic.field.queue', value: String(queue.length) },
      { name: 'quic.field.window', value: String(window) },
      { name: 'quic.field.roundTrip', value: smoothed === null ? '–' : String(millisecondsOf(smoothed)) },
      { name: 'quic.field.gaps', value: String(streams.filter(({ beyond }) => beyond.length > 0).length) },
    ],
  };
}

export const quicPresenter: Presenter<State, Packet> = {
  ...quicAppearance,
  project: ({ connections }) => ({ glyph: 'disc', numbers: { connections: connections.length } }),
  panels: ({ connections }) => connections.map(panelOf),
};
