import { describe, expect, test } from 'vitest';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import type { Pseudocode } from '../../../workers/core/model/presentation/pseudocode.ts';
import { policyIds } from '../../../workers/protocols/balancing/policies/policy.ts';
import { registry } from '../../../workers/protocols/registry.ts';
import { listSlots } from '../../../workers/core/model/presentation/template.ts';
import { loadAppearances } from '../../base/protocols/appearance.ts';
import { drawsFrom, makeTape } from '../../run/testing/tapes.ts';
import { latestPosition, listingsOf } from './position.ts';

const slotsOf = (written: string) => [...new Set(listSlots(written).map(({ slot }) => slot))];

const files = import.meta.glob<Pseudocode>('/workers/protocols/**/pseudocode.ts', {
  eager: true,
  import: 'pseudocode',
});
const declared = new Map(Object.entries(files).map(([path, pseudocode]) => [path.split('/').at(-2)!, pseudocode]));
await loadAppearances([...declared.keys()]);

test('a protocol announces pseudocode exactly if it has some', () => {
  const announced = registry.filter(({ presenter }) => presenter.pseudocode).map(({ protocol }) => protocol.name);
  expect(announced.toSorted()).toEqual([...declared.keys()].toSorted());
});

describe.each([...declared])('the pseudocode of %s', (name, { listings }) => {
  const kinds = registry.find(({ protocol }) => protocol.name === name)!.presenter.notes;
  const lines = listings.flatMap((listing) => listing.lines);

  test('holds no note to two lines that are shown together', () => {
    for (const { when } of listings) {
      const shown = listingsOf({ listings }, when ?? {}).flatMap((listing) => listing.lines);
      const held = shown.flatMap(({ notes = [] }) => notes);
      expect(held).toEqual([...new Set(held)]);
    }
  });

  test('names only forms and slots that the notes of a line have', () => {
    for (const { notes = [], variables = {}, steps } of lines) {
      const used = [...Object.values(variables).flatMap(slotsOf), ...(steps ? [steps] : [])];
      for (const [key = '', form] of notes.map((note) => note.split(':'))) {
        const { slots, forms = {} } = kinds[key]!;
        expect({ key, unknown: used.filter((slot) => !slots.includes(slot)) }).toEqual({ key, unknown: [] });
        expect([undefined, ...Object.keys(forms)]).toContain(form);
      }
    }
  });
});

test.each(policyIds)('the policy %s has one listing', (policy) => {
  expect(listingsOf(declared.get('balance')!, { policy })).toHaveLength(1);
});

describe('the line that ran last', () => {
  type Notes = { readonly [key: string]: NoteArgs };

  const blank = makeTape(2, 1, drawsFrom(1)).events[0]!;

  /** @param notes the notes of each event of a run */
  function codeAt(protocol: string, until: number, notes: readonly Notes[], settings = {}): string | undefined {
    const events = notes.map((ofEvent, event) => ({
      ...blank,
      input: 'action' in ofEvent ? blank.input : ({ kind: 'resume' } as const),
      event,
      effects: Object.entries(ofEvent).map(([key, args]) => ({ kind: 'note' as const, key, args })),
    }));
    const code = latestPosition(events, until, declared.get(protocol)!, settings)?.line.code;
    return (typeof code === 'object' ? code.en : code)?.trim();
  }

  test('is not one from before an action', () => {
    expect(codeAt('raft', 1, [{ 'raft.vote': {} }, { action: {} }])).toBeUndefined();
  });

  test('is that of the heaviest note of an event', () => {
    expect(codeAt('raft', 0, [{ 'raft.vote-received': {}, 'raft.leader': {} }])).toBe('if a majority: become leader');
  });

  test('stays while events outside the algorithm follow, and never lies ahead of the playhead', () => {
    const run: Notes[] = [{ 'raft.start': {} }, { 'raft.vote': {} }, { 'raft.synced': {} }, { 'raft.leader': {} }];
    expect(codeAt('raft', 0, run)).toBeUndefined();
    expect(codeAt('raft', 2, run)).toBe('votedFor = candidate');
  });

  test('depends on the form of the note', () => {
    expect(codeAt('tcp', 0, [{ 'tcp.acknowledged': { form: 'recovery' } }])).toBe('on a new ACK:');
    expect(codeAt('tcp', 0, [{ 'tcp.acknowledged': { form: 'threshold' } }])).toContain('cwnd < ssthresh');
  });

  test('belongs to the policy that picked, even if another has been set since', () => {
    const run = [{ 'balance.pick': { policy: 'wrr' } }];
    expect(codeAt('balance', 0, run, { policy: 'random' })).toBe('until weight[s] ≥ threshold');
  });
});

test('a coordinator whose managers vote by themselves has no line that asks them', () => {
  const asks = (settings: { told?: boolean }) =>
    listingsOf(declared.get('commit')!, settings)[0]!.lines.some(({ notes }) => notes?.includes('commit.begin'));
  expect([{}, { told: false }].map(asks)).toEqual([true, false]);
});
