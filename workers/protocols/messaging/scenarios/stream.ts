import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { noted, scenarioOf } from '../../shared/scenarios/builder.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { grpcSettings } from '../grpc/settings.ts';
import { tcpSettings } from '../tcp/settings.ts';

const set = (config: keyof typeof grpcSettings) => ({ sets: [{ protocol: 'grpc', config }] });

/** A receiver that is slower than its sender: who keeps what it has not handled? */
export const stream = scenarioOf(
  {
    id: 'message-stream',
    family: 'message',
    text: {
      en: {
        title: 'gRPC streaming: a slow reader pushes back',
        watch:
          'The client C calls once, and the server S streams 40 orders: one every 5 ms, but C needs 20 ms for each. In A, C has room for 8 of them, so S has to wait until C has read some, and the deadline of 600 ms ends the call. In B there is room for all: S finishes in time, and the orders wait in C’s buffer.',
        try: 'Set the deadline to 0 (none) and see how the call ends in A. Or let C in A cancel after 10 messages: how many has S sent needlessly by then?',
      },
      zh: {
        title: 'gRPC 流：读得慢就产生背压',
        watch:
          '客户端 C 只调用一次，服务端 S 就源源不断发来 40 份订单：每 5 ms 一份，而 C 处理一份要 20 ms。A 里 C 只放得下 8 份，S 要等 C 读走才能再发，600 ms 的截止时间一到，调用就失败了。B 里全都放得下，S 及时发完，订单积压在 C 的缓冲区里。',
        try: '把截止时间设为 0（不限时），看看 A 里的调用怎样结束。或者让 A 里的 C 处理 10 条后取消：这时 S 已经白发了多少条？',
      },
    },
    suggestion: { set: { deadline: 0 }, expect: [noted('grpc.end', { status: 'OK' })] },
    topology: {
      nodes: placed(['C', 0, 0], ['S', 1, 0]),
      links: [link('C', 'S', { latency: 10 * MILLISECOND, bandwidth: 10_000_000 })],
    },
    processes: [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['grpc'], nagle: false } },
      {
        protocol: 'grpc',
        nodes: 'all',
        config: { client: 'C', server: 'S', window: 8200, deadline: 600 * MILLISECOND },
      },
    ],
    parameters: [
      set('streams'),
      set('window'),
      set('handling'),
      set('makeInterval'),
      set('messages'),
      set('deadline'),
      set('cancelAfter'),
    ],
    horizon: 3 * SECOND,
    opening: { time: 60 * MILLISECOND, speed: 0.05, beside: { window: 65_535 } },
  },
  { grpc: grpcSettings, tcp: tcpSettings },
);
