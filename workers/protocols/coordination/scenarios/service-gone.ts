import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, parametersFor } from '../../shared/scenarios/builder.ts';
import { firstOf } from '../../shared/scenarios/question.ts';
import { registryScenario } from './consul-build.ts';

/** One instance breaks, another one loses its machine: two ways out of the catalogue. */
export const serviceGone = registryScenario({
  id: 'coordination-service-gone',
  text: {
    en: {
      title: 'Consul: a service leaves the registry',
      watch:
        'Consul lists the healthy web servers, and “app” looks them up in the default mode. At 3 s the service on web1 fails; at 12 s web2 loses power. Health checks run every 5 s.',
      try: 'web1’s service fails, and web2 loses power. Do more frequent health checks find both sooner?',
    },
    zh: {
      title: 'Consul：服务从注册中心消失',
      watch:
        'Consul 登记着健康的 web 服务器，应用以默认（default）方式查询。3 s 时，web1 上的服务出故障；12 s 时，web2 断电。健康检查每 5 s 一次。',
      try: 'web1 的服务出故障，web2 断电。健康检查更频繁，两者都能更早发现吗？',
    },
  },
  suggestion: {
    label: { en: 'Check every second', zh: '每秒检查一次' },
    set: { checkInterval: SECOND },
    answer: {
      en: 'Only web1, by {decrease.failedMs}. The check runs on the machine itself, so only gossip can notice that web2 is gone.',
      zh: '只有 web1，早了 {decrease.failedMs}。检查是在本机上运行的，所以 web2 断电只能靠 gossip 发现。',
    },
    figures: [
      firstOf('failedMs', 'consul.check', { node: 'web1', form: 'critical' }, 'web1 found at', '发现 web1 故障'),
      firstOf('deadMs', 'gossip.dead', { member: 'web2' }, 'web2 found at', '发现 web2 失效'),
    ],
    expect: ['failedMs < before', 'deadMs > 0.99 * before'],
  },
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
    ...parametersFor('gossip', ['probeInterval', 'suspicionMult']),
  ],
  workload: [{ time: 3 * SECOND, node: 'web1', process: 'consul', request: { kind: 'fail' } }],
  interventions: [happens('power', 12 * SECOND, { kind: 'crash', node: 'web2', disk: 'synced' })],
  horizon: 60 * SECOND,
  opening: { time: 3100 * MILLISECOND, speed: 1 },
});
