import { expect, test } from 'vitest';
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { Input, TapeEvent } from '../../../workers/core/model/event.ts';
import { workQueue } from '../../../workers/protocols/brokers/scenarios/rabbitmq/work-queue.ts';
import { chooseWeightiest, isCarried, isRoutine } from './choose.ts';

const timer: Input = { kind: 'timer', timer: 'hello' };
const drop: Input = { kind: 'drop', packet: 'a.1', reason: 'loss', to: 'b' };
const link: Input = { kind: 'link', link: 'l', up: false, cost: 1 };

/** A chunk that begins after event 9, with these inputs. */
function chunkOf(...inputs: readonly Input[]): EventChunk {
  const events = inputs.map((input, index): TapeEvent => ({
    event: 10 + index,
    time: index,
    cause: null,
    node: 'a',
    process: 'p',
    input,
    effects: [],
  }));
  return {
    run: 'r',
    branch: 0,
    opening: { event: 9, time: 0, nodes: [], links: [], flights: [], panels: [] },
    events,
    panels: [],
    watch: null,
    nextTime: null,
  };
}

test('the weightiest event since the last sentence is told', () => {
  expect(chooseWeightiest(chunkOf(timer, link, drop, timer), 10, 13)?.event).toBe(11);
});

test('of equals the latest is told', () => {
  expect(chooseWeightiest(chunkOf(drop, timer, drop), 10, 12)?.event).toBe(12);
});

test('what was told before, and what has not happened yet, are left out', () => {
  expect(chooseWeightiest(chunkOf(link, timer, drop), 11, 11)?.event).toBe(11);
});

test('a piece of tape that has none of the events tells nothing', () => {
  expect(chooseWeightiest(chunkOf(timer), 20, 25)).toBeNull();
});

test('what a program does is told before what the connections below it do', () => {
  const chunk = chunkOf(timer, timer);
  const noting = (at: number, process: string, key: string): TapeEvent => ({
    ...chunk.events[at]!,
    process,
    effects: [{ kind: 'note', key, args: {} }],
  });
  const events = [noting(0, 'rabbitmq', 'broker.publish'), noting(1, 'tcp', 'tcp.open')];
  expect(chooseWeightiest({ ...chunk, events }, 10, 11, isCarried(workQueue))?.event).toBe(10);
  expect(
    chooseWeightiest(
      { ...chunk, events },
      10,
      11,
      isCarried({ processes: workQueue.processes.filter(({ protocol }) => protocol === 'tcp') }),
    )?.event,
  ).toBe(11);
  expect([...events, noting(1, 'tcp', 'tcp.acknowledge-late')].map(isRoutine)).toEqual([false, false, true]);
});
