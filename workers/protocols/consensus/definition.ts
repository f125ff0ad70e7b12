import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { kvDefinition } from './kv/definition.ts';
import { raftDefinition } from './raft/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = { ...family, protocols: [raftDefinition, kvDefinition] };
