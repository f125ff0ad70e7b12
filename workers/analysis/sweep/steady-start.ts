/** Starts a run of a search for capacity at a steady load, warm or cold. */
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { PilotRun, Start } from '../../core/model/trials.ts';
import { kernelOf, type Runnable } from '../runs/run.ts';
import { withActions } from '../runs/with-actions.ts';

/** Enough to measure the load that reaches each cache. */
const PILOT_EVENTS = 5000;

/** `isWarmed`: a cold start would differ. */
export function startSteadily(subject: Runnable, options: Partial<Setup>, start: Start) {
  const { scenario, registry } = subject;
  const listActions = (pilot: PilotRun | null, how = start) =>
    protocolsOf(scenario, registry).flatMap(({ trials }) => trials?.warmStart?.(scenario, pilot, how) ?? []);
  const begin = (pilot: PilotRun | null) =>
    kernelOf(subject, withActions(scenario.interventions, 0, listActions(pilot)), options);
  const kernel = begin(null);
  if (listActions(null).length === listActions(null, 'cold').length) return { kernel, isWarmed: false };
  const { world, folds, worldView } = kernel;
  while (world.event < PILOT_EVENTS && kernel.step(Infinity));
  const parts = folds.system(world, 'whole', folds.report(world)!)?.parts ?? [];
  return { kernel: begin({ parts, length: world.time, worldView }), isWarmed: true };
}
