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
          'The browser C loads a page with all files on one connection: in A with HTTP/2 over TCP, in B with HTTP/3 over QUIC, which runs on UDP. One packet is lost in each. TCP has a single byte stream, so a loss holds up all that follows it, of whichever file. QUIC has a stream per file, so a loss holds up only its own file.',
        try: 'Compare the outlined bars of A and B: they show bytes that have arrived but cannot be read yet. Then set A to HTTP/1.1, which has a connection for each file. What do its files wait for at first? Its server happens to send nothing during the moment of loss, so no packet is lost.',
      },
      zh: {
        title: 'HTTP/2 与 HTTP/3：TCP 和 QUIC 上的一次丢包',
        watch:
          '浏览器 C 在一条连接上加载网页的所有文件：A 用基于 TCP 的 HTTP/2；B 用基于 QUIC 的 HTTP/3，QUIC 运行在 UDP 之上。两边各丢了一个包。TCP 只有一条字节流，一次丢包会阻塞其后的所有数据，不论属于哪个文件；QUIC 每个文件各用一个流，只阻塞丢包的那个文件。',
        try: '比较 A 和 B 的空心条：它们表示已经到达、却还不能读取的字节。再把 A 设为 HTTP/1.1，每个文件一条连接：这些文件一开始在等什么？丢包的那一刻它的服务器恰好没有发送，所以一个包也不丢。',
      },
    },
    suggestion: { in: 'A', set: { version: '1.1' }, expect: [noted('tcp.connect', {}, { from: 2 })] },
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
