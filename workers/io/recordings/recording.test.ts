// Recordings: read, checked, brought up to the present version.
import { describe, expect, test } from 'vitest';
import type { RecordedBranch } from '../../core/contract/types.ts';
import type { Json } from '../../core/util/json.ts';
import { ringEntry, ringScenario } from '../../dev/testing/ring.ts';
import { shown } from '../text/input-error.ts';
import { interventionsIn, readRecording } from './recording.ts';
import { complaint } from '../testing/read.ts';

const registry = [ringEntry];
const scenario = ringScenario(3);
const at = { time: 1_000, done: 0, order: 0 };
const branches: readonly RecordedBranch[] = [
  { parent: 0, edit: { kind: 'add', id: 'i1', at, do: { kind: 'crash', node: 'n0' } } },
  { parent: 1, edit: { kind: 'replace', id: 'i1', do: { kind: 'crash', node: 'n1' } } },
  { parent: 1, edit: { kind: 'remove', id: 'i1' } },
];
const recording = {
  netsplit: 4,
  scenario,
  seed: 3,
  interventions: [],
  branches,
  branch: 2,
  playhead: 4,
  behaviours: { ring: 1 },
  events: 10,
  digest: 'ab'.repeat(32),
};
const crash = (node: string) => ({ kind: 'crash', node });
const followedBy = (followUps: object[]) => ({ parent: 0, edit: { ...branches[0]!.edit, followUps } });
const read = (change: object) =>
  readRecording(JSON.parse(JSON.stringify({ ...recording, ...change })) as Json, registry);

test('come back as they were written', () => {
  expect(read({})).toEqual(recording);
});

test('a branch has what its parents have, edited on the way', () => {
  const of = (branch: number) =>
    interventionsIn(read({}), branch, registry).map(({ id, do: action }) => [
      id,
      action.kind === 'crash' && action.node,
    ]);
  expect([0, 1, 2, 3].map(of)).toEqual([[], [['i1', 'n0']], [['i1', 'n1']], []]);
});

test('a removed action takes its follow-ups along, and no other intervention', () => {
  const interventions = [{ id: 'i1+1', at, do: crash('n2') }];
  const edited = read({ interventions, branches: [followedBy([{ do: crash('n1') }]), branches[2]] });
  expect(interventionsIn(edited, 1, registry)).toHaveLength(3);
  expect(interventionsIn(edited, 2, registry)).toEqual(interventions);
});

test('version 1 had one branch and no playhead', () => {
  const { branches: _branches, branch: _branch, playhead: _playhead, ...rest } = recording;
  const old = { ...rest, netsplit: 1, interventions: [{ id: 'i1', at, do: { kind: 'crash', node: 'n0' } }] };
  expect(readRecording(JSON.parse(JSON.stringify(old)) as Json, registry)).toEqual({
    ...old,
    netsplit: 4,
    branches: [],
    branch: 0,
    playhead: 9,
  });
});

test('version 2 did not say how its maker had it before him', () => {
  expect(read({ netsplit: 2 })).toEqual(recording);
  expect(read({ netsplit: 3 })).toEqual(recording);
});

test('what was looked at, where nodes were put, a sentence and the run beside it come back', () => {
  const beside = { ...recording, seed: 4, branch: 0 };
  const besides = {
    selection: { kind: 'node', id: 'n1' },
    speed: 0.1,
    positions: { n1: [12.5, -3] },
    undone: [3],
    comment: 'Look at n1.',
    beside,
  };
  expect(read(besides)).toEqual({ ...recording, ...besides });
});

describe('what is wrong is said in one sentence', () => {
  test.each([
    [{ netsplit: 9 }, 'netsplit is 9; this program reads recordings of version 4.'],
    [{ netsplit: 'constructor' }, 'netsplit is "constructor"; this program reads recordings of version 4.'],
    [{ comment: 'x'.repeat(281) }, `comment is ${shown('x'.repeat(281))}; a text of 1 to 280 characters is expected.`],
    [{ positions: { n0: [1e9, 0] } }, 'positions.n0[0] is 1000000000; expected <=100000000.'],
    [{ beside: { ...recording, branch: 4 } }, 'beside.branch is 4; the recording has branches 0 to 3.'],
    [{ digest: 'xyz' }, 'digest is "xyz"; 64 hexadecimal digits are expected.'],
    [{ events: -1 }, 'events is -1; a whole number, zero or more, is expected.'],
    [{ evnets: 1 }, '"evnets" is not known here (did you mean "events"?).'],
    [{ scenario: { ...scenario, horizon: 'x' } }, 'scenario.horizon is "x"; expected number.'],
    [{ scenario: { ...scenario, bugs: ['x'] } }, 'scenario.bugs[0] is "x", and the scenario has no such thing.'],
    [
      { interventions: [{ id: 'a', at, do: { kind: 'crash', node: 'q' } }] },
      'interventions[0].do.node is "q", and the scenario has no such thing.',
    ],
    [{ playhead: -2 }, 'playhead is -2; the number of an event is expected, or −1 for before the first.'],
    [{ playhead: 10 }, 'playhead is 10; a recording is run again up to event 9 at most.'],
    [{ events: 1e9 }, 'events is 1000000000; a recording is run again up to event 20000000 at most.'],
    [
      {
        branches: [
          { parent: 0, edit: { kind: 'add', id: 'a', at: { ...at, time: 1e15 }, do: { kind: 'crash', node: 'n0' } } },
        ],
      },
      'branches[0].edit.at.time is 1000000000000000; a branch leaves at most 1000000000000 ns after the start.',
    ],
    [
      { branches: [followedBy([{ do: crash('q') }])] },
      'branches[0].edit.followUps[0].do.node is "q", and the scenario has no such thing.',
    ],
    [
      { interventions: [{ id: 'i1+follow-up-1', at, do: crash('n2') }], branches: [followedBy([{ do: crash('n1') }])] },
      'branches[0].edit.id is "i1+follow-up-1", which is already taken; each needs its own.',
    ],
    [{ branch: 4 }, 'branch is 4; the recording has branches 0 to 3.'],
    [
      { branches: [{ parent: 1, edit: branches[0]?.edit }] },
      'branches[0].parent is 1; a branch leaves one that was made before it: a whole number up to 0 is expected.',
    ],
    [
      { branches: [{ parent: 0, edit: { kind: 'remove', id: 'i1' } }] },
      'branches[0].edit.id is "i1", and the scenario has no such thing.',
    ],
    [
      { branches: [branches[0], { parent: 1, edit: branches[0]?.edit }] },
      'branches[1].edit.id is "i1", which is already taken; each needs its own.',
    ],
    [
      { branches: [{ parent: 0, edit: { kind: 'add', id: 'a', at, do: { kind: 'crash', node: 'q' } } }] },
      'branches[0].edit.do.node is "q", and the scenario has no such thing.',
    ],
    [
      { branches: [{ parent: 0, edit: { kind: 'add', at, do: { kind: 'crash', node: 'n0' } } }] },
      'branches[0].edit.id is missing.',
    ],
  ])('%j', (change, sentence) => {
    expect(complaint(() => read(change))).toBe(sentence);
  });
});
