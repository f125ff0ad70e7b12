// The guided search in the classic Raft.
import { describe, expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import { isRepaired } from '../../core/kernel/liveness.ts';
import { survivableFaults } from '../../core/model/fault.ts';
import raft from '../../dev/bench/classic/raft.ts';
import { prepareScenario } from '../../library/scenario.ts';
import { defineProtocol, hunt as huntInProtocol } from '../../library/index.ts';
import type { Runnable } from '../../library/types.ts';
import { counterexample } from './counterexample.ts';
import { drawFaults } from './faults.ts';
import { FaultyRun } from './faulty-run.ts';
import { GuidedSearch } from './guided-search.ts';
import { budgetFactorOf, huntSeed, type Hunt } from './hunt.ts';
import { runOn, type Trial } from './outcome.ts';
import { describeStory } from './story.ts';
import { inOrder } from '../../core/model/intervention.ts';

async function huntFor(bugs: readonly string[], nodes = 3): Promise<Hunt> {
  return {
    ...(await prepareScenario(raft as Runnable<unknown>, { bugs, nodes })),
    faults: survivableFaults,
    effort: 5,
  };
}

function replay({ scenario, registry }: Hunt, { outcome: { seed }, faults }: Trial): Kernel {
  return new Kernel({ scenario, seed, registry, interventions: inOrder(faults.flat()), folds: 'invariants' });
}

describe('a guided search', async () => {
  const correct = await huntFor([]);
  const trials = [...new GuidedSearch(correct, 1, 0).runs(5000)];

  test('builds on earlier runs: some begin with all the faults of another, and add more', () => {
    const starts = trials.map(({ faults }) => faults.map(([first]) => JSON.stringify(first)).join());
    const isExtended = (start: string) => starts.some((other) => other !== start && other.startsWith(start));
    expect(starts.filter((start) => start !== '' && isExtended(start))).not.toEqual([]);
  });

  test('calls no run unknown because it has cut the run short', () => {
    expect(new Set(trials.map(({ outcome }) => outcome.result))).toEqual(new Set(['fine']));
  });

  test('lets some runs go on until all is repaired', () => {
    const repaired = trials.filter((trial) => {
      const kernel = replay(correct, trial);
      while (kernel.world.event < trial.outcome.events && kernel.step());
      return trial.faults.length > 0 && isRepaired(kernel.world) && kernel.undecided.length === 0;
    });
    expect(repaired).not.toEqual([]);
  });

  test('finds failures that happen again when their faults are played from the start', async () => {
    const hunt = await huntFor(['always-truncates']);
    const failures = [1, 2, 3, 4].map((seed) => huntSeed(hunt, seed)).filter(({ aimedBy }) => aimedBy);
    expect(failures).not.toEqual([]);
    for (const trial of failures) {
      const kernel = replay(hunt, trial);
      runOn(kernel, hunt.scenario.horizon, ({ violations }) => violations.length > 0);
      const { invariant, event, time } = kernel.world.violations[0]!;
      expect(trial.outcome).toMatchObject({ result: 'violation', invariant, event, time });
    }
  });
});

describe('a long search', () => {
  test.each([1, 2, 4, 5, 10])('is the lot of about one seed in five, in each of %i shards', (shards) => {
    for (let first = 1; first <= shards; first++) {
      const long = Array.from({ length: 100 }, (_seed, at) => first + at * shards).filter(
        (seed) => budgetFactorOf(seed) > 1,
      );
      expect(Math.abs(long.length - 20)).toBeLessThanOrEqual(3);
    }
  });

  test('finds the loss of a committed entry in Figure 8 of the Raft paper', async () => {
    const { outcome } = huntSeed({ ...(await huntFor(['figure-8'])), effort: 10 }, 34);
    expect(outcome).toMatchObject({ result: 'violation', invariant: 'committed entries agree' });
    expect(outcome.events).toBeGreaterThan(15_000);
  });

  test('finds an acknowledgement that counts two terms late, and its story shows the arrival', async () => {
    const hunt = { ...(await huntFor(['old-ack'], 5)), effort: 10 };
    const story = describeStory(counterexample(hunt, 5, true)!.recording, hunt.registry).map(({ text }) => text);
    const terms = story.flatMap((text) => /\(term (\d+)\) receives Appended \{term: (\d+), ok: true/.exec(text) ?? []);
    expect(Number(terms[1])).toBeGreaterThanOrEqual(Number(terms[2]) + 2);
  }, 600_000);
});

test('a copy of an old message arrives in the one microsecond in which it does harm', async () => {
  const fragile = defineProtocol<{ readonly phase: string }, 'Hello'>({
    name: 'fragile',
    scenario: { nodes: 2 },
    start(self) {
      if (self.id === 'n1') self.send('n2', 'Hello');
      else self.setTimer('open', '700ms');
      return { phase: 'closed' };
    },
    expire(self, _state, timer) {
      if (timer === 'open') self.setTimer('close', '0.001ms');
      return { phase: timer === 'open' ? 'open' : 'closed' };
    },
    receive: (_self, state) => (state.phase === 'open' ? { phase: 'broken' } : state),
    invariants: { whole: ({ n2 }) => n2?.phase !== 'broken' },
  });
  const { story } = await huntInProtocol(fragile, { seeds: 3, faults: ['duplicate', 'stale'], shrink: true });
  expect(story.map(({ text }) => text)).toEqual(
    expect.arrayContaining([
      'delayed by 690 ms: the copy of Hello from n1 to n2',
      'n2 receives Hello from n1; phase open → broken',
    ]),
  );
});

test('late copies all arrive, and leave the past as it was, whatever crashes and cuts lie between', async () => {
  const hunt = await huntFor([]);
  const statesOf = ({ kernel }: FaultyRun) => kernel.world.processes.map(({ state }) => state);
  for (let seed = 1; seed <= 10; seed++) {
    const run = new FaultyRun(hunt, seed);
    run.schedule(drawFaults(run.exposed, seed, ['crash', 'partition', 'cut']));
    while (run.step());
    while (run.kernel.step(run.calm));
    const copied = FaultyRun.withLateCopies(hunt, seed, run.checkpoint(), 'n1', 0.5);
    expect(statesOf(copied)).toEqual(statesOf(run));
    const copies = copied.faults.flat().flatMap((made) => (made.do.kind === 'delay' ? made.do.packet : []));
    const arrived: string[] = [];
    const until = copied.kernel.world.time + 1;
    for (let event = copied.kernel.step(until); event; event = copied.kernel.step(until)) {
      if (event.input.kind === 'receive') arrived.push(event.input.packet);
    }
    expect(copies).not.toEqual([]);
    expect(arrived).toEqual(expect.arrayContaining(copies));
  }
});
