/**
 * A thousand members that gossip, behind a switch, with all checks, metrics and keyframes as the page runs them: events
 * a second, and what is kept of them.
 */
import { KeyframeStore } from '../../core/tape/keyframes.ts';
import { Tape } from '../../core/tape/tape.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { registry } from '../../protocols/registry.ts';
import { scenarioOf } from '../../protocols/shared/scenarios/builder.ts';
import { link, nodesOf } from '../../protocols/shared/scenarios/topology.ts';
import { heapUsed } from './support/million.ts';
import { goal, table, type Cell } from './support/table.ts';

const MEMBERS = 1000;
/** In each step one member has news, and another one loses its power. */
const STEPS = 5;
const STEP = 20 * SECOND;
const MEGABYTE = 1024 * 1024;
const KEYFRAMES = 32 * MEGABYTE;
/** All that is kept besides keyframes may grow by so much after the first step. */
const GROWTH_MAX = 30 * MEGABYTE;

export function benchCoordination(): string {
  const members = Array.from({ length: MEMBERS }, (_item, at) => `m${at + 1}`);
  const scenario = scenarioOf({
    id: 'coordination-thousand',
    family: 'coordination',
    text: { en: { title: '', watch: '', try: '' }, zh: { title: '', watch: '', try: '' } },
    topology: {
      nodes: nodesOf(['switch', ...members]),
      links: members.map((member) => link('switch', member, { latency: MILLISECOND })),
    },
    processes: [{ protocol: 'gossip', nodes: members, config: {} }],
    workload: Array.from({ length: STEPS }, (_item, step) => ({
      time: step * STEP + SECOND,
      node: `m${step + 1}`,
      process: 'gossip',
      request: { kind: 'event', name: `news ${step}` },
    })),
    interventions: Array.from({ length: STEPS }, (_item, step) => ({
      id: `power ${step}`,
      at: { time: step * STEP + 2 * SECOND, done: 0, order: 0 },
      do: { kind: 'crash', node: `m${500 + step}` } as const,
    })),
    horizon: STEPS * STEP,
  });
  const before = heapUsed();
  const store = new KeyframeStore(KEYFRAMES);
  const tape = Tape.start({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions }, store);
  let first = 0;
  const rows = Array.from({ length: STEPS }, (_item, step): readonly Cell[] => {
    const [start, events] = [performance.now(), tape.events];
    while (tape.nextTime !== null && tape.nextTime < (step + 1) * STEP) tape.advance();
    if (tape.head.halt) throw new Error(JSON.stringify(tape.head.halt));
    const rate = (tape.events - events) / ((performance.now() - start) / 1000);
    const rest = heapUsed() - before - store.bytes;
    if (step === 0) first = rest;
    return [
      ((step + 1) * STEP) / SECOND,
      tape.events,
      rate,
      rest / MEGABYTE,
      step === 0 ? undefined : goal(`grown by ≤ ${GROWTH_MAX / MEGABYTE} MB`, rest - first <= GROWTH_MAX),
    ];
  });
  return table(['virtual seconds', 'events', 'events/s', 'heap besides keyframes, MB', 'bounded'], rows);
}
