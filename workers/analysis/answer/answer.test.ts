import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatFigure } from '../../core/model/presentation/answer.ts';
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';
import { finish } from '../../dev/testing/small.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { happens } from '../../protocols/shared/scenarios/builder.ts';
import { BEGINNING, kernelOf } from '../runs/run.ts';
import { answerChange, type Answered } from './answer.ts';
import { answerSuggestion } from './suggestion.ts';
import { runBoth } from './two-runs.ts';
import { judgeWritten } from './written.ts';

const SHOP = `
parts:
  users: { is: clients, rate: 50/s, calls: api, timeout: 1s }
  api: { is: service, workers: 4, work: 10ms, calls: db }
  db: { is: database, work: 5ms }
  spare: { is: service }
until: 4s
`;
const RAFT = 'nodes: 5\nrun: raft\nuntil: 3s\n';

function answerFile(file: string, suggestion: string) {
  const { scenario, warnings } = expandShort(parse(`${file}suggestion: ${suggestion}`), registry);
  expect(warnings.filter(({ key }) => key === 'warning.suggestion')).toEqual([]);
  return finish(answerSuggestion({ scenario, registry }));
}

function answerBuiltin(id: string, suggestion: Suggestion) {
  const scenario = { ...builtinScenarios.find((each) => each.id === id)!, suggestion };
  return finish(answerSuggestion({ scenario, registry }));
}

const start = (text: string) => kernelOf({ scenario: expandShort(parse(text), registry).scenario, registry }, []);

const cuts = (...links: string[]): Suggestion => ({ do: links.map((link) => ({ kind: 'cut', link })) });

test('a comparison that is stopped halfway answers for the time until then, and says so', () => {
  const crashed = kernelOf({
    scenario: expandShort(parse(`${SHOP}events: [{ at: 0.5s, crash: db }]`), registry).scenario,
    registry,
  });
  let done = 0;
  const waiting = { hear: (fraction: number) => void (done = fraction), isStopped: () => done >= 0.5 };
  const answered = finish(answerChange([start(SHOP), crashed], BEGINNING, {}, waiting));
  expect(answered.until / 1e9).toBeCloseTo(2, 0);
  expect(answered.stoppedAt).toBe(answered.until);
  expect(answered.measured.find(({ name }) => name === 'failed')!.with).toBeGreaterThan(50);
});

const keysOf = ({ sentences }: Answered) => sentences.map(({ key }) => key.replace('answer.', ''));

/** A column of the table, by the names of its rows. */
const columnOf = ({ figures }: Answered, run: 'without' | 'with') =>
  Object.fromEntries(figures.map((figure) => [figure.name, Number(figure[run])]));

function countAll(answered: Answered, run: 'without' | 'with'): number {
  const column = columnOf(answered, run);
  return ['doneInTime', 'late', 'failed', 'overdue', 'pending'].reduce((sum, name) => sum + (column[name] ?? 0), 0);
}

