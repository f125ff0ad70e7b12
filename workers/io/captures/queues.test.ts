// What a broker holds can be seen from outside: what was published to it, handed over and acknowledged.
import { expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { ProcessView } from '../../core/model/presentation/process-view.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { readCapture } from './read.ts';
import { captured } from './testing/files.ts';

const EVENTS = 600;

/** The queue of the broker as it is drawn, at each of these times. */
function seen(
  scenario: Scenario,
  process: string,
  node: string,
  times: readonly Nanoseconds[],
): readonly (string | undefined)[] {
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions });
  kernel.detail = { views: true, states: false };
  let view: ProcessView | undefined;
  return times.map((time) => {
    for (let event = kernel.step(time); event; event = kernel.step(time)) {
      if (event.node === node && event.process === process) view = event.view;
    }
    return view?.queues
      ?.map(({ name, cells }) => `${name}: ${cells.map(({ text, state }) => `${text} ${state}`).join(', ')}`)
      .join('; ');
  });
}

test('a captured broker has the queue that it had', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'broker-work-queue')!;
  const capture = readCapture('x.pcapng', captured(scenario, EVENTS))!;
  const times = [0.3, 0.6, 0.9].map((time) => time * SECOND);
  const [broker] = capture.topology.nodes.filter(({ label }) => label === 'broker').map(({ id }) => id);
  expect(seen(scenario, 'rabbitmq', 'broker', times).at(-1)).toMatch(/^work: .*held/);
  expect(seen(capture, 'capture', broker ?? '10-0-0-2', times)).toEqual(seen(scenario, 'rabbitmq', 'broker', times));
});
