import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, noted } from '../../shared/scenarios/builder.ts';
import { diamond, fullExchange, linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

/**
 * The same router is switched off twice: without a word, and after it has asked the others to route around it (RFC
 * 6987).
 */
export const maintenance = routingScenario({
  id: 'routing-maintenance',
  text: {
    en: {
      title: 'OSPF: draining a router without loss',
      watch:
        'C is switched off twice. At 12 s it gives no warning, and packets are lost, as they are for a moment when it is back at 22 s. At 40 s it advertises the maximum cost for its links, so all paths avoid it when it shuts down at 42 s, and nothing is lost.',
      try: 'Let C announce its first shutdown too, at 11.5 s. Are packets still lost at 12 s?',
    },
    zh: {
      title: 'OSPF：不丢包地下线路由器',
      watch:
        'C 被关掉两次。12 s 那次关机前没有通告，于是有数据包丢失；22 s 它重新上线时也丢了几个。40 s 时它先把自己链路的代价通告为最大值，到 42 s 关机时，流量早已绕开，一个包都没丢。',
      try: '让 C 在第一次关机之前（11.5 s）也先发出通告。12 s 时还会丢包吗？',
    },
  },
  suggestion: {
    label: { en: 'Route around C', zh: '绕开 C' },
    at: 11.5 * SECOND,
    do: [{ kind: 'request', node: 'C', process: 'link-state', request: { kind: 'withdraw' } }],
    expect: [noted('probe.gap', {}, { to: 1 }), 'failed < before'],
  },
  ...diamond({ latency: 5 * MILLISECOND }),
  processes: linkStateWithProbe('A', 'B', fullExchange, { interval: 20 * MILLISECOND }),
  parameters: usualParameters,
  interventions: [
    happens('off', 12 * SECOND, { kind: 'crash', node: 'C' }),
    happens('on', 22 * SECOND, { kind: 'restart', node: 'C' }),
    happens('withdraw', 40 * SECOND, {
      kind: 'request',
      node: 'C',
      process: 'link-state',
      request: { kind: 'withdraw' },
    }),
    happens('off-again', 42 * SECOND, { kind: 'crash', node: 'C' }),
  ],
  horizon: 70 * SECOND,
  opening: { time: 12 * SECOND - 50 * MILLISECOND, speed: 0.05, select: 'A' },
});
