import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { registryScenario } from './consul-build.ts';

/** One instance breaks, another one loses its machine: two ways out of the catalogue. */
export const serviceGone = registryScenario({
  id: 'coordination-service-gone',
  text: {
    en: {
      title: 'Consul: a service leaves the registry',
      watch:
        'At 3 s the service on web1 fails, and the next health check detects it. At 12 s web2 loses power: only gossip can detect that, and the leader then updates the catalogue.',
      try: 'Use a TTL check, or check every second. For how long do lookups by “app” still return a failed instance?',
    },
    zh: {
      title: 'Consul：服务从注册中心消失',
      watch:
        '3 s 时，web1 上的服务出故障，下一次健康检查就能发现。12 s 时，web2 断电：这只能靠 gossip 发现，再由领导者更新目录。',
      try: '改用 TTL 检查，或者每秒检查一次：app 还会在多长时间里查到故障实例？',
    },
  },
  suggestion: { set: { checkInterval: SECOND }, expect: [noted('consul.check', { interval: 1, form: 'critical' })] },
  readers: ['app'],
  instances: ['web1', 'web2', 'web3'],
  config: { checkInterval: 5 * SECOND, checkStatus: 'passing' },
  parameters: [
    'checkInterval',
    'check',
    'checkStatus',
    'mode',
    'lookInterval',
    'syncInterval',
    { sets: [{ protocol: 'gossip', config: 'probeInterval' }] },
    { sets: [{ protocol: 'gossip', config: 'suspicionMult' }] },
  ],
  workload: [{ time: 3 * SECOND, node: 'web1', process: 'consul', request: { kind: 'fail' } }],
  interventions: [happens('power', 12 * SECOND, { kind: 'crash', node: 'web2', disk: 'synced' })],
  horizon: 60 * SECOND,
  opening: { time: 3100 * MILLISECOND, speed: 1 },
});
