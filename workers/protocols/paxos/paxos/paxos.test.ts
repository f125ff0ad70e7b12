// "Paxos Made Simple" (Lamport, 2001), sentence by sentence, and what the scenarios promise in their words.
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { at, metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { paxosBugs } from './bugs.ts';
import { paxosPresenter } from './panels.ts';
import { ballotAbove } from './roles.ts';
import { wants } from '../scenarios/build.ts';
import { count } from '../scenarios/count.ts';
import { forgetful, learner } from '../scenarios/memory.ts';
import { round } from '../scenarios/round.ts';
import { backOff, distinguished, twoProposersNoDecision } from '../scenarios/two-proposers.ts';
import type { Message, ServerState } from './state.ts';

const toEnd = (scenario: Scenario): Run => run(scenario, scenario.horizon);
const stateOf = (done: Run, node: string): ServerState => done.kernel.worldView.state(node, 'paxos') as ServerState;
const chosenBy = (done: Run): (string | null)[] =>
  ['S1', 'S2', 'S3', 'S4', 'S5'].map((node) =>
    stateOf(done, node).chosen ? stateOf(done, node).accepted!.wish.value : null,
  );
const said = (done: Run, key: string): unknown[] =>
  notes(done, key).map(({ node, args }) => [node, args['ballot'], args['value']]);

test('section 2.1: a value that nobody proposed, put into a message on its way, violates validity', () => {
  const sends = toEnd(round).events.flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'send'));
  const { packet, flight } = sends.find(({ message }) => (message as Message).kind === 'Accept')!;
  const forged = at(flight!.arrive - 1, {
    kind: 'change',
    packet,
    message: { kind: 'Accept', ballot: 2, wish: { value: 'milk', client: null } },
  });
  expect(violations(run(round, round.horizon, [forged]))[0]).toMatch(/^paxos.validity .*milk/);
});

describe('section 2.2', () => {
  test('phase 1: a proposer asks a majority; each promises and tells what it has accepted; phase 2: it asks to accept', () => {
    const done = toEnd(round);
    expect(said(done, 'paxos.prepare')).toEqual([['S1', 2, 'tea']]);
    expect(notes(done, 'paxos.promise').map(({ node }) => node)).toEqual(['S4', 'S3', 'S5']);
    expect(said(done, 'paxos.ask')).toEqual([['S1', 2, 'tea']]);
    expect(said(done, 'paxos.chosen')).toEqual([['S1', 2, 'tea']]);
    expect(chosenBy(done)).toEqual(['tea', 'tea', 'tea', 'tea', 'tea']);
  });

  test('"v is the value of the highest-numbered proposal among the responses": what may be chosen is proposed again', () => {
    const done = toEnd(forgetful);
    expect(notes(done, 'paxos.adopt').map(({ node, args }) => [node, args['value'], args['own']])).toEqual([
      ['S2', 'tea', 'coffee'],
    ]);
    expect(stateOf(done, 'S2').accepted!.wish.value).toBe('tea');
  });

  test('an acceptor that loses its disk lets another value be chosen, and the checks and the chart say so', () => {
    const interventions = forgetful.interventions.map((action) =>
      action.id === 'crash' ? happens('crash', action.at.time, { kind: 'crash', node: 'S4', disk: 'lost' }) : action,
    );
    const done = toEnd({ ...forgetful, interventions });
    const { folds, world, worldView } = done.kernel;
    // S2 only learns the second value: it is no acceptor.
    const accepting = world.violations.filter(({ invariant }) => invariant === 'paxos.chosen-stays');
    expect(accepting.map(({ args }) => args['node'])).toEqual(['S4', 'S5']);
    // The disagreement lasts, but only one event has made it.
    const learning = world.violations.filter(({ invariant }) => invariant === 'paxos.agreement');
    expect(learning.map(({ args }) => args['other'])).toEqual(['S2']);
    expect(folds.chartReading(world, worldView).charts).toMatchObject([
      { findings: [{ args: { value: 'tea' } }, { args: { value: 'coffee' } }, { key: 'paxos.chart.overlap' }] },
    ]);
  });
});

