import { defineEntry } from '../../../core/model/protocol.ts';
import { exchangeConvergence } from '../convergence-track.ts';
import { pathVectorBytes } from './bytes.ts';
import { pathVectorBugs, pathVectorInvariants, pathVectorMetrics } from './checks.ts';
import { pathVectorMemory } from './memory.ts';
import { pathVectorPresenter } from './panels.ts';
import { pathVector } from './protocol.ts';
import { pathVectorPlacement } from './placement.ts';
import { pathVectorSettings } from './settings.ts';
import { pathVectorWarnings } from './warnings.ts';

export const pathVectorDefinition = defineEntry({
  protocol: pathVector,
  startsSlowly: true,
  presenter: pathVectorPresenter,
  settings: pathVectorSettings,
  invariants: pathVectorInvariants,
  metrics: pathVectorMetrics,
  charts: [exchangeConvergence('path-vector')],
  bytes: pathVectorBytes,
  placements: [pathVectorPlacement],
  keyMetric: 'convergenceTimeMs',
  resultMetrics: () => ['convergenceTimeMs'],
  bugs: pathVectorBugs,
  warnings: pathVectorWarnings,
  limit: { nodes: 200, links: 400, memory: pathVectorMemory },
});
