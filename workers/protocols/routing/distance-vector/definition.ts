import { defineEntry } from '../../../core/model/protocol.ts';
import { exchangeConvergence } from '../convergence-track.ts';
import { convergenceTime } from '../convergence.ts';
import { distanceVectorBytes } from './bytes.ts';
import { distanceCharts } from './charts.ts';
import { distanceVectorBugs, distanceVectorInvariants } from './checks.ts';
import { distanceVectorMemory } from './memory.ts';
import { distanceVectorPresenter } from './panels.ts';
import { distanceVector } from './protocol.ts';
import { distanceVectorPlacement } from './placement.ts';
import { distanceVectorRequests, misfitOfTables } from './given.ts';
import { distanceVectorSettings } from './settings.ts';
import { distanceVectorWarnings } from './warnings.ts';
import { distanceVectorSteps } from './steps.ts';

export const distanceVectorDefinition = defineEntry({
  protocol: distanceVector,
  startsSlowly: true,
  presenter: distanceVectorPresenter,
  settings: { ...distanceVectorSettings, tables: { ...distanceVectorSettings.tables, misfit: misfitOfTables } },
  requests: distanceVectorRequests,
  invariants: distanceVectorInvariants,
  metrics: [convergenceTime('distance-vector')],
  charts: [distanceCharts, exchangeConvergence('distance-vector')],
  bytes: distanceVectorBytes,
  placements: [distanceVectorPlacement],
  keyMetric: 'convergenceTimeMs',
  resultMetrics: () => ['convergenceTimeMs'],
  bugs: distanceVectorBugs,
  warnings: distanceVectorWarnings,
  steps: distanceVectorSteps,
  limit: { nodes: 500, links: 1_000, memory: distanceVectorMemory },
});
