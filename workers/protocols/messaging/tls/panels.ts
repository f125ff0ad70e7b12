import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Message, State } from './state.ts';
import { tlsAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

export const tlsPresenter: Presenter<State, Message> = {
  ...tlsAppearance,
  project: ({ records, refused }) => ({ glyph: 'disc', numbers: { records, refused } }),
  panels({ sessions, records, refused }) {
    if (sessions.length + records + refused === 0) return [];
    return [
      fieldsPanel('sessions', 'tls.panel.sessions', [
        { name: 'tls.field.open', value: String(sessions.filter(({ open }) => open).length) },
        { name: 'tls.field.records', value: String(records) },
        { name: 'tls.field.refused', value: String(refused) },
      ]),
    ];
  },
};
