import { defineEntry } from '../../../core/model/protocol.ts';
import { quicBytes } from './bytes.ts';
import { quicBugs, inOrder } from './checks.ts';
import { quicPresenter } from './panels.ts';
import { quic } from './protocol.ts';
import { quicSettings } from './settings.ts';

export const quicDefinition = defineEntry({
  protocol: quic,
  presenter: quicPresenter,
  settings: quicSettings,
  invariants: [inOrder],
  bugs: quicBugs,
  bytes: quicBytes,
  limit: { nodes: 1_000 },
});
