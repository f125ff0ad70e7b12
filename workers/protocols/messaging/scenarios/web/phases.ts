import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { parametersFor, scenarioOf } from '../../../shared/scenarios/builder.ts';
import { link, placed } from '../../../shared/scenarios/topology.ts';
import { dnsSettings } from '../../dns/settings.ts';
import { HOST } from '../../http/paths.ts';
import { httpSettings } from '../../http/settings.ts';
import { tcpSettings } from '../../tcp/settings.ts';
import { tlsSettings } from '../../tls/settings.ts';

const bandwidth = 10_000_000;

/** The phases of a request, as the network panel of a browser shows them. */
export const phases = scenarioOf(
  {
    id: 'message-phases',
    family: 'message',
    text: {
      en: {
        title: 'HTTP: where a request’s time goes',
        watch:
          'Before the browser C gets the first byte of a page, it looks up the server’s name, opens a TCP connection, agrees on keys with TLS, and waits for the response. Each takes at least a round trip. The next two files reuse the connection in turn, and skip the first three steps.',
        try: 'Predict how much earlier the page arrives without encryption, then turn it off. Restart and drop the DNS query: what does one lost datagram cost?',
      },
      zh: {
        title: 'HTTP：一次请求的时间花在哪里',
        watch:
          '浏览器 C 收到网页的第一个字节之前，要解析域名、建立 TCP 连接、用 TLS 协商密钥，再等待响应，每一步至少要一次往返。之后的两个文件依次复用这条连接，省去了前三步。',
        try: '先估计不加密时网页能早到多少，再关闭加密。然后从头开始，丢弃 DNS 查询：丢一个数据报的代价有多大？',
      },
    },
    suggestion: { set: { encrypted: false }, expect: ['pageCompleteMs < before'] },
    topology: {
      nodes: placed(['DNS', -0.6, 0], ['C', 0, 0], ['S', 1, 0]),
      links: [
        link('C', 'DNS', { latency: 8 * MILLISECOND, bandwidth }),
        link('C', 'S', { latency: 25 * MILLISECOND, bandwidth }),
      ],
    },
    processes: [
      {
        protocol: 'dns',
        nodes: ['DNS', 'C'],
        config: { resolver: 'DNS', name: HOST, host: 'S', recursion: 20 * MILLISECOND },
      },
      { protocol: 'tcp', nodes: ['C', 'S'], config: { carries: ['tls', 'http'], nagle: false } },
      { protocol: 'tls', nodes: ['C', 'S'], config: { encrypts: ['http'] } },
      {
        protocol: 'http',
        nodes: ['C', 'S'],
        config: {
          browser: 'C',
          server: 'S',
          looksUp: true,
          connections: 1,
          fileBytes: [9000, 14_000],
          making: [30 * MILLISECOND, 0],
        },
      },
    ],
    parameters: [
      { sets: [{ protocol: 'tls', config: 'encrypted' }] },
      ...parametersFor('http', ['looksUp', 'version', 'connections', 'making']),
      ...parametersFor('dns', ['recursion', 'timeout']),
    ],
    horizon: 12 * SECOND,
    opening: { time: 2 * MILLISECOND, speed: 0.02 },
  },
  { dns: dnsSettings, http: httpSettings, tcp: tcpSettings, tls: tlsSettings },
);
