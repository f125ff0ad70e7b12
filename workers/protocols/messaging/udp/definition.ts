import { defineEntry } from '../../../core/model/protocol.ts';
import { discardBytes } from '../../shared/packets/discard.ts';
import { udpPresenter } from './panels.ts';
import { udp } from './protocol.ts';
import { udpSettings } from './settings.ts';
import { udpResult } from './result.ts';

export const udpDefinition = defineEntry({
  protocol: udp,
  presenter: udpPresenter,
  settings: udpSettings,
  result: udpResult,
  bytes: discardBytes,
  limit: { nodes: 1_000 },
});
