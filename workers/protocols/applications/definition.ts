import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { bittorrentDefinition } from './bittorrent/definition.ts';
import { fleetDefinition } from './fleet/definition.ts';
import { multiPrimaryDefinition } from './multi-primary/definition.ts';
import { replicationDefinition } from './replication/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = {
  ...family,
  protocols: [replicationDefinition, multiPrimaryDefinition, bittorrentDefinition, fleetDefinition],
};
