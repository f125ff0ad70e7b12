import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { multiPaxosDefinition } from './multi-paxos/definition.ts';
import { family } from './scenarios.ts';
import { paxosDefinition } from './paxos/definition.ts';
import { viewstampedDefinition } from './viewstamped/definition.ts';

export const definition: FamilyDefinition = {
  ...family,
  protocols: [paxosDefinition, multiPaxosDefinition, viewstampedDefinition],
};
