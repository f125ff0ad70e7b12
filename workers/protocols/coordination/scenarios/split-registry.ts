import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { cutsAround, registryScenario, threeServers } from './consul-build.ts';

const [readers, instances] = [
  ['app1', 'app2'],
  ['web1', 'web2'],
];
const cuts = cutsAround([...readers, ...threeServers, ...instances], ['app1', 'S1', 'web1']);

/** The leader is cut off with one reader and one instance: what each side is told depends on how it asks. */
export const splitRegistry = registryScenario({
  id: 'coordination-split-registry',
  text: {
    en: {
      title: 'Consul: a partition gives stale reads',
      watch:
        'From 4 s to 40 s the leader S1 is cut off together with app1 and web1. Once gossip declares web1 dead, app2 sees only web2. For app1 only stale reads succeed, and they return the old list.',
      try: 'Turn CheckQuorum off: S1 stays leader, so it answers default reads too, with the old list. Consistent reads still fail.',
    },
    zh: {
      title: 'Consul：网络分区导致读到旧数据',
      watch:
        '4 s 到 40 s 之间，领导者 S1 连同 app1 和 web1 被隔离。gossip 判定 web1 失效后，app2 只能查到 web2。app1 只有 stale 读能成功，得到的是旧列表。',
      try: '关掉 CheckQuorum：S1 不再退位，对 default 读也返回旧列表，consistent 读则仍然失败。',
    },
  },
  suggestion: {
    set: { checkQuorum: false },
    expect: [noted('raft.quorum-lost', {}, { to: 0 }), 'refusedWithoutLeader < before'],
  },
  readers,
  instances,
  config: { mode: 'all', checkStatus: 'passing' },
  parameters: [
    'mode',
    'lookInterval',
    'timeout',
    { sets: [{ protocol: 'raft', config: 'checkQuorum' }] },
    { sets: [{ protocol: 'gossip', config: 'probeInterval' }] },
  ],
  interventions: [
    happens('apart', 4 * SECOND, { kind: 'partition', cuts }),
    happens('whole', 40 * SECOND, { kind: 'heal', links: cuts.map(({ link }) => link) }),
  ],
  horizon: 120 * SECOND,
  opening: { time: 3900 * MILLISECOND, speed: 1 },
});