describe('any action has an answer', () => {
  test('the crash of a part that nobody calls affects no request, and has the table too', () => {
    const answered = answerFile(SHOP, '{ at: 1s, do: { crash: spare } }');
    expect(keysOf(answered).at(-1)).toBe('work.unaffected');
    expect(columnOf(answered, 'with')['doneInTime']).toBeGreaterThan(100);
    expect(columnOf(answered, 'with')).toEqual(columnOf(answered, 'without'));
  });

  test.each([
    ['print', ['print', 'mail', 'stock']],
    ['orders', ['mail, print, stock']],
  ])('the crash of %s names every harmed group, and adds up three that fare alike', (node, groups) => {
    const scenario = builtinScenarios.find(({ id }) => id === 'message-slow-subscriber')!;
    const suggestion = { at: 5e8, do: [{ kind: 'crash', node }] } as const;
    const alone = { ...scenario, suggestion, opening: { time: 0, speed: 1 } };
    const { sentences } = finish(answerSuggestion({ scenario: alone, registry }));
    expect(
      sentences.flatMap(({ words }) => /deliveries to (.+?) are/.exec(words?.['counts']?.en ?? '')?.[1] ?? []),
    ).toEqual(groups);
  });

  test('a counter that falls because nothing is handled does not stand before the counts', () => {
    const scenario = {
      ...builtinScenarios.find(({ id }) => id === 'broker-partitions')!,
      interventions: [happens('first', 1e9, { kind: 'crash', node: 'c1' })],
      suggestion: { at: 2e9, do: [{ kind: 'crash', node: 'c2' }] } as const,
    };
    const answered = finish(answerSuggestion({ scenario, registry }));
    expect(columnOf(answered, 'without')['messagesHandledAgain']).toBeGreaterThan(0);
    expect(answered.sentences.filter(({ counter }) => counter)).toEqual([]);
  });

  test('a lost zone with many conditions is told by its counts, and leaves them to its parts', () => {
    const text = `parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 1s }
  api: { is: service, count: 2, region: [a, b], calls: auth }
  auth: { is: service, count: 2, region: [a, b], calls: stock }
  stock: { is: service, count: 2, region: [a, b], calls: db }
  db: { is: database, count: 2, region: [a, b], failover: 1s }
until: 4s
`;
    const { sentences } = answerFile(text, '{ at: 1s, do: { crash: a } }');
    expect(new Set(sentences.map(({ about }) => about))).toEqual(new Set(['work']));
  });

  test('a dead database is a condition, and fails the requests that the run without it serves', () => {
    const answered = answerFile(SHOP, '{ at: 1s, do: { crash: db } }');
    expect(keysOf(answered)).toEqual(['condition', 'counts.new', 'outage.lasts']);
    expect(answered.worse).toEqual({ outcome: 'failed', unit: 'requests' });
    expect(columnOf(answered, 'with')['failed']! / countAll(answered, 'without')).toBeGreaterThan(0.9);
  });

  test('a condition that both runs have is not stated', () => {
    const answered = answerFile(`${SHOP}events: [{ at: 1s, crash: db }]\n`, '{ at: 2s, do: { crash: spare } }');
    const conditions = answered.sentences.flatMap(({ words }) => words?.['condition']?.en.split(':')[0] ?? []);
    expect([conditions, keysOf(answered).at(-1)]).toEqual([['spare'], 'counts.same']);
  });

  test('requests that hang within a long deadline are not called unaffected', () => {
    const slow = SHOP.replace('timeout: 1s', 'timeout: 30s').replace('50/s', '10/s');
    const answered = answerFile(`${slow}overdueAfter: 20s\n`, '{ at: 1s, do: { pause: api } }');
    expect(keysOf(answered)).toContain('counts.new');
    expect(columnOf(answered, 'with')['pending']).toBeGreaterThan(20);
  });

  test('writes that are made twice have a row, counted from the action on', () => {
    const file = `until: 4s
parts:
  users: { is: clients, rate: 10/s, writes: 100%, calls: db, timeout: 100ms, retries: 1 }
  db: { is: database, connections: 50, work: 150ms, distribution: constant }
`;
    const answered = answerFile(file, '{ at: 2s, do: { configure: db, set: { work: 1ms } } }');
    const without = columnOf(answered, 'without');
    expect(Math.abs(without['writesRepeated']! - without['failed']!)).toBeLessThan(5);
    expect(columnOf(answered, 'with')['writesRepeated']).toBeLessThan(5);
  });

  test('a setting that returns to its first value ends the scenario’s own fault early', () => {
    const file = `${SHOP}events: [{ at: 1s, configure: db, set: { errors: 100% }, for: 2s }]\n`;
    const answered = answerFile(file, '{ at: 2s, do: { configure: db, set: { errors: 0% } } }');
    expect(columnOf(answered, 'with')['failed']).toBeLessThan(columnOf(answered, 'without')['failed']! / 10);
  });

  test('a balancer in panic mode says so, and not that all servers are in rotation', () => {
    expect(answerBuiltin('message-refused', { at: 2e9, ...cuts('LB-S1') }).sentences[0]!.key).toBe(
      'answer.balancer.panic',
    );
  });

  test('an algorithm that falls silent says so, although its nodes show the same', () => {
    const { sentences } = answerBuiltin('algorithm-chord', { at: 5e6, do: [{ kind: 'crash', node: 'N42' }] });
    expect(sentences.at(-1)).toEqual({ key: 'answer.ends-early', args: { now: 0, before: 10 }, about: 'result' });
  });

  test('a slower service is told by its delay, and an overloaded one by its failures', () => {
    const keysAt = (work: string) => keysOf(answerFile(SHOP, `{ set: { api.work: ${work} } }`));
    expect([keysAt('30ms'), keysAt('400ms')]).toEqual([['work.delay'], ['condition', 'counts.other', 'outage.lasts']]);
  });

  test('a cut is told by the new route, and a split by the missing path', () => {
    const ends = { from: 'STTL', to: 'NYCM' };
    expect(answerBuiltin('routing-abilene', cuts('DNVR-KSCY')).sentences[0]).toEqual({
      key: 'answer.route.via',
      about: 'result',
      args: { ...ends, via: 'HSTN' },
    });
    expect(answerBuiltin('routing-abilene', cuts('ATLA-HSTN', 'IPLS-KSCY')).sentences[0]).toEqual({
      key: 'answer.route.none',
      about: 'result',
      args: ends,
    });
  });

  test('a leader that is cut off is one of two, and a crashed one is replaced', () => {
    const leader = answerFile(RAFT, '{ figures: { name: outcome, label: Leader }, answer: x }').figures[0]!.with;
    const told = (action: string) => answerFile(RAFT, `{ at: 1s, do: ${action} }`).sentences[0];
    expect(told(`{ partition: [${leader}] }`)).toMatchObject({ key: 'answer.majority.two', args: { before: leader } });
    expect(told(`{ crash: ${leader} }`)).toMatchObject({ key: 'answer.majority.new', args: { before: leader } });
    expect(told('{ crash: [n1, n2, n3] }')).toMatchObject({ key: 'answer.majority.none' });
  });

  test('a finite job that only takes longer is answered with the time of its last message', () => {
    const pause: Suggestion = { at: 1e6, do: [{ kind: 'pause', node: 'n3', for: 3e9 }] };
    expect(answerBuiltin('algorithm-ring-election', pause).sentences).toMatchObject([
      { key: 'answer.leader.one' },
      { key: 'answer.unchanged' },
      { key: 'answer.lastArrivalMs' },
    ]);
  });

  test('both columns add up to the same requests, although a frozen database leaves more of them pending', () => {
    const answered = answerFile(SHOP, '{ at: 1s, do: { pause: db } }');
    expect(countAll(answered, 'with')).toBe(countAll(answered, 'without'));
  });

  test('no count is negative where more work is offered, and some of it fails', () => {
    const system = `
parts:
  users: { is: clients, rate: 40/s, calls: api }
  api: { is: service, workers: 200, errors: 0.3%, work: 200ms }
seed: 4
until: 8s
`;
    const { figures } = answerFile(system, '{ at: 3s, do: { configure: users, set: { rate: 160/s } } }');
    expect(figures.find(({ name }) => name === 'pending')!.without).toBeGreaterThanOrEqual(0);
  });

  test('a broker’s first consumer ends the loss of messages, not the messages', () => {
    const file = 'until: 4s\nparts:\n  users: { is: clients, rate: 10/s, publishes: bus }\n  bus: rabbitmq\n';
    const kernels = [start(file), start(`${file}  mail: { is: service, consumes: bus }`)] as const;
    const answered = finish(answerChange(kernels, BEGINNING));
    expect([columnOf(answered, 'with')['failed'], answered.worse]).toEqual([0, undefined]);
  });

  test.each(['users', 'api', 'buy', 'audit', 'mail'])('renaming %s changes no count', (name) => {
    const file = `until: 3s
parts:
  users: { is: clients, rate: 40/s, calls: [api/buy, api/look] }
  robots: { is: clients, rate: 20/s, calls: api/look }
  api:
    is: service
    endpoints:
      buy: [{ call: audit, async: true }, { publish: bus }]
      look: [{ work: 1ms }]
  audit: service
  bus: rabbitmq
  mail: { is: service, consumes: bus }`;
    const answered = finish(answerChange([start(file), start(file.replaceAll(name, 'other'))], BEGINNING));
    expect(keysOf(answered)).toEqual([expect.stringMatching(/^work\.(unaffected|delay)$/)]);
  });

  test('a router that is cut off is found in a large network', () => {
    const ring = 'nodes: 40\nlinks: { shape: ring }\nrun: link-state\nuntil: 20s\n';
    expect(answerFile(ring, '{ at: 15s, do: { partition: [n6] } }').sentences[0]!.key).toBe('answer.route.none');
  });

  test('a dead consumer is the answer, although every request succeeds', () => {
    const queue = `
parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service, publishes: orders }
  orders: { is: rabbitmq }
  billing: { is: service, consumes: orders }
until: 8s
`;
    const answered = answerFile(queue, '{ at: 2s, do: { crash: billing } }');
    expect(answered.sentences.flatMap(({ words }) => words?.['counts']?.en ?? [])).toEqual([
      expect.stringContaining('messages to billing'),
    ]);
    expect([columnOf(answered, 'with')['messages.doneInTime'], answered.until]).toEqual([0, 8e9]);
  });

  test('an edit is compared through a fault that the user has made after the end of the scenario', () => {
    const run = { scenario: expandShort(parse(SHOP), registry).scenario, registry };
    const late = [{ id: 'late', at: { ...BEGINNING, time: 6e9 }, do: { kind: 'crash', node: 'db' } } as const];
    const runs = runBoth([kernelOf(run, late), kernelOf(run, late)], BEGINNING, { facts: [], figures: [] }, Infinity);
    expect(finish(runs).until).toBe(8e9);
  });

  test('a system that stays overloaded after its failures have stopped is not said to recover', () => {
    const pair = `
parts:
  users: { is: clients, rate: 18/s, calls: lb }
  lb: { is: balancer, calls: api }
  api: { is: service, count: 2, workers: 2, work: 120ms }
until: 25s
`;
    const { sentences } = answerFile(pair, '{ at: 5s, do: { crash: api-1 } }');
    expect(sentences.at(-1)!.key).toMatch(/answer\.(tail|outage\.lasts)/);
    expect(sentences.at(-1)!.args['now']).not.toBe(0);
  });

  test('a cut that loses the slow messages is told as a loss, and not as a shorter delay', () => {
    const keys = answerBuiltin('message-causal-order', { ...cuts('Ann-Cid'), at: 1e8 }).sentences.map(({ key }) => key);
    expect(keys[0]).toBe('answer.counts.new');
    expect(keys).not.toContain('answer.work.delay');
  });

  test('a repair is told by the failures that it prevents, and not by a delay', () => {
    const { sentences } = answerFile(`${SHOP}events: [{ at: 1s, crash: api }]\n`, '{ without: e1 }');
    expect(sentences).toMatchObject([{ key: 'answer.counts.other' }]);
  });

  test('a comparison outlasts the failover of a broker, after which no message is lost', () => {
    const answered = answerBuiltin('broker-partitions', { at: 1e9, do: [{ kind: 'crash', node: 'b1' }] });
    expect(Object.keys(columnOf(answered, 'with'))).toEqual([
      'doneInTime',
      'late',
      'pending',
      'delayMeanMs',
      'outageMs',
    ]);
  });

  test('a check that fails comes before all else', () => {
    const { sentences } = answerBuiltin('algorithm-flooding', { bugs: ['forgets'] });
    expect(sentences[0]).toEqual({
      key: 'answer.check.fails',
      args: { violation: 'each node forwards once' },
      about: 'check',
    });
  });
});

