import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { linkParameters, onAllNodes, parametersFor } from '../../../shared/scenarios/builder.ts';
import { countOf } from '../../../shared/scenarios/question.ts';
import { linksNamed, placed } from '../../../shared/scenarios/topology.ts';
import { messageScenario } from '../build.ts';
import { pageComplete } from './build.ts';

/** So slow that each segment has a visible length. */
const links = linksNamed(['C-S', 'G-H'], { latency: 25 * MILLISECOND, bandwidth: 1_000_000 });

export const layers = messageScenario({
  id: 'message-layers',
  text: {
    en: {
      title: 'HTTP and gRPC over TCP: a request and a lost segment',
      watch: 'C fetches a page from S by HTTP, and the second segment of the response is lost. G calls H by gRPC.',
      try: 'If the last segment is lost instead, is the page complete just as soon?',
    },
    zh: {
      title: 'TCP 之上的 HTTP 与 gRPC：一个请求和一个丢失的报文段',
      watch: 'C 用 HTTP 向 S 请求网页，响应的第二个报文段丢了。G 用 gRPC 调用 H。',
      try: '如果丢的是最后一个报文段，网页还能同样快地加载完吗？',
    },
  },
  suggestion: {
    label: { en: 'Lose the last segment', zh: '丢掉最后一个报文段' },
    set: { lose: [6] },
    answer: {
      en: 'No: after {pageCompleteMs} instead of {before.pageCompleteMs}. No later segment reveals the gap, so S has to wait for a timer.',
      zh: '不能：要 {pageCompleteMs}，而不是 {before.pageCompleteMs}。后面没有报文段来暴露缺口，S 只能等定时器到期。',
    },
    figures: [pageComplete, countOf('gaps', 'tcp.gap')],
    expect: ['pageCompleteMs > before', 'gaps = 0'],
  },
  topology: { nodes: placed(['C', 0, 0], ['S', 240, 0], ['G', 0, 120], ['H', 240, 120]), links },
  processes: [
    onAllNodes('tcp', { carries: ['grpc', 'http'], nagle: false, delayedAck: 0, from: 'S', lose: [2] }),
    { protocol: 'grpc', nodes: ['G', 'H'], config: { client: 'G', server: 'H', messages: 1, contentBytes: 12 } },
    {
      protocol: 'http',
      nodes: ['C', 'S'],
      config: { browser: 'C', server: 'S', pageBytes: 8000, fileBytes: [], pieceBytes: 16_384 },
    },
  ],
  parameters: [
    ...parametersFor('http', ['pageBytes']),
    ...parametersFor('tcp', ['lose']),
    ...linkParameters(['latency', 'bandwidth'], links[0]!.directions[0]),
  ],
  horizon: 2 * SECOND,
  opening: { time: 60 * MILLISECOND, speed: 0.02 },
});
