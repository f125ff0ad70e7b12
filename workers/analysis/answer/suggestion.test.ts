import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND } from '../../core/model/time.ts';
import { needsRevision } from '../../dev/pins/pin.ts';
import { finish } from '../../dev/testing/small.ts';
import { drawn } from '../../io/scenarios/drawn.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { answerSuggestion, planSuggestion } from './suggestion.ts';

const BASE = 'nodes: 5\nrun: raft\nuntil: 2s\ntry: Crash three servers.\n';
const read = (suggestion: string) => expandShort(parse(`${BASE}suggestion: ${suggestion}`), registry);
const judge = (scenario: Scenario) => finish(answerSuggestion({ scenario, registry })).results;
const plan = (scenario: Scenario, now: number) =>
  finish(planSuggestion({ scenario, registry }, scenario.suggestion!, now));

test('a suggestion is written like events, and is judged beside the run without it', () => {
  const { scenario } = read(
    '{ at: 1s, do: { crash: [n1, n2, n3] }, expect: [raftRepliesSent < 0.8 * before, leaderElections > 9] }',
  );
  expect(scenario.interventions).toEqual([]);
  expect(judge(scenario).map(({ met, without }) => [met, without.met])).toEqual([
    [true, false],
    [false, false],
  ]);
});

test('`within` ends the comparison that long after the action', () => {
  const { scenario } = read(
    '{ at: 500ms, within: 1s, do: { crash: n1 }, answer: It goes on., expect: leaderElections > 0 }',
  );
  expect(finish(answerSuggestion({ scenario, registry }))).toMatchObject({ from: 0.5 * SECOND, until: 1.5 * SECOND });
});

test.each(builtinScenarios.filter(({ suggestion }) => suggestion?.within))(
  '$id has the same answer at the end of its run as `within` its time',
  (scenario) => {
    const whole = { ...scenario, suggestion: { ...scenario.suggestion, within: scenario.horizon } };
    const [early, late] = [scenario, whole].map((each) => finish(answerSuggestion({ scenario: each, registry })));
    expect(early!.written).not.toBeNull();
    expect(early!.written).toEqual(late!.written);
  },
);

test('a suggestion needs no new revision', () => {
  expect(needsRevision(read('{ do: { crash: n1 } }').scenario, read('{ do: { crash: n2 } }').scenario)).toBe(false);
});

test('without a time the action is done at the playhead; a changed setting begins the run again', () => {
  expect(plan(read('{ do: { crash: n1 } }').scenario, SECOND).time).toBe(SECOND);
  expect(plan(read('{ set: { raft.preVote: true } }').scenario, SECOND)).toEqual({
    edits: [{ kind: 'draw', do: { kind: 'settings', set: { 'raft.preVote': true } } }],
    time: 0,
  });
});

test.each([
  ['{ do: { crash: n9 } }', 'n9'],
  ['{ expects: [] }', 'expect'],
  ['{ at: soon }', 'suggestion.at'],
  ['Crash n1', 'suggestion'],
])('the scenario runs with the wrong suggestion %s, and a warning names the cause', (suggestion, cause) => {
  const { scenario, warnings } = read(suggestion);
  expect(scenario.suggestion).toBeUndefined();
  expect(warnings).toEqual([{ key: 'warning.suggestion', args: { why: expect.stringContaining(cause) } }]);
});

test.each([
  ['{ without: e7 }', /suggestion\.without.*e7/],
  ['{ bugs: no-such-bug }', /no-such-bug/],
  ['{ expect: reliabilty > before }', /suggestion\.expect\[0\].*reliability/],
  ['{ at: { note: raft.snapshot } }', /never comes/],
])('%s is refused when it is tried', (suggestion, sentence) => {
  expect(() => judge(read(suggestion).scenario)).toThrow(sentence);
});

test('a suggestion goes silently with the node that it names', () => {
  const { scenario } = read('{ do: { crash: n5 } }');
  const fewer = applySettings(scenario, { set: { nodes: 3 } }, registry);
  expect([fewer.suggestion, expandShort(fewer.source!.document, registry).warnings]).toEqual([undefined, []]);
  expect(drawn(scenario, { kind: 'remove-node', node: 'n5' }, registry).suggestion).toBeUndefined();
});

test('a count is followed from the action to the value of the answer, and a metric by its name', () => {
  const { scenario } = read(`{ at: 1s, do: { crash: n1 }, answer: Fewer., figures: [
    { name: sends, sent: raft, label: Sent }, { name: leaderElections, label: Elections } ] }`);
  const { figures, tracks: [sends, elections] = [] } = finish(answerSuggestion({ scenario, registry }));
  expect(sends).toMatchObject({ isSinceAction: true, metric: null });
  expect([sends!.with[0]![1], sends!.with.at(-1)![1]]).toEqual([0, figures[0]!.with]);
  expect(elections).toEqual({ isSinceAction: false, metric: 'leaderElections', without: [], with: [] });
});
