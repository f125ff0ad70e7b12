import { defineEntry } from '../../../core/model/protocol.ts';
import { tlsBytes } from './bytes.ts';
import { tlsPresenter } from './panels.ts';
import { tls } from './protocol.ts';
import { tlsSettings } from './settings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';

export const tlsDefinition = defineEntry({
  protocol: tls,
  presenter: tlsPresenter,
  settings: tlsSettings,
  bytes: tlsBytes,
  lowerLayers: ({ encrypts }, nodes) => [overTcp(nodes, 'tls', ...encrypts)],
  limit: { nodes: 1_000 },
});
