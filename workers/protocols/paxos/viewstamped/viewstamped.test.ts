// Viewstamped Replication: what its scenarios promise in their words, and each rule that can be turned off with the run
// that misses it.
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { metric, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { happens } from '../../shared/scenarios/builder.ts';
import { placesFrom } from '../log.ts';
import { amnesia, viewChange, viewChaos } from '../scenarios/viewstamped.ts';
import { ofTheLiving, type Incarnation } from './crash-vectors.ts';
import type { Message, State } from './state.ts';

const toEnd = (scenario: Scenario): Run => run(scenario, scenario.horizon);
const stateOf = (done: Run, node: NodeId): State => done.kernel.worldView.state(node, 'viewstamped') as State;
const commands = (done: Run, node: NodeId): unknown[] =>
  placesFrom(stateOf(done, node).log, 1, stateOf(done, node).op).map(({ data }) => data);
const all = Array.from({ length: 20 }, (_item, at) => `x ← ${at + 1}`);

/** Kinds of the messages that a replica sent between two times. */
function sentBy(done: Run, node: NodeId, from: number, until: number): Message['kind'][] {
  return done.events
    .filter(
      (event) => event.process === 'viewstamped' && event.node === node && event.time >= from && event.time < until,
    )
    .flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.kind === 'send' ? [(effect.message as Message).kind] : [])),
    );
}

test('section 4.1: an operation takes one round trip, and is committed when a majority has it', () => {
  const done = toEnd({ ...amnesia, interventions: [], workload: amnesia.workload.slice(0, 1) });
  expect(sentBy(done, 'S1', 50 * MILLISECOND, 70 * MILLISECOND)).toEqual(['Prepare', 'Prepare']);
  expect(notes(done, 'viewstamped.commit').map(({ args }) => [args['having'], args['op']])).toEqual([[2, 1]]);
});

test('section 4.2: the number of the view names the next primary, and clients go on', () => {
  const done = toEnd(viewChange);
  expect(notes(done, 'viewstamped.leader').map(({ args }) => [args['view'], args['node']])).toEqual([
    [1, 'S1'],
    [2, 'S2'],
  ]);
  expect(metric(done, 'operationsOk')! + metric(done, 'operationsFailed')!).toBe(160);
});

test('section 4.3: who comes back asks, and says nothing else until it has recovered', () => {
  const done = toEnd(amnesia);
  const back = 480 * MILLISECOND;
  const recovered = notes(done, 'viewstamped.recovered');
  expect(recovered.map(({ args }) => [args['node'], args['leader'], args['op']])).toEqual([['S3', 'S1', 9]]);
  const at = done.events.find(({ effects }) =>
    effects.some((effect) => effect.kind === 'note' && effect.key === 'viewstamped.recovered'),
  )!.time;
  expect(sentBy(done, 'S3', back, at)).toEqual(['Recovery', 'Recovery']);
  for (const replica of ['S1', 'S2', 'S3']) expect(commands(done, replica)).toEqual(all);
});

test('section 4.3: without a majority of the others it stays silent', () => {
  const done = toEnd({
    ...amnesia,
    interventions: [...amnesia.interventions, happens('second', 479 * MILLISECOND, { kind: 'crash', node: 'S2' })],
  });
  expect(stateOf(done, 'S3').role).toBe('recovering');
});

test('section 5.2: who was cut off gets what it has missed, also from a later view', () => {
  const links = ['S1-S2', 'S1-S3'];
  const cut = [
    happens('cut', 320 * MILLISECOND, { kind: 'partition', cuts: links.map((link) => ({ link })) }),
    happens('heal', 1500 * MILLISECOND, { kind: 'heal', links }),
  ];
  const late = {
    time: 1000 * MILLISECOND,
    node: 'S2',
    process: 'viewstamped',
    request: { kind: 'propose', data: 'new' },
  };
  const done = toEnd({
    ...amnesia,
    interventions: cut,
    workload: [...amnesia.workload, late].toSorted((a, b) => a.time - b.time),
  });
  expect(notes(done, 'viewstamped.learn').length).toBeGreaterThan(0);
  expect(commands(done, 'S1')).toEqual(commands(done, 'S2'));
  expect(commands(done, 'S1').at(-1)).toBe('new');
  expect(violations(done)).toEqual([]);
});

test('section 8.1: a view that begins late, after a later one has committed, misses nothing', () => {
  const slow = ['S1-S2', 'S1-S3', 'S2-S3'].map((link) =>
    happens(`slow ${link}`, 10 * MILLISECOND, { kind: 'set-link', link, set: { latency: 150 * MILLISECOND } }),
  );
  const lost = happens('lost', 0, { kind: 'cut', link: 'S1-S2' });
  const found = happens('found', 8 * MILLISECOND, { kind: 'restore', link: 'S1-S2' });
  const quick = happens('quick', 470 * MILLISECOND, {
    kind: 'set-link',
    link: 'S1-S2',
    set: { latency: 5 * MILLISECOND },
  });
  const done = toEnd({ ...viewChaos, seed: 2852, interventions: [lost, found, ...slow, quick] });
  expect(
    notes(done, 'viewstamped.leader')
      .map(({ args }) => args['view'])
      .slice(0, 3),
  ).toEqual([1, 4, 3]);
  expect(violations(done)).toEqual([]);
});

test('DISC 2017, section 3: what a replica said before it crashed counts no longer, as soon as one of the others knows of the crash', () => {
  const answer = (from: NodeId, lives: readonly Incarnation[]) => ({ from, message: { lives } });
  const [old, other] = [answer('S1', []), answer('S2', [])];
  expect(ofTheLiving([old, other], [])).toEqual([old, other]);
  const knows = answer('S2', [{ node: 'S1', since: 5 }]);
  expect(ofTheLiving([old, knows], [])).toEqual([knows]);
  const anew = answer('S1', [{ node: 'S1', since: 5 }]);
  expect(ofTheLiving([anew, knows], [])).toEqual([anew, knows]);
});

describe('without the rule', () => {
  test('longest-log-taken: what an old primary ordered alone replaces what was committed', () => {
    // S1 goes on ordering where nobody hears it; S2 has one operation committed in view 2 and fails as S1 is heard
    // again.
    const story: Scenario = {
      ...amnesia,
      workload: [
        ...amnesia.workload,
        { time: 1001 * MILLISECOND, node: 'S2', process: 'viewstamped', request: { kind: 'propose', data: 'new' } },
      ],
      interventions: [
        happens('apart', 320 * MILLISECOND, { kind: 'partition', cuts: [{ link: 'S1-S2' }, { link: 'S1-S3' }] }),
        happens('fails', 1100 * MILLISECOND, { kind: 'crash', node: 'S2' }),
        happens('heal', 1101 * MILLISECOND, { kind: 'heal', links: ['S1-S3'] }),
      ],
    };
    const done = toEnd(story);
    expect(commands(done, 'S1').slice(-1)).toEqual(['new']);
    expect(violations(done)).toEqual([]);
    expect(violations(toEnd({ ...story, bugs: ['longest-log-taken'] })).join()).toContain('viewstamped.committed-kept');
  });
});
