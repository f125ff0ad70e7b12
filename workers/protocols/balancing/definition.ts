import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { balanceDefinition } from './balance/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = { ...family, protocols: [balanceDefinition] };