describe('section 2.4: "two proposers each keep issuing a sequence of proposals … none of which are ever chosen"', () => {
  test('for ten seconds nothing is chosen, though both go on', () => {
    const done = toEnd(twoProposersNoDecision);
    expect(metric(done, 'firstChosenMs')).toBeNull();
    expect(metric(done, 'ballots')).toBeGreaterThan(100);
  });

  test('the chart says why: each accept reaches the acceptor that both majorities share just after a higher promise', () => {
    const done = run(twoProposersNoDecision, 1255 * MILLISECOND);
    const { folds, world, worldView } = done.kernel;
    expect(folds.chartReading(world, worldView).charts).toMatchObject([
      {
        findings: [
          { key: 'paxos.chart.open' },
          { args: { node: 'S4', ballot: 4, promised: 7, late: 10 } },
          { args: { accepts: 1, majority: 2 } },
          { args: { members: ['S4', 'S5'], others: ['S3', 'S4'], shared: ['S4'] } },
        ],
      },
    ]);
    expect(['S1', 'S2'].map((node) => stateOf(done, node).majority)).toEqual([
      ['S3', 'S4'],
      ['S4', 'S5'],
    ]);
  });

  test.each([1, 2, 3, 4, 5, 6, 7, 8])('a pause at random ends it (seed %i)', (seed) => {
    const done = toEnd({ ...backOff, seed });
    expect(metric(done, 'firstChosenMs')).toBeLessThan(4000);
    expect(violations(done)).toEqual([]);
  });

  test('a distinguished proposer needs one ballot; what others are asked for goes to it', () => {
    const done = toEnd(distinguished);
    expect([metric(done, 'ballots'), notes(done, 'paxos.hand-on').length]).toEqual([1, 1]);
  });
});

test('a distinguished proposer that is not listed among the proposers gets a value chosen', () => {
  const processes = round.processes.map((spec) => ({
    ...spec,
    config: { ...spec.config, proposers: ['S1'], distinguished: 'S2' },
  }));
  const done = toEnd({ ...round, processes });
  expect([metric(done, 'ballots'), notes(done, 'paxos.chosen').map(({ node }) => node)]).toEqual([1, ['S2']]);
});

describe('section 2.5', () => {
  test('"different proposers choose their numbers from disjoint sets", each above all it has met', () => {
    const self = (id: string) => ({
      id,
      peers: ['S1', 'S2', 'S3'],
      config: {
        proposers: ['S1', 'S2'],
        acceptors: [],
        clients: [],
        distinguished: '',
        refusals: true,
        timeout: 0,
        backoff: 0,
        quorum: 0,
        thrifty: false,
        initial: [],
      },
    });
    expect([0, 2, 3, 4, 5, 9].map((seen) => [ballotAbove(self('S1'), seen), ballotAbove(self('S2'), seen)])).toEqual([
      [2, 3],
      [4, 5],
      [4, 5],
      [6, 7],
      [6, 7],
      [10, 11],
    ]);
  });

  test('a proposer that was down does not use a ballot twice', () => {
    // S1 is no acceptor: only its own disk remembers what it has tried.
    const interventions = [
      happens('down', 30 * MILLISECOND, { kind: 'crash', node: 'S1' }),
      happens('up', 200 * MILLISECOND, { kind: 'restart', node: 'S1' }),
    ];
    const workload = [...round.workload, wants(300 * MILLISECOND, 'S1', 'water')];
    expect(said(toEnd({ ...round, interventions, workload }), 'paxos.prepare')).toEqual([
      ['S1', 2, 'tea'],
      ['S1', 4, 'water'],
    ]);
  });
});

test('section 2.3: a learner that missed the news finds out by a proposal', () => {
  const before = run(learner, 650 * MILLISECOND);
  expect(chosenBy(before)).toEqual(['tea', null, 'tea', 'tea', null]);
  expect(chosenBy(toEnd(learner))[1]).toBe('tea');
});

test('section 2.2: a value is chosen when a majority has accepted it, before its proposer learns of it', () => {
  // The accepts reach S4 and S3 at 120 and 130 ms; their answers are back at 170 ms.
  const keys = [125, 135, 175].map((time) => {
    const { kernel } = run(round, time * MILLISECOND);
    const [chart] = kernel.folds.chartReading(kernel.world, kernel.worldView).charts;
    return chart?.kind === 'lines' ? chart.findings?.[0]?.key : null;
  });
  expect(keys).toEqual(['paxos.chart.open', 'paxos.chart.unlearned', 'paxos.chart.chosen']);
});

test('the chart names the ballot that chose the value, not the later one in which a proposer learned of it', () => {
  const { kernel } = run(round, round.horizon, [at(160 * MILLISECOND, { kind: 'crash', node: 'S1' })]);
  const [chart] = kernel.folds.chartReading(kernel.world, kernel.worldView).charts;
  expect(chart?.kind === 'lines' && chart.findings?.[0]).toMatchObject({ args: { value: 'tea', ballot: 2 } });
});

