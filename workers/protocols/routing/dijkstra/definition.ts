import { defineEntry } from '../../../core/model/protocol.ts';
import { dijkstraBugs, dijkstraInvariants } from './checks.ts';
import { dijkstraMetrics } from './metrics.ts';
import { dijkstraPresenter } from './panels.ts';
import { dijkstra } from './protocol.ts';
import { dijkstraPlacement } from './placement.ts';
import { dijkstraSettings } from './settings.ts';
import { dijkstraSteps } from './step-table.ts';
import { dijkstraResult } from './result.ts';

export const dijkstraDefinition = defineEntry({
  protocol: dijkstra,
  presenter: dijkstraPresenter,
  settings: dijkstraSettings,
  invariants: dijkstraInvariants,
  metrics: dijkstraMetrics,
  resultMetrics: () => dijkstraMetrics.map(({ name }) => name),
  result: dijkstraResult,
  bugs: dijkstraBugs,
  placements: [dijkstraPlacement],
  steps: dijkstraSteps,
  limit: { nodes: 1_000 },
});
