/** Where the time of a system's warm run goes: the same events, with one thing after another switched off. */
import { nativeDigest } from '../../cli/commands/shared/execution.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { readShort } from '../../io/scenarios/short/yaml.ts';
import { registry } from '../../protocols/registry.ts';
import { system } from './peers/simpy.ts';
import { ownCpuTime, race, type Contestant } from './support/measure.ts';
import { table } from './support/table.ts';

const EVENTS = 10_000;
const ROUNDS = 21;

export function benchAblation(): string {
  const { scenario } = readShort(system(4, 1000), registry);
  const variant = (name: string, changes: Partial<Setup>, visit?: (event: TapeEvent) => void): Contestant => {
    const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [], isUnwatched: true, ...changes });
    const run = (): void => {
      for (let count = 0; count < EVENTS; count++) {
        const event = kernel.step()!;
        visit?.(event);
      }
    };
    return { name, units: EVENTS, run };
  };
  const digest = nativeDigest();
  const withoutLoad = registry.map(({ system: _load, ...entry }) => entry);
  const timings = race(
    [
      variant('run --no-digest', { folds: 'metrics' }),
      variant('without the load of each part', { folds: 'metrics', registry: withoutLoad }),
      variant('and without the account and the metrics', { folds: 'invariants' }),
      variant('and without the checks: kernel and handlers alone', { folds: 'none' }),
      variant('run, with the digest', { folds: 'metrics' }, (event) => digest.add(event)),
      variant('with the charts and captions of the page', { folds: 'all', isUnwatched: false }),
    ],
    ROUNDS,
    ownCpuTime,
  );
  return table(
    ['what is computed', 'µs an event', 'times as long'],
    timings.map(({ name, unit }) => [name, unit / 1000, unit / timings[0]!.unit]),
  );
}