test('the chart names a second chosen value of which nobody has learned', () => {
  const { kernel } = toEnd({ ...count, bugs: ['no-promise'] });
  const [chart] = kernel.folds.chartReading(kernel.world, kernel.worldView).charts;
  expect(chart?.kind === 'lines' && chart.findings?.slice(0, 2)).toMatchObject([
    { key: 'paxos.chart.chosen', args: { value: 'coffee', ballot: 4 } },
    { key: 'paxos.chart.also', args: { value: 'tea', ballot: 3 } },
  ]);
});

test('a value that is forwarded to the crashed proposer counts as a proposal that is never done', () => {
  const { kernel } = run(distinguished, distinguished.horizon, [at(1050 * MILLISECOND, { kind: 'crash', node: 'S1' })]);
  expect(kernel.folds.report(kernel.world, distinguished.horizon)!.headline).toMatchObject({ offered: 2, done: 0 });
});

test('the chart has a line for an acceptor that has promised only its own ballot', () => {
  const { kernel } = run(count, 7 * MILLISECOND);
  const [chart] = kernel.folds.chartReading(kernel.world, kernel.worldView).charts;
  expect(chart?.kind === 'lines' && chart.lines.map(({ name }) => name).sort()).toEqual(['S1', 'S2']);
});

test('a value stays chosen when one of the acceptors that chose it crashes', () => {
  const { kernel } = run(round, 140 * MILLISECOND, [at(135 * MILLISECOND, { kind: 'crash', node: 'S4' })]);
  expect(kernel.folds.chartReading(kernel.world, kernel.worldView).charts).toMatchObject([
    { findings: [{ key: 'paxos.chart.unlearned' }] },
  ]);
});

test('every rule that can be turned off says where it stands', () => {
  for (const { rule } of paxosBugs) expect(rule).toMatch(/^Paxos Made Simple, section 2\.\d/);
});

test('a server that is no acceptor has promised nothing: after a restart it only knows what was chosen', () => {
  const interventions = [
    happens('down', 300 * MILLISECOND, { kind: 'crash', node: 'S2' }),
    happens('up', 400 * MILLISECOND, { kind: 'restart', node: 'S2' }),
  ];
  const done = toEnd({ ...round, interventions });
  expect(notes(done, 'paxos.recover')).toEqual([]);
  expect(notes(done, 'paxos.recover-chosen')).toMatchObject([{ node: 'S2', args: { value: 'tea' } }]);
});

test('a proposer that has promised a higher ballot does not seem to propose in it', () => {
  const done = run(count, 20 * MILLISECOND);
  expect(['S1', 'S2'].map((node) => paxosPresenter.project(stateOf(done, node)))).toMatchObject([
    { says: { key: 'paxos.says.outdone', args: { ballot: 4 } } },
    { badge: { args: { ballot: 4 } }, says: { key: 'paxos.says.accepts' } },
  ]);
});

test('a proposer that tries again shows only the promises of its new ballot', () => {
  const viewAt = (ms: number): unknown =>
    paxosPresenter.project(stateOf(run(twoProposersNoDecision, ms * MILLISECOND), 'S1'));
  expect([1100, 1150, 1240].map(viewAt)).toMatchObject([
    { badge: { args: { ballot: 2 } }, says: { key: 'paxos.says.accepts' } },
    { badge: { args: { ballot: 4 } }, says: { args: { promises: 0 } } },
    { badge: { args: { ballot: 4 } }, says: { key: 'paxos.says.accepts' } },
  ]);
});

test('a reply to a proposer that has restarted is not called late', () => {
  const faults = [
    at(20 * MILLISECOND, { kind: 'crash', node: 'S1' }),
    at(30 * MILLISECOND, { kind: 'restart', node: 'S1' }),
  ];
  const forms = notes(run(round, 200 * MILLISECOND, faults), 'paxos.late').map(({ args }) => args['form']);
  expect(forms).toEqual(['forgotten', 'forgotten', 'forgotten']);
});

test('a proposer’s own acceptance counts towards the majority that chooses a value', () => {
  // Without S3, ballot 4 has only S1 and its proposer S2.
  const { kernel } = run(count, count.horizon, [at(MILLISECOND, { kind: 'crash', node: 'S3' })]);
  const place = kernel.folds.checks.invariants.findIndex(({ name }) => name === 'paxos.chosen-stays');
  expect(kernel.world.folds[place]).toMatchObject({ chosen: { ballot: 4, value: 'coffee' } });
});
