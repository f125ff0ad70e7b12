import { describe, expect, test } from 'vitest';
import { run } from '../../../workers/dev/testing/run.ts';
import { readShort } from '../../../workers/io/scenarios/short/yaml.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import type { FamilyViews } from '../../../workers/core/model/presentation/stage-view.ts';
import { viewOfScenario } from './choose.ts';
import { chooseLifelines, chooseRows, itemsUpTo, splitRow, type Item } from './sequence-rows.ts';
import { storyWindow } from './story-window.ts';

const read = (text: string) => readShort(text, registry).scenario;

describe('the choice of a view', () => {
  test('a file gets its protocol’s default, unless it names a view or has many nodes', () => {
    expect(viewOfScenario(read('run: raft'))).toEqual({ kind: 'logs' });
    expect(viewOfScenario(read('run: raft\nview: sequence'))).toEqual({ kind: 'sequence' });
    expect(viewOfScenario(read('run: raft\nnodes: 13'))).toEqual({ kind: 'network' });
  });

  test('a view changes no event', () => {
    const eventsOf = (text: string) => run(read(text), 1e9).events;
    expect(eventsOf('run: raft\nview: { kind: logs, mark: 2 }')).toEqual(eventsOf('run: raft'));
  });

  test('the families name only scenarios and nodes that exist', () => {
    const families = import.meta.glob<FamilyViews>('/workers/protocols/*/stage-views.ts', {
      eager: true,
      import: 'stageViews',
    });
    for (const [id, { nodes = [] }] of Object.entries(
      Object.assign({}, ...Object.values(families).map(({ named }) => named)) as FamilyViews['named'],
    )) {
      const known = builtinScenarios.find((each) => each.id === id)?.topology.nodes.map((node) => node.id);
      expect([id, known && nodes.filter((node) => !known.includes(node))]).toEqual([id, []]);
    }
  });

  test('two nodes never have the stage to themselves', () => {
    const alone = builtinScenarios.filter(
      (each) => each.topology.nodes.length === 2 && viewOfScenario(each).kind === 'network',
    );
    expect(alone.map(({ id }) => id)).toEqual([]);
  });
});

const message = (label: string, [from, to]: string, sent: number, ended: number): Item => ({
  packet: String(ended),
  label,
  from: from!,
  to: to!,
  sent,
  ended,
  time: ended,
  look: '',
});
const written = (...given: Parameters<typeof chooseRows>): string[] =>
  chooseRows(...given).map(({ items, isAfterGap }) => `${isAfterGap ? '… ' : ''}${items.length} ${items[0]!.label}`);

describe('the rows of a sequence diagram', () => {
  test('messages in flight keep the order of their sending, also one that will be lost first', () => {
    const items = [10, 8, 9].map((number, at) => ({ ...message(`${number}`, 'AB', 0, at + 1), packet: `0.${number}` }));
    expect(itemsUpTo(items, 0).map(({ label }) => label)).toEqual(['8', '9', '10']);
  });

  test('a broadcast takes one row, and its answers another', () => {
    const items = [
      message('Ask', 'AB', 0, 1),
      message('Ask', 'AC', 0, 2),
      message('Yes', 'BA', 1, 3),
      message('Yes', 'CA', 2, 4),
    ];
    expect(written(items, 9)).toEqual(['2 Ask', '2 Yes']);
  });

  test('a message that was overtaken at its receiver stays below the other', () => {
    const items = [message('Old', 'AB', 0, 1), message('New', 'BC', 1, 2), message('Old', 'AC', 0, 3)];
    expect(written(items, 9)).toEqual(['1 Old', '1 New', '1 Old']);
  });

  test('the label of a shared state skips the lifeline of a node in another state', () => {
    const row = ['AA', 'CC', 'DD'].map((node) => ({ ...message('Waiting', node, 0, 0), packet: '' }));
    expect(splitRow(row, ['A', 'B', 'C', 'D'])).toEqual([[row[0]], [row[1], row[2]]]);
  });

  test('heartbeats do not push the message of a key step out', () => {
    const items = [message('Vote', 'BA', 0, 1), ...[2, 4, 6, 8].map((at) => message('Beat', 'AB', at, at + 1))];
    expect(written(items, 2)).toEqual(['… 1 Beat', '1 Beat']);
    expect(written(items, 3, ({ label }) => label === 'Vote')).toEqual(['1 Vote', '… 1 Beat']);
  });
});

test('a time axis begins with the first message until long after the story, and always holds the playhead', () => {
  const story = { from: 10, until: 90 };
  expect([0, 90, 200].map((now) => storyWindow(story, now).from)).toEqual([0, 0, 0]);
  for (const now of [0, 200, 5000]) expect(storyWindow(story, now).until).toBeGreaterThanOrEqual(now);
});

test('the node of the current step always has a lifeline', () => {
  expect(chooseLifelines(['a', 'b'], ['c', 'b'], 5)).toEqual(['a', 'b', 'c']);
  expect(chooseLifelines(['a', 'b', 'c'], ['c'], 2.5)).toEqual(['a', 'c']);
});
