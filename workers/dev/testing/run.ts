/** Runs a scenario with the built-in protocols, and keeps its events for a test to read. */
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Input, NoteArgs, TapeEvent } from '../../core/model/event.ts';
import type { AddressedIntervention, Intervention } from '../../core/model/intervention.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import { eventsOf } from './small.ts';

export type Run = { readonly kernel: Kernel; readonly events: TapeEvent[] };

/** What is done to a network, each at its time. */
export function at(time: Nanoseconds, action: Intervention, order = 0): AddressedIntervention {
  return { id: `${time} ${order}`, at: { time, done: 0, order }, do: action };
}

/** Runs a scenario to `until`, with its own interventions and more. */
export function run(
  scenario: Scenario,
  until: Nanoseconds,
  interventions: readonly AddressedIntervention[] = [],
  limit?: number,
): Run {
  const kernel = new Kernel({
    scenario,
    seed: scenario.seed,
    registry,
    interventions: [...scenario.interventions, ...interventions],
  });
  return continueRun(kernel, until, limit);
}

export function continueRun(kernel: Kernel, until: Nanoseconds, limit = 2_000_000): Run {
  const events = eventsOf(kernel, until, limit);
  if (kernel.halt) throw new Error(`${kernel.halt.key} ${JSON.stringify(kernel.halt.args)}`);
  return { kernel, events };
}

export type Noted = {
  readonly event: number;
  readonly time: Nanoseconds;
  readonly node: string | null;
  readonly args: NoteArgs;
};

/** All notes of one kind, in order. */
export function notes({ events }: Run, key: string): Noted[] {
  return events.flatMap(({ event, time, node, effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'note' && effect.key === key ? [{ event, time, node, args: effect.args }] : [],
    ),
  );
}

/** Events of one kind of message received. */
export function received(
  { events }: Run,
  kind: string,
): (TapeEvent & { readonly input: Extract<Input, { kind: 'receive' }> })[] {
  return events.flatMap((event) => {
    const { input } = event;
    if (input.kind !== 'receive') return [];
    const message = input.message as { readonly kind: string };
    return message.kind === kind ? [{ ...event, input }] : [];
  });
}

export function metric({ kernel }: Run, name: string): number | null | undefined {
  return kernel.folds.metricValues(kernel.world)[name];
}

export function violations({ kernel }: Run): string[] {
  return kernel.world.violations.map(({ invariant, args }) => `${invariant} ${JSON.stringify(args)}`);
}
