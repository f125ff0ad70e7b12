import { describe, expect, test } from 'vitest';
import type { Json } from '../../../core/util/json.ts';
import { messageIn, type Message } from '../maelstrom/message.ts';
import { operation, options, summaryOf, verdictOf } from './testing/histories.ts';
import type { Operation } from './workload.ts';
import { workloads, type WorkloadName } from './workloads.ts';

const judged = (name: WorkloadName, ...history: Operation[]) => summaryOf(verdictOf(name, history));

describe('every test', () => {
  const id = (at: number, answer: Parameters<typeof operation>[3]) =>
    operation(0, [at, at + 1], { type: 'generate' }, answer);

  test('needs one successful operation of each kind', () => {
    expect(judged('unique-ids', id(0, 11), id(2, null))).toEqual([false, false, 'never-succeeded']);
  });

  test('without any operation is valid only as Maelstrom judges', () => {
    expect(judged('unique-ids')).toEqual([true, 'unknown', 'no-operations']);
  });

  test('needs the share of successes that --availability asks for', () => {
    const history = [id(0, { id: 1 }), id(2, 11)];
    expect([0.5, 0.6].map((availability) => verdictOf('unique-ids', history, { availability }).valid)).toEqual([
      true,
      false,
    ]);
  });

  test('counts a definite error as a failure, and any other error or a timeout as unknown', () => {
    const history = [id(0, { id: 1 }), id(2, 11), id(4, 13), id(6, 1000), id(8, null)];
    expect(verdictOf('unique-ids', history).counts).toEqual({ all: 5, ok: 1, fail: 1, info: 3 });
  });

  test.each([
    [{ id: 2, more: 1 }, 'answer-extra'],
    [{}, 'answer-missing'],
    [{ type: 'ok', id: 2 }, 'answer-type'],
    [{ id: 2, msg_id: 'a' }, 'answer-form'],
  ])('names the malformed answer %j, which Maelstrom only logs', (answer, name) => {
    expect(judged('unique-ids', id(0, { id: 1 }), id(2, answer))).toEqual([true, false, name]);
  });

  test('compares ids by their content', () => {
    const history = [
      id(0, { id: { a: 1, b: 2 } }),
      id(2, { id: '1' }),
      id(4, { id: 1 }),
      id(6, { id: { b: 2, a: 1 } }),
    ];
    expect(judged('unique-ids', ...history)).toEqual([false, false, 'id-twice']);
  });
});

test('every echo must come back with its payload', () => {
  const echo = (answer: { echo: string } | null) => operation(0, [0, 1], { type: 'echo', echo: 'a' }, answer);
  expect(judged('echo', echo({ echo: 'a' }))).toEqual([true, true]);
  expect(judged('echo', echo({ echo: 'b' }), echo(null))).toEqual([false, false, 'echo-differs', 'echo-missing']);
});

describe('the set check', () => {
  const add = (message: number, at: number, answer: object | null = {}) =>
    operation(0, [at, at + 1], { type: 'broadcast', message }, answer && {});
  const read = (client: number, at: number, messages: Json) =>
    operation(client, [at, at + 1], { type: 'read' }, { messages }, at >= 1000 ? 'final' : 'main');

  test('measures from the acknowledgement to the beginning of the last read that lacks the element', () => {
    const verdict = verdictOf('broadcast', [add(0, 0), read(1, 10, []), read(1, 41, null), read(1, 90, [0])]);
    expect([verdict.valid, verdict.stableLatencyMs?.max]).toEqual([true, 40]);
  });

  test('calls an element lost that the last read lacks, and names the node', () => {
    const verdict = verdictOf('broadcast', [add(0, 0), add(1, 2), read(0, 1000, [0, 1]), read(1, 1002, [1])]);
    expect(summaryOf(verdict)).toEqual([false, false, 'element-lost']);
    expect(verdict.findings[0]).toMatchObject({
      args: { element: 0, from: 'n0', node: 'n1' },
      missing: { node: 'n1' },
    });
  });

  test('is stricter than Maelstrom where an earlier final read lacks it', () => {
    expect(judged('broadcast', add(0, 0), read(1, 1000, []), read(0, 1002, [0]))).toEqual([
      true,
      false,
      'element-lost',
    ]);
  });

  test('lets an unacknowledged element vanish only if nobody has read it', () => {
    const history = [add(0, 0), add(1, 2, null), read(0, 1000, [0])];
    expect(judged('broadcast', ...history)).toEqual([true, true]);
    expect(judged('broadcast', ...history, read(1, 50, [1]))).toEqual([false, false, 'element-lost']);
  });

  test('is unknown if no element is stable', () => {
    expect(judged('broadcast', read(0, 1000, []))).toEqual(['unknown', 'unknown', 'nothing-stable']);
  });

  test.each([
    [[0, 7], 'never-added'],
    [[0, '0'], 'never-added'],
    [[0, 0], 'element-twice'],
  ])('says what is wrong with the read %j, which Maelstrom accepts', (messages, name) => {
    expect(judged('broadcast', add(0, 0), read(0, 1000, messages))).toEqual([true, false, name]);
  });
});

