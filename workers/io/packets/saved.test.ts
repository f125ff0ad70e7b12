// "What is exported opens again, and shows the same."
import { expect, test } from 'vitest';
import { captured } from '../captures/testing/files.ts';
import type { CaptureForm } from '../../core/contract/types.ts';
import { openFile } from '../file.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Json } from '../../core/util/json.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { Config } from '../../protocols/messaging/capture/state.ts';
import { builtinScenarios, catalog, registry } from '../../protocols/registry.ts';
import { createSimulator } from '../../service/simulator.ts';

const EVENTS = 400;

function eventsOf(scenario: Scenario, events: number): readonly TapeEvent[] {
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions });
  const found: TapeEvent[] = [];
  for (let event = kernel.step(); event && event.event < events; event = kernel.step()) found.push(event);
  return found;
}

type Said = { readonly from: string; readonly to: string; readonly time: number; readonly message: Json };

const sentIn = (events: readonly TapeEvent[]): readonly Said[] =>
  events.flatMap(({ node, time, input, effects }) =>
    input.kind === 'hop'
      ? []
      : effects.flatMap((effect) =>
          effect.kind === 'send' && effect.flight && node !== null
            ? [{ from: node, to: effect.to, time, message: effect.message }]
            : [],
        ),
  );

function savedAndOpened(
  id: string,
  form: CaptureForm,
  name: string,
): { readonly run: readonly Said[]; readonly opened: readonly Said[] } {
  const scenario = builtinScenarios.find((one) => one.id === id)!;
  const again = openFile(name, captured(scenario, EVENTS, form), registry);
  if (again.kind !== 'capture') throw new Error(again.kind);
  const { packets } = again.scenario.processes[0]!.config as Config;
  return {
    run: sentIn(eventsOf(scenario, EVENTS)),
    opened: packets.flatMap(({ from, to, time, name: message }) => to.map((one) => ({ from, to: one, time, message }))),
  };
}

const textOf = (message: Json): string => JSON.stringify(message);

test('requests as HAR: who asked whom, at which time', () => {
  const { run, opened } = savedAndOpened('balance', 'har', 'x.har');
  const asked = run.filter(({ message }) => textOf(message).includes('"Request"'));
  const first = asked[0]!.time;
  const again = opened.filter(({ message }) => textOf(message).includes('GET'));
  expect(asked.length).toBeGreaterThan(20);
  expect(again.map(({ from, to, time }) => [from, to, time])).toEqual(
    asked.map(({ from, to, time }) => [from, to, time - first]),
  );
});

test('a log with vector clocks: who told whom, in an order that fits', () => {
  const { run, opened } = savedAndOpened('raft-election', 'shiviz', 'x.log');
  const pairs = (said: readonly Said[]): readonly string[] =>
    [...new Set(said.map(({ from, to }) => `${from} ${to}`))].toSorted();
  expect(pairs(opened).length).toBeGreaterThan(4);
  expect(pairs(opened)).toEqual(pairs(run));
});

test('an archive has the body of a POST, with its type and size', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'message-post')!;
  const { log } = JSON.parse(new TextDecoder().decode(captured(scenario, EVENTS, 'har')));
  expect(log.entries[1]).toMatchObject({
    request: {
      method: 'POST',
      bodySize: 21,
      postData: { mimeType: 'application/json', text: '{"sku":"tea","qty":2}' },
    },
    response: { status: 201 },
  });
});

test('the messages of a log with vector clocks are listed, and take filters', async () => {
  const log = 'a {"a":1}\nask\nb {"a":1,"b":1}\nheard\nb {"a":1,"b":2}\nreply\na {"a":2,"b":2}\ndone\n';
  const file = openFile('run.log', new TextEncoder().encode(log), registry);
  if (file.kind !== 'capture') throw new Error(file.kind);
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: file.scenario });
  if (!opened.ok) throw new Error(opened.problem.key);
  await simulator.digest(opened.value.run, 0);
  const list = await simulator.packets(opened.value.run, 0, 'capture.kind == "reply"', 0);
  expect(list).toMatchObject({ value: { all: 2, rows: [{ from: 'b', to: 'a' }] } });
});

test.each(['1.1', '2'])('the requests of HTTP/%s have their phases in an archive and in a capture', (version) => {
  const post = builtinScenarios.find(({ id }) => id === 'message-post')!;
  const scenario = {
    ...post,
    processes: post.processes.map((process) =>
      process.protocol === 'http' ? { ...process, config: { ...process.config, version } } : process,
    ),
  };
  const [archived, seen] = (['har', 'pcapng'] as const).map((form) => {
    const file = openFile(`x.${form}`, captured(scenario, EVENTS, form), registry);
    if (file.kind !== 'capture') throw new Error(file.kind);
    return (file.scenario.processes[0]!.config as Config).requests.map(({ name, status, phases }) => [
      name,
      status,
      ...phases.slice(2).map((phase) => Math.round(phase / MILLISECOND)),
    ]);
  });
  // Only the first request waits for the handshake. Each takes a round trip of 50 ms; the server works 40 ms on the
  // second.
  expect(archived).toEqual([
    ['shop.test', 200, 50, 0, 51, 0],
    ['orders', 201, 0, 0, 90, 0],
  ]);
  // A capture does not tell how fast a link is: it lacks the millisecond in which the page is transmitted.
  expect(seen).toEqual([
    ['shop.test', 200, 50, 0, 50, 0],
    ['orders', 201, 0, 0, 90, 0],
  ]);
});
