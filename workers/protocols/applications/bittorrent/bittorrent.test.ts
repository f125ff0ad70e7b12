// What BEP 3 says of pieces, hashes and choking. Each rule that can be turned off is missed by a check.
import { describe, expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { run } from '../../../dev/testing/run.ts';
import { damagedPieces, lastCopy, manyPeers } from '../scenarios/file-sharing.ts';
import { hashOf } from './file.ts';
import type { State } from './state.ts';

type Run = ReturnType<typeof run>;

const peers = ['p1', 'p2', 'p3', 'p4'];
const ran = (scenario: Scenario, set: JsonObject = {}): Run =>
  run(applySettings(scenario, { set }, registry), scenario.horizon);
const piecesOf = ({ kernel }: Run): readonly string[] =>
  peers.map((peer) => (kernel.worldView.state(peer, 'bittorrent') as State).pieces);

/** When the last peer has the whole file. */
function finishOf({ events }: Run): number {
  return Math.max(
    ...events
      .filter(({ effects }) => effects.some((effect) => effect.kind === 'note' && effect.args['form'] === 'complete'))
      .map(({ time }) => time),
  );
}

test('peers that give each other what they have finish sooner than with one server', () => {
  const [shared, alone] = [ran(manyPeers), ran(manyPeers, { sharing: false })];
  for (const each of [shared, alone]) expect(piecesOf(each)).toEqual(peers.map(() => '1'.repeat(12)));
  expect(finishOf(shared)).toBeLessThan(finishOf(alone));
});

// Legout and others, Rarest First and Choke Algorithms Are Enough (2006).
test('the rarest piece first: when the only seed leaves, nothing is missing; in order, the end of the file is', () => {
  expect(ran(lastCopy).kernel.world.losses).toEqual([]);
  expect(ran(lastCopy, { selection: 'in-order' }).kernel.world.losses.map(({ args }) => args['piece'])).toContain(11);
});

test.each([
  ['in-order', 620],
  ['rarest-first', 450],
])('a piece that is on its way when its last owner leaves is not lost (%s, at %i ms)', (selection, at) => {
  const interventions = lastCopy.interventions.map((each) => ({ ...each, at: { ...each.at, time: at * MILLISECOND } }));
  const done = ran({ ...lastCopy, interventions }, { selection });
  const missing = Array.from(piecesOf(done)[0]!).flatMap((digit, piece) => (digit === '0' ? [piece] : []));
  expect(done.kernel.world.losses.map(({ args }) => args['piece'])).toEqual(missing);
});

describe('a damaged piece', () => {
  test('has another hash, is thrown away, and comes from somebody else', () => {
    expect(hashOf(3, 16_384, true)).not.toBe(hashOf(3, 16_384, false));
    const done = ran(damagedPieces);
    expect(
      done.events.some(({ effects }) =>
        effects.some((effect) => effect.kind === 'note' && effect.key === 'bittorrent.damaged'),
      ),
    ).toBe(true);
    expect(piecesOf(done)).toEqual(peers.map(() => '1'.repeat(12)));
    expect(done.kernel.world.violations).toEqual([]);
  });

  test('keeps its file from counting as complete', () => {
    const { kernel } = ran(damagedPieces);
    expect(kernel.folds.metricValues(kernel.world)['filesComplete']).toBe(peers.length - 1);
  });

  test('without the rule hash-unchecked it is taken for a good one', () => {
    expect(
      ran({ ...damagedPieces, bugs: ['hash-unchecked'] }).kernel.world.violations.map(({ invariant }) => invariant),
    ).toContain('bittorrent.whole');
  });
});

test.each([
  ['choke-ignored', 'bittorrent.choked'],
  ['have-untold', 'bittorrent.told'],
] as const)('without the rule %s, a hunt finds %s broken', (bug, broken) => {
  const ready = applySettings(manyPeers, { set: { uploadSlots: 1, unchokeInterval: 100 * MILLISECOND } }, registry);
  const found = (bugs: readonly string[], seed: number): string | null => {
    const { outcome } = huntSeed({ scenario: { ...ready, bugs }, registry, faults: survivableFaults }, seed);
    return outcome.result === 'violation' ? outcome.invariant : null;
  };
  const seed = Array.from({ length: 20 }, (_seed, at) => at + 1).find((each) => found([bug], each) === broken);
  expect(seed).toBeDefined();
  expect(found([], seed!)).toBeNull();
});