describe('a counter', () => {
  const add = (delta: number, answer: object | number | null) =>
    operation(0, [0, 1], { type: 'add', delta }, typeof answer === 'object' ? answer && {} : answer);
  const final = (value: number) => operation(1, [5, 6], { type: 'read' }, { value }, 'final');

  test('ends as the sum of the acknowledged adds and any subset of the others, whatever their error', () => {
    const values = Array.from({ length: 20 }, (_item, at) => at - 5);
    const isValid = (value: number) =>
      verdictOf('pn-counter', [add(4, {}), add(-5, null), add(3, 11), final(value)]).valid;
    expect(values.filter(isValid)).toEqual([-1, 2, 4, 7]);
  });

  test('is judged also where an answer holds integers of 64 bits', () => {
    const line = '{"src":"n1","dest":"c1","body":{"msg_id":1735689600000000001,"value":9223372036854775805}}';
    const long = operation(1, [5, 6], { type: 'read' }, (messageIn(line) as Message).body, 'final');
    const { findings } = verdictOf('pn-counter', [add(-3, {}), long]);
    expect(findings).toMatchObject([{ valid: false, args: { value: '9223372036854775805', sum: -3 } }]);
  });

  test('of which a node answers no final read is valid for Maelstrom, and unknown here', () => {
    const silent = operation(0, [5, 9], { type: 'read' }, null, 'final');
    expect(judged('g-counter', add(1, {}), final(1), silent)).toEqual([true, 'unknown', 'final-unanswered']);
  });
});

describe('lin-kv', () => {
  const write = (value: number, from: number, to: number) => operation(2, [from, to], { type: 'write', key: 0, value });
  const read = (at: number, answer: { value: number | null } | number) =>
    operation(0, [at, at + 1], { type: 'read', key: 0 }, answer);

  test('allows an old value during a write, and not after it', () => {
    expect(judged('lin-kv', write(1, 0, 1), write(2, 2, 9), read(4, { value: 1 }))).toEqual([true, true]);
    const stale = verdictOf('lin-kv', [write(1, 0, 1), write(2, 2, 3), read(4, { value: 1 })]);
    expect(stale.findings).toMatchObject([{ valid: false, args: { type: 'read', found: '1', value: '2' } }]);
  });

  test('is stricter than Maelstrom about a written key that reads as null', () => {
    expect(judged('lin-kv', write(1, 0, 1), read(2, { value: null }))).toEqual([true, false, 'not-linearizable']);
  });

  test('is stricter than Maelstrom about a written key that does not exist', () => {
    expect(judged('lin-kv', read(0, 20), write(1, 2, 3), read(4, { value: 1 }))).toEqual([true, true]);
    expect(judged('lin-kv', write(1, 0, 1), read(2, { value: 1 }), read(4, 20))).toEqual([
      true,
      false,
      'not-linearizable',
    ]);
  });
});

