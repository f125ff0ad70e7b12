import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { defineEntry } from '../../../core/model/protocol.ts';
import { dnsBytes } from './bytes.ts';
import { dns } from './protocol.ts';
import { dnsSettings } from './settings.ts';
import type { Message, State } from './state.ts';
import { dnsAppearance } from './appearance.ts';

const presenter: Presenter<State, Message> = {
  ...dnsAppearance,
  project: ({ cache }) => ({ glyph: 'disc', numbers: { cached: cache.length } }),
  panels: () => [],
};

export const dnsDefinition = defineEntry({
  protocol: dns,
  presenter,
  settings: dnsSettings,
  bytes: dnsBytes,
  limit: { nodes: 1_000 },
});
