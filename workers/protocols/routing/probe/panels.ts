import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Message, State } from './state.ts';
import { probeAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

export const probePresenter: Presenter<State, Message> = {
  ...probeAppearance,
  project: ({ sent, received, duplicated }) => ({ glyph: 'router', numbers: { sent, received, duplicated } }),
  panels(state) {
    if (state.sent === 0 && state.received === 0) return [];
    return [
      fieldsPanel('probe', 'probe.panel', [
        { name: 'probe.field.sent', value: String(state.sent) },
        { name: 'probe.field.received', value: String(state.received) },
        { name: 'probe.field.missing', value: String(state.expected - 1 - state.received) },
        { name: 'probe.field.duplicated', value: String(state.duplicated) },
      ]),
    ];
  },
};
