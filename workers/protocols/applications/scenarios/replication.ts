/** A primary with two replicas, two shops that write, and a monitor that replaces the primary. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { happens, parametersFor, scenarioOf, violates, type ScenarioBasics } from '../../shared/scenarios/builder.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { replicationSettings } from '../replication/settings.ts';

const servers: readonly NodeId[] = ['db1', 'db2', 'db3'];

/** `shop` is close to the first database; all others stand on the other side of the cut. */
const across = ['db1-db2', 'db1-db3', 'db1-monitor', 'db1-till', 'shop-db2', 'shop-db3'];
const places: readonly (readonly [id: NodeId, x: number, y: number])[] = [
  ['shop', 0, 150],
  ['db1', 200, 150],
  ['db2', 560, 20],
  ['db3', 560, 280],
  ['monitor', 800, 20],
  ['till', 800, 280],
];

/** Where a link crosses the line that parts the two sides: then the cut is seen as one. */
function crossing(id: LinkId): number {
  const [from = 0, to = 0] = id.split('-').map((end) => places.find(([node]) => node === end)![1]);
  return (390 - from) / (to - from);
}

const topology = {
  nodes: placed(...places),
  links: ['shop-db1', ...across, 'db2-db3', 'db2-monitor', 'db3-monitor', 'db2-till', 'db3-till'].map((ends) => {
    const [a = '', b = ''] = ends.split('-');
    return link(a, b, { latency: 5 * MILLISECOND });
  }),
};

type Draft = ScenarioBasics & {
  readonly config?: JsonObject;
  readonly parameters: readonly (keyof typeof replicationSettings)[];
};

function replicationScenario({ id, text, config = {}, parameters, ...rest }: Draft): Scenario {
  return scenarioOf(
    {
      id,
      family: 'application',
      text,
      topology,
      processes: [
        {
          protocol: 'replication',
          nodes: 'all',
          config: { servers, clients: ['shop', 'till'], monitor: 'monitor', ...config },
        },
      ],
      parameters: parametersFor('replication', parameters),
      horizon: 8 * SECOND,
      ...rest,
    },
    { replication: replicationSettings },
  );
}

/** The first database and its shop are cut off from all others, and come back. */
const away = [
  happens('the primary is cut off', 2 * SECOND, {
    kind: 'partition',
    cuts: across.map((cut) => ({ link: cut, position: crossing(cut) })),
  }),
  happens('it comes back', 5 * SECOND, { kind: 'heal', links: across }),
];

export const lostWrite = replicationScenario({
  id: 'application-lost-write',
  text: {
    en: {
      title: 'Async replication: a confirmed write is lost',
      watch:
        'db1 tells the shop “saved” before any replica has the write. Then a cut separates both from the others, db2 takes over, and what only db1 has is lost.',
      try: 'When “saved writes lost” appears at the top left, click it to trace the loss back to the cut. Then let db1 wait for a replica: nothing is lost.',
    },
    zh: {
      title: '异步复制：已确认的写入丢了',
      watch: 'db1 还没等副本收到，就告诉 shop“已保存”。随后两者与其他节点断开，db2 接管，只存在于 db1 上的写入就丢了。',
      try: '左上角提示写入丢失时，点击它，一路追溯到断线。再让 db1 等一个副本确认：就不会丢了。',
    },
  },
  suggestion: {
    label: { en: 'Wait for a replica', zh: '等一个副本确认' },
    set: { mode: 'semi-synchronous' },
    expect: [{ kind: 'check', invariant: 'replication.kept', violated: false }],
  },
  parameters: ['mode', 'fallback', 'misses', 'rewind'],
  interventions: away,
  opening: { time: 1900 * MILLISECOND, speed: 0.2 },
});

export const semiSynchronous = replicationScenario({
  id: 'application-semi-synchronous',
  text: {
    en: {
      title: 'Semi-sync replication: how long to wait?',
      watch:
        'The primary confirms a write when one replica has it. In A it waits for ever: during the cut the shop gets no answer, and no confirmed write is lost. In B it gives up after 400 ms, confirms alone, and loses writes.',
      try: 'Make A asynchronous: the shop never waits for a replica, and now A loses writes too.',
    },
    zh: {
      title: '半同步复制：等从库要等多久？',
      watch:
        '有一个副本收到写入后，主库才确认。A 中主库一直等：断开期间 shop 得不到答复，但已确认的写入不会丢。B 中主库等 400 ms 就放弃，直接确认，结果丢了写入。',
      try: '把 A 改为异步：shop 不再等副本，这下 A 也会丢写入。',
    },
  },
  suggestion: {
    label: { en: 'Confirm at once', zh: '立即确认' },
    in: 'A',
    set: { mode: 'asynchronous' },
    expect: [violates('replication.kept')],
  },
  config: { mode: 'semi-synchronous', fallback: 0 },
  parameters: ['mode', 'fallback', 'misses', 'rewind'],
  interventions: away,
  opening: { time: 1900 * MILLISECOND, speed: 0.2, beside: { fallback: 400 * MILLISECOND } },
});

export const ownWrites = replicationScenario({
  id: 'application-own-writes',
  text: {
    en: {
      title: 'Replication lag: reading your own writes',
      watch:
        'Each client writes a value to the primary and reads it back from a replica, which needs 30 ms to apply a write. In A the replica answers at once, with an old value. In B it waits until it has applied what the client wrote.',
      try: 'Let clients read from the primary: they get the latest value, but the replicas no longer share the read load.',
    },
    zh: {
      title: '复制延迟：读不到自己刚写的数据',
      watch:
        '客户端写主库，然后从副本读回来；副本应用一次写入要 30 ms。A 的副本立刻答复，给的是旧值。B 的副本等到应用了客户端的写入才答复。',
      try: '改为从主库读：读到的是最新值，但副本无法再分担读负载。',
    },
  },
  suggestion: {
    label: { en: 'Read from the primary', zh: '从主库读取' },
    set: { readFrom: 'primary' },
    expect: ['staleReads = 0'],
  },
  config: { readFrom: 'replica', applying: 30 * MILLISECOND },
  parameters: ['readFrom', 'ownWrites', 'applying', 'mode'],
  horizon: 4 * SECOND,
  opening: { time: 190 * MILLISECOND, speed: 0.02, beside: { ownWrites: true } },
});
