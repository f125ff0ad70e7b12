import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { balanceDefinition } from './balance/definition.ts';
import { family } from './scenarios.ts';

export const balancing: FamilyDefinition = { ...family, protocols: [balanceDefinition] };
