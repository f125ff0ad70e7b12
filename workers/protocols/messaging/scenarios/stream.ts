import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { onAllNodes, parametersFor } from '../../shared/scenarios/builder.ts';
import { countOf, figure } from '../../shared/scenarios/question.ts';
import { clientAndServer, messageScenario } from './build.ts';

/** A receiver is slower than its sender: where does the backlog build up? */
export const stream = messageScenario({
  id: 'message-stream',
  text: {
    en: {
      title: 'gRPC streaming: a slow reader',
      watch:
        'The server S streams 40 orders, faster than the client C reads them. In A, C has room for 8; in B, for all. The call has a deadline of 600 ms.',
      try: 'The client reads slowly. Does that slow the server down?',
    },
    zh: {
      title: 'gRPC 流：读得慢的客户端',
      watch:
        '服务端 S 连续发来 40 份订单，比客户端 C 读得快。A 里 C 只放得下 8 份，B 里全都放得下。调用的截止时间是 600 ms。',
      try: '客户端读得慢。服务端会被拖慢吗？',
    },
  },
  suggestion: {
    compares: true,
    answer: {
      en: 'Only with the small window: the server must wait for room, and sends {before.streamedMessages} orders before the deadline. With the large one it sends all {streamedMessages}.',
      zh: '只有窗口小时才会：服务端要等空位，截止前只发出 {before.streamedMessages} 份订单。窗口大时，{streamedMessages} 份全部发完。',
    },
    figures: [
      figure('streamedMessages', 'Orders sent', '发出的订单'),
      countOf('waits', 'grpc.blocked', 'Server’s waits', '服务端等待次数'),
    ],
    expect: ['streamedMessages > before', 'waits = 0', 'before.waits > 0'],
  },
  topology: clientAndServer({ latency: 10 * MILLISECOND, bandwidth: 10_000_000 }),
  processes: [
    onAllNodes('tcp', { carries: ['grpc'], nagle: false }),
    onAllNodes('grpc', { client: 'C', server: 'S', window: 8200, deadline: 600 * MILLISECOND }),
  ],
  parameters: parametersFor('grpc', [
    'streams',
    'window',
    'handling',
    'makeInterval',
    'messages',
    'deadline',
    'cancelAfter',
  ]),
  horizon: 3 * SECOND,
  opening: { time: 85 * MILLISECOND, speed: 0.05, beside: { window: 65_535 } },
});