describe('kafka', () => {
  let clock = 0;
  const now = (): [number, number] => [++clock, ++clock];
  const send = (msg: number, offset: number | null, client = 0) =>
    operation(client, now(), { type: 'send', key: '1', msg }, offset === null ? 11 : { offset });
  const poll = (from: number, records: Json, client = 1) =>
    operation(client, now(), { type: 'poll', offsets: { 1: from } }, { msgs: { 1: records } });
  const [a, b, c] = [
    [0, 1],
    [5, 2],
    [9, 3],
  ] as const;
  const three = () => [send(1, 0), send(2, 5), send(3, 9)];

  test('allows gaps between offsets, polls in pieces, and a new assignment', () => {
    expect(judged('kafka', ...three(), poll(0, [a]), poll(1, [b, c]), poll(5, [b]))).toEqual([true, true]);
  });

  test.each([
    ['offset-twice', () => [send(1, 0), send(2, 0, 2), poll(0, [a]), poll(0, [[0, 2]], 3)]],
    ['message-twice', () => [send(1, 0), poll(0, [a, [1, 1]])]],
    ['failed-send-polled', () => [send(1, 0), send(2, null), poll(0, [a, b])]],
    ['message-lost', () => [...three(), poll(0, [a]), poll(9, [c])]],
    ['message-unseen', () => [...three(), poll(0, [a, b])]],
    ['send-goes-back', () => [send(2, 5), send(1, 0), poll(0, [a, b])]],
    ['poll-goes-back', () => [...three(), poll(0, [a, b]), poll(6, [b, c])]],
    ['poll-skips', () => [...three(), poll(0, [a]), poll(1, [c]), poll(0, [a, b], 3)]],
    ['poll-skips', () => [...three(), poll(0, [a, c]), poll(0, [a, b], 3)]],
  ])('finds %s', (name, history) => {
    expect(judged('kafka', ...history())).toEqual([false, false, name]);
  });

  const commit = (answer: object | number | null) =>
    operation(
      1,
      now(),
      { type: 'commit_offsets', offsets: {} },
      typeof answer === 'object' ? answer && {} : answer,
      'follow-up',
    );

  test('a poll fails with its commit, so its messages are missed unless another poll has them', () => {
    expect(judged('kafka', ...three(), poll(0, [a, b]), commit({}), poll(6, [c]), commit(null))).toEqual([
      false,
      false,
      'commit-failed',
    ]);
    const history = [...three(), poll(0, [a, b, c]), commit(22), poll(0, [a, b, c], 3)];
    expect(verdictOf('kafka', history)).toMatchObject({ valid: true, counts: { all: 5, fail: 1 } });
    expect(summaryOf(verdictOf('kafka', history, { availability: 1 }))).toEqual([false, false, 'unavailable']);
  });

  test.each([
    [22, [false, false, 'commit-failed']],
    [null, [true, true]],
  ])(
    'a client goes on past a commit that ends with %s, which is a skip unless the client is replaced',
    (end, verdict) => {
      const history = [...three(), poll(0, [a]), poll(1, [b]), commit(end), poll(6, [c]), poll(0, [a, b, c], 3)];
      expect(judged('kafka', ...history)).toEqual(verdict);
    },
  );

  test('is stricter than Maelstrom where list_committed_offsets never succeeds', () => {
    const list = operation(1, now(), { type: 'list_committed_offsets', keys: ['1'] }, 10);
    expect(judged('kafka', list, send(1, 0), poll(0, [a]))).toEqual([true, false, 'never-succeeded']);
  });

  test('Maelstrom gives no verdict on a message that nobody sent', () => {
    expect(judged('kafka', send(1, 0), poll(0, [a, b]))).toEqual(['unknown', false, 'not-judged', 'never-sent']);
  });

  test('clients commit what they polled, and poll from the beginning until they have every acknowledged offset', () => {
    const { kafka } = workloads;
    const [client, phase] = [0, 'final'] as const;
    const answer = { offset: 5 };
    const sent = kafka.answered!(kafka.start(options), { client, phase, request: send(2, 5).request, answer });
    const first = kafka.final!(sent.state, client);
    const half = kafka.answered!(first.state, { client, phase, request: first.request, answer: { msgs: { 1: [a] } } });
    const second = kafka.finalAgain!(half.state, client)!;
    const whole = kafka.answered!(second.state, {
      client,
      phase,
      request: second.request,
      answer: { msgs: { 1: [b] } },
    });
    expect([first.request, half.request, second.request, kafka.finalAgain!(whole.state, client)]).toEqual([
      { type: 'poll', offsets: { 1: 0 } },
      { type: 'commit_offsets', offsets: { 1: 0 } },
      { type: 'poll', offsets: { 1: 1 } },
      null,
    ]);
  });
});
