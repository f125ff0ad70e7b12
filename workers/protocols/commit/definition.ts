import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { commitDefinition } from './commit/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = { ...family, protocols: [commitDefinition] };