describe('the answer begins with what the protocol did', () => {
  const crash = (at: number, ...nodes: string[]): Suggestion => ({
    at,
    do: nodes.map((node) => ({ kind: 'crash', node })),
  });

  test.each<[string, Suggestion, string, object]>([
    ['routing-textbook', cuts('x-y'), 'distance.path', { to: 'z', now: 7, before: 4 }],
    ['raft-election', crash(1e9, 'S2'), 'majority.leads', { node: 'S4', count: 4, all: 5 }],
    ['balance-turns', crash(1e9, 'S3'), 'balancer.servers', { count: 2, all: 3 }],
    ['paxos-round', crash(0, 'S3'), 'outcome.same', {}],
    ['coordination-leader', crash(0, 'B', 'C'), 'leader.none', {}],
  ])('%s after %j: %s', (id, action, key, args) => {
    expect(answerBuiltin(id, action).sentences[0]).toMatchObject({ key: `answer.${key}`, args });
  });
});

describe('a written answer', () => {
  const slower = (rest: string) => answerFile(SHOP, `{ set: { api.work: 30ms }, ${rest} }`);

  test('is filled in from both runs', () => {
    const { written, figures } = slower(
      'answer: "{before.delayP50Ms} {delayP50Ms} {increase.delayP50Ms}", figures: { name: delayP50Ms, label: Delay }',
    );
    const [before, after] = [Number(figures[0]!.without), Number(figures[0]!.with)];
    expect(Object.values(written!.slots)).toEqual([before, after, after - before].map((ms) => formatFigure('Ms', ms)));
  });

  test('gives way to the general one where an expectation is missed', () => {
    const { written, sentences } = slower('answer: Faster., expect: delayP50Ms < before');
    expect([written, sentences.map(({ key }) => key)]).toEqual([null, ['answer.work.delay']]);
  });

  test('needs all of its expectations to hold', () => {
    expect(slower('answer: x, expect: [delayP50Ms > before, failed > 0]').written).toBeNull();
  });

  test('is not shown for runs that were cut short', () => {
    const run = { scenario: expandShort(parse(SHOP), registry).scenario, registry };
    const writtenAfter = (events: number) => {
      const runs = runBoth([kernelOf(run, []), kernelOf(run, [])], BEGINNING, { facts: [], figures: [] }, events);
      return judgeWritten({ answer: 'x' }, finish(runs)).written;
    };
    expect([writtenAfter(100), writtenAfter(Infinity)]).toEqual([null, { text: 'x', slots: {} }]);
  });

  test('may have spaces around the signs of its expectations', () => {
    expect(slower('answer: x, expect: " delayP50Ms  >  1.1 * before "').written).not.toBeNull();
  });

  test('is not shown where a figure has moved the other way', () => {
    expect(slower('answer: "{decrease.delayP50Ms} sooner"').written).toBeNull();
  });

  test('counts notes and messages from the action on', () => {
    const figures = '[{ name: leaders, count: raft.leader, label: x }, { name: asked, sent: RequestVote, label: x }]';
    const answered = answerFile(RAFT, `{ at: 2s, do: { crash: [n1, n2, n3] }, answer: x, figures: ${figures} }`);
    expect(answered.figures.map(({ without }) => without)).toEqual([0, 0]);
    expect(answered.figures.map((figure) => Number(figure.with) > 0)).toEqual([false, true]);
  });

  test.each([
    ['answer: "{delay}"', /delay/],
    ['expect: outageMs < banana', /banana/],
    ['figures: { name: x, count: no.such.note }', /no\.such\.note/],
    ['figures: { name: x, sent: a, role: b }', /only one of|no such thing/],
  ])('with %s is refused', (rest, sentence) => {
    expect(() => slower(rest)).toThrow(sentence);
  });
});

test.each([
  ['chosenMs', 200.04, '200 ms'],
  ['chosenMs', 999.7, '1 s'],
  ['messages', 1537, '1,537'],
  ['reliability', 0.99999, '99.9%'],
  ['sentBytes', 15_360, '15.4 kB'],
])('%s of %d reads %s', (name, value, text) => {
  expect(formatFigure(name, value)).toBe(text);
});

test('a frozen router is answered after its dead interval, which lies beyond the end of the scenario', () => {
  const { sentences, until } = answerBuiltin('routing-two-ways', { at: 12e9, do: [{ kind: 'pause', node: 'C' }] });
  expect(sentences[0]).toMatchObject({ key: 'answer.route.via', args: { via: 'D' } });
  expect(until).toBeGreaterThan(50e9);
});
