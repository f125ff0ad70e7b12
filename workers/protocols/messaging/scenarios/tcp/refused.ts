import type { Scenario } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { balanceScenario } from '../../../balancing/public.ts';

const balancing = balanceScenario({
  id: 'message-refused',
  text: {
    en: {
      title: 'Load balancing over TCP: connection refused',
      watch:
        'Requests travel over TCP here, and S2 accepts no connections. The balancer does not see the refusal: it only gets no response. What it sends to S2 is lost, until three health checks in a row have failed.',
      try: 'Crash S3: its machine answers the next segment with a reset. With two of three servers unhealthy, the balancer panics and uses all three again. Then step back and cut its link instead. No reset comes: watch how long the connection is kept, and how often TCP retransmits.',
    },
    zh: {
      title: 'TCP 上的负载均衡：连接被拒绝',
      watch:
        '这里的请求经 TCP 传送，而 S2 不接受连接。均衡器看不到连接被拒绝，只是等不到响应。它发给 S2 的请求都丢了，直到健康检查连续三次失败。',
      try: '让 S3 崩溃：它所在的机器收到下一个报文段就回 RST。三台服务器有两台不健康，负载均衡器进入恐慌模式，重新向三台都发请求。再退回去，改为切断它的链路。这次没有 RST：看看连接会保留多久，TCP 会重传几次。',
    },
  },
  suggestion: { at: SECOND, do: [{ kind: 'crash', node: 'S3' }], expect: [noted('tcp.reset', { peer: 'S3' })] },
  clients: 2,
  servers: 3,
  config: {
    rate: 40,
    requests: 0,
    serviceMean: 10 * MILLISECOND,
    timeout: 300 * MILLISECOND,
    healthInterval: 100 * MILLISECOND,
  },
  more: ['timeout', 'healthInterval', 'attempts'],
  horizon: 5 * SECOND,
  opening: { time: 40 * MILLISECOND, speed: 0.02, select: 'LB' },
});

/** The balancer of the other family, with nothing changed but what carries its messages. */
export const refused: Scenario = {
  ...balancing,
  family: 'message',
  processes: [
    { protocol: 'tcp', nodes: 'all', config: { carries: ['balance'], refusing: ['S2'], nagle: false } },
    ...balancing.processes,
  ],
};
