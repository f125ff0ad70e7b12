import { expect, test } from 'vitest';
import type { Intervention } from '../../core/model/intervention.ts';
import type { Json, JsonObject } from '../../core/util/json.ts';
import { catalog } from '../../protocols/registry.ts';
import { createSimulator } from '../../service/simulator.ts';

const runs = new Map<string, ReturnType<typeof open>>();

/** A run that several tests look at. */
function opened(id: string): ReturnType<typeof open> {
  const run = runs.get(id) ?? open(id);
  runs.set(id, run);
  return run;
}

async function open(id: string) {
  const simulator = createSimulator(catalog);
  const result = await simulator.open({ scenario: id });
  if (!result.ok) throw new Error(result.problem.key);
  const { run } = result.value;
  await simulator.digest(run, 0);
  return { simulator, run };
}

test('one filter finds the packets, and what is in one has its place', async () => {
  const { simulator, run } = await opened('raft-election');
  const list = await simulator.packets(run, 0, 'raft.voteGranted == true && ip.dst == 10.0.0.4', 0);
  if (!list.ok) throw new Error(list.problem.key);
  expect(list.value.rows.length).toBeGreaterThan(1);
  expect(
    list.value.rows.every(({ message, to }) => JSON.stringify(message).includes('"voteGranted":true') && to === 'S4'),
  ).toBe(true);
  const detail = await simulator.packet(run, 0, list.value.rows[0]!.packet);
  expect(detail?.layers.map(({ name }) => name)).toEqual(['eth', 'ip', 'tcp', 'grpc']);
  expect(detail?.layers.map(({ spelling }) => spelling)).toEqual(['Ethernet', 'IPv4', 'TCP', 'gRPC']);
  expect(detail?.layers.flatMap(({ fields }) => fields).filter(({ expected }) => expected !== undefined)).toEqual([]);
});

test('a field that no packet has is named, with the nearest one', async () => {
  const { simulator, run } = await opened('raft-election');
  expect(await simulator.packets(run, 0, 'raft.trem > 1', 0)).toEqual({
    ok: false,
    problem: { key: 'filter.unknown-nearest', args: { name: 'raft.trem', nearest: 'raft.term' } },
  });
});

test('rows are told from any place, and the events of all packets with them', async () => {
  const { simulator, run } = await opened('raft-election');
  const all = await simulator.packets(run, 0, '', 0);
  const rest = await simulator.packets(run, 0, '', 10);
  if (!all.ok || !rest.ok) throw new Error('refused');
  expect(rest.value.rows[0]).toEqual(all.value.rows[10]);
  expect(rest.value.events).toEqual(all.value.events);
  expect(Array.from(rest.value.events.subarray(10, 15))).toEqual(rest.value.rows.slice(0, 5).map(({ event }) => event));
  expect(all.value.events.toSorted()).toEqual(all.value.events);
});

test('what is said over a connection of the run itself is found by its own protocol, as it is written and as it is meant', async () => {
  const { simulator, run } = await opened('broker-work-queue');
  const [meant, written] = await Promise.all(
    ['rabbitmq.kind == "Deliver"', 'amqp.class == 60 && amqp.method == 60'].map((filter) =>
      simulator.packets(run, 0, filter, 0),
    ),
  );
  if (!meant?.ok || !written?.ok) throw new Error('refused');
  expect(meant.value.rows.length).toBeGreaterThan(1);
  expect(written.value.packets).toEqual(meant.value.packets);
  expect(new Set(meant.value.rows.map(({ protocol }) => protocol))).toEqual(new Set(['rabbitmq']));
});

test('a message that a person has changed has its new bytes, with right checksums; one that was damaged has a wrong one; one that is none of its protocol is refused', async () => {
  const { simulator, run } = await opened('raft-election');
  const list = await simulator.packets(run, 0, 'raft.kind == "RequestVote"', 0);
  if (!list.ok) throw new Error(list.problem.key);
  const { packet, message, time } = list.value.rows[0]!;
  const after = (action: Intervention) =>
    simulator.branch(run, 0, { kind: 'add', at: { time: time + 1, done: 0, order: 0 }, do: action });
  const wrongIn = async (action: Intervention) => {
    const made = await after(action);
    if (!made.ok) throw new Error(made.problem.key);
    const layers = (await simulator.packet(run, made.value.branch, packet))?.layers ?? [];
    const listed = await simulator.packets(run, made.value.branch, '', 0);
    return {
      layers,
      row: listed.ok && listed.value.rows.find((row) => row.packet === packet && row.message !== null),
      wrong: layers.flatMap(({ name, fields }) =>
        fields.flatMap((field) => (field.expected === undefined ? [] : [`${name}.${field.name}`])),
      ),
    };
  };
  const changed = await wrongIn({ kind: 'change', packet, message: { ...(message as JsonObject), term: 77 } });
  expect(changed.wrong).toEqual([]);
  expect(JSON.stringify(changed.layers.at(-1))).toContain('77');
  expect(changed.row).toMatchObject({ changed: true, message: { term: 77 } });
  expect(await wrongIn({ kind: 'damage', packet, offset: 80, bytes: 'ff' })).toMatchObject({
    wrong: ['tcp.checksum'],
    row: { damaged: true, message },
  });
  expect(await after({ kind: 'change', packet, message: { ...(message as JsonObject), term: 'high' } })).toMatchObject({
    ok: false,
    problem: { key: 'kernel.misfit', args: { path: 'term', found: '"high"' } },
  });
});

