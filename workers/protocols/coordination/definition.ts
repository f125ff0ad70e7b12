import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { consulDefinition } from './consul/definition.ts';
import { gossipDefinition } from './gossip/definition.ts';
import { zookeeperDefinition } from './zookeeper/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = {
  ...family,
  protocols: [gossipDefinition, consulDefinition, zookeeperDefinition],
};
