import { MILLISECOND } from '../../../../core/model/time.ts';
import { happens, noted, scenarioOf } from '../../../shared/scenarios/builder.ts';
import { httpSettings } from '../../http/settings.ts';
import { tcpSettings } from '../../tcp/settings.ts';
import { pageLoad } from './page-load.ts';

const { topology, horizon, opening } = pageLoad;

/** The same page and the same loss: behind a gap TCP stops all streams, and QUIC only the one that it is in. */
export const overUdp = scenarioOf(
  {
    id: 'message-over-udp',
    family: 'message',
    text: {
      en: {
        title: 'HTTP/2 vs HTTP/3: one loss over TCP and QUIC',
        watch:
          'The browser C loads a page on one connection: in A over TCP, in B over QUIC. One packet is lost in each. An outlined bar has arrived, but cannot be read yet.',
        try: 'One packet is lost during a page load. Do the files come sooner over TCP or QUIC?',
      },
      zh: {
        title: 'HTTP/2 与 HTTP/3：TCP 和 QUIC 上的一次丢包',
        watch:
          '浏览器 C 在一条连接上加载网页：A 用 TCP，B 用 QUIC。两边各丢一个包。空心条表示已经到达、却还不能读取的数据。',
        try: '加载网页时丢了一个包。用 TCP 还是 QUIC，文件到得更早？',
      },
    },
    suggestion: {
      compares: true,
      answer: {
        en: 'QUIC. A loss holds up only its own file there, but all files on TCP: a file takes {delayMeanMs} on average instead of {before.delayMeanMs}.',
        zh: 'QUIC。它丢包时只阻塞一个文件，TCP 却阻塞所有文件：每个文件平均要 {delayMeanMs}，TCP 要 {before.delayMeanMs}。',
      },
      figures: [
        { name: 'delayMeanMs', label: { en: 'Time per file', zh: '每个文件用时' } },
        { name: 'pageCompleteMs', label: { en: 'Page complete', zh: '网页加载完成' } },
      ],
      expect: ['delayMeanMs < before', noted('quic.lost')],
    },
    topology,
    processes: [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['http'], nagle: false } },
      { protocol: 'http', nodes: 'all', config: { browser: 'C', server: 'S', version: '2' } },
    ],
    parameters: [
      { name: 'transport', type: 'text', choices: ['tcp', 'quic'], default: 'tcp', sets: [], exchanges: true },
      { sets: [{ protocol: 'http', config: 'version' }] },
      { sets: [{ protocol: 'http', config: 'fileBytes' }] },
    ],
    interventions: [
      happens('lose', 148 * MILLISECOND, { kind: 'set-link', link: 'C-S', from: 'S', set: { loss: 1 } }),
      happens('mend', 148.9 * MILLISECOND, { kind: 'set-link', link: 'C-S', from: 'S', set: { loss: 0 } }),
    ],
    horizon,
    opening: { ...opening, time: 146 * MILLISECOND, beside: { transport: 'quic' } },
  },
  { http: httpSettings, tcp: tcpSettings },
);