test('what a person has changed in a message that a segment of TCP carries stands in the bytes of the segment, also where it is longer than before', async () => {
  const { simulator, run } = await opened('broker-work-queue');
  const list = await simulator.packets(run, 0, 'rabbitmq.kind == "Deliver"', 0);
  if (!list.ok) throw new Error(list.problem.key);
  const { packet, message, time } = list.value.rows[0]!;
  const changed = JSON.parse(
    JSON.stringify(message).replace('"exchange":""', '"exchange":"orders"').replace('"tag":1', '"tag":77'),
  ) as Json;
  const made = await simulator.branch(run, 0, {
    kind: 'add',
    at: { time: time + 1, done: 0, order: 0 },
    do: { kind: 'change', packet, message: changed },
  });
  if (!made.ok) throw new Error(made.problem.key);
  const [before, after] = await Promise.all(
    [0, made.value.branch].map((branch) => simulator.packet(run, branch, packet)),
  );
  expect(after!.bytes.length).toBe(before!.bytes.length + 'orders'.length);
  expect(JSON.stringify(after!.layers)).not.toContain('"expected"');
  const [method] = after!.layers.filter(({ name }) => name === 'amqp').map(({ fields }) => JSON.stringify(fields));
  expect(method).toContain('77');
  expect(method).toContain('"orders"');
  // Who steps back over the change sees the bytes as they were sent.
  expect((await simulator.packet(run, made.value.branch, packet, list.value.rows[0]!.event))!.bytes).toEqual(
    before!.bytes,
  );
});

test('a packet that a branch does not have has no detail, which is no error', async () => {
  const { simulator, run } = await opened('raft-election');
  expect(await simulator.packet(run, 0, 'S1.999999')).toBeNull();
});

test('tcp.stream counts connections in the order in which they open', async () => {
  const { simulator, run } = await opened('message-page-load');
  const list = await simulator.packets(run, 0, 'tcp.flags.syn == 1 && tcp.stream < 2', 0, ['tcp.stream']);
  expect(list.ok && list.value.rows.map(({ values }) => values?.[0])).toEqual(['0', '0', '1', '1']);
});

test('a lost packet is marked, and a filter finds it', async () => {
  const { simulator, run } = await opened('message-socket');
  expect(await simulator.packets(run, 0, 'frame.lost', 0)).toMatchObject({
    value: { rows: [{ lost: true, message: { seq: 34_753 } }] },
  });
});

test.each([
  ['message-post', 'http.request.method == "POST"', 1],
  ['message-post', 'http.response.code in {200..299}', 2],
  ['message-post', 'frame contains "/orders HTTP" && tcp.len > 100', 1],
  ['message-post', 'tcp.flags.syn == 1 && tcp.port == 80', 2],
  ['message-stream', 'http2.type == 1 && ip.src == 10.0.0.1', 1],
  // Neither the request nor a row of zeros is to be seen where it is encrypted.
  ['message-eavesdropper', 'frame contains "GET /" || tls.app_data contains "00000000"', 0],
  ['message-phases', 'dns.a == 10.0.0.3', 1],
  ['message-encodings', 'json.sensor == "sensor" && json.number < 3', 2],
])('%s: %s is understood as Wireshark writes it', async (id, filter, count) => {
  const { simulator, run } = await opened(id);
  const list = await simulator.packets(run, 0, filter, 0);
  expect(list.ok ? list.value.rows.length : list.problem).toBe(count);
});

test('the list tells that an algorithm’s messages are left out, for lack of a wire format', async () => {
  const listOf = async (id: string) => {
    const { simulator, run } = await opened(id);
    return simulator.packets(run, 0, '', 0);
  };
  expect(await listOf('algorithm-flooding')).toMatchObject({ value: { all: 0, hasLeftOut: true } });
  expect(await listOf('raft-election')).not.toHaveProperty('value.hasLeftOut');
});
