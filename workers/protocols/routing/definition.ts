import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { dijkstraDefinition } from './dijkstra/definition.ts';
import { distanceVectorDefinition } from './distance-vector/definition.ts';
import { linkStateDefinition } from './link-state/definition.ts';
import { pathVectorDefinition } from './path-vector/definition.ts';
import { probeDefinition } from './probe/definition.ts';
import { family } from './scenarios.ts';

export const definition: FamilyDefinition = {
  ...family,
  protocols: [linkStateDefinition, dijkstraDefinition, distanceVectorDefinition, pathVectorDefinition, probeDefinition],
};
