/** Raft's messages beside the least that any simulator does: the bare heap loop. */
import { Kernel } from '../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { campaignAt, raftOn } from '../../protocols/consensus/public.ts';
import { raftScenario } from '../../protocols/consensus/scenarios/build.ts';
import { registry } from '../../protocols/registry.ts';
import { happens } from '../../protocols/shared/scenarios/builder.ts';
import { meshOf, nodesOf, serversOf } from '../../protocols/shared/scenarios/topology.ts';
import { bareLoop } from './support/bare-loop.ts';
import { race } from './support/measure.ts';
import { goal, table } from './support/table.ts';
import type { Cell } from './support/table.ts';

const SIZES = [5, 25, 51];
const MESSAGES = 20_000;
/**
 * As many entries has an event queue of five servers on which each election timeout that is put off leaves one behind.
 * Ours has fewer, and that shall count.
 */
const BARE_DEPTH = 200;
const ROUNDS = 9;
const GROWTH_MAX = 2;
const blank = { title: '', watch: '', try: '' };

/**
 * A steady cluster: heartbeats every 50 ms, and a client that writes 200 entries a second to the leader. Peers have no
 * checks, so it is timed with and without.
 */
function cluster(size: number, checked: boolean): Kernel {
  const servers = serversOf(size);
  const topology = { nodes: nodesOf(servers), links: meshOf(servers, { latency: MILLISECOND, jitter: 0 }) };
  const timing = {
    electionTimeoutMin: 150 * MILLISECOND,
    electionTimeoutMax: 300 * MILLISECOND,
    heartbeatInterval: 50 * MILLISECOND,
  };
  const scenario = raftScenario({
    id: 'raft-bench',
    text: { en: blank, zh: blank },
    topology,
    processes: [raftOn(servers, timing)],
    workload: [campaignAt(0, 'S1')],
    horizon: 1000 * SECOND,
  });
  const writes = Array.from({ length: 100_000 }, (_item, index): AddressedIntervention =>
    happens(`write-${index}`, 100 * MILLISECOND + index * 5 * MILLISECOND, {
      kind: 'request',
      node: 'S1',
      process: 'raft',
      request: { kind: 'propose', data: 'x ← 1' },
    }),
  );
  return new Kernel({ scenario, seed: 1, registry, interventions: writes, folds: checked ? 'all' : 'none' });
}

/** Runs until so many messages have been delivered. */
function deliver(kernel: Kernel, messages: number): void {
  for (let delivered = 0; delivered < messages;) {
    const event = kernel.step();
    if (!event) throw new Error('The cluster stopped');
    if (event.input.kind === 'receive') delivered++;
  }
}

/** The table of rates, a row a size of the cluster. */
export function benchRaft(): string {
  const costs: number[] = [];
  const rows = SIZES.map((size): Cell[] => {
    const kernel = cluster(size, false);
    const checked = cluster(size, true);
    deliver(kernel, MESSAGES);
    const depth = kernel.world.eventQueue.size;
    const bare = bareLoop(BARE_DEPTH);
    const [bareTiming, timing, checkedTiming] = race(
      [
        { name: 'bare', units: MESSAGES, run: () => bare(MESSAGES) },
        { name: 'raft', units: MESSAGES, run: () => deliver(kernel, MESSAGES) },
        { name: 'raft with checks', units: MESSAGES, run: () => deliver(checked, MESSAGES) },
      ],
      ROUNDS,
    );
    const ratio = 1 / timing!.ratio;
    costs.push(timing!.unit);
    const growth = timing!.unit / costs[0]!;
    const goals =
      size === 51
        ? goal(`cost a message ≤ ${GROWTH_MAX}× that with 5 (${growth.toFixed(2)})`, growth <= GROWTH_MAX)
        : undefined;
    return [
      `${size} servers`,
      depth,
      1e9 / bareTiming!.unit,
      1e9 / timing!.unit,
      ratio,
      1e9 / checkedTiming!.unit,
      goals,
    ];
  });
  return table(
    [
      'cluster',
      'depth of the event queue',
      'bare heap loop, events/s',
      'Raft, messages/s',
      'ratio',
      'with checks, messages/s',
      'goal',
    ],
    rows,
  );
}
