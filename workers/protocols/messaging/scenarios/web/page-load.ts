import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { DEFAULT_DETECTION, defaultDirection } from '../../../../core/model/topology.ts';
import { scenarioOf } from '../../../shared/scenarios/builder.ts';
import { httpSettings } from '../../http/settings.ts';
import { tcpSettings } from '../../tcp/settings.ts';

const direction = { ...defaultDirection, latency: 25 * MILLISECOND, bandwidth: 10_000_000 };

/** One segment is lost on its way to the browser: whatever stands behind it on the same connection cannot be read. */
export const pageLoad = scenarioOf(
  {
    id: 'message-page-load',
    family: 'message',
    text: {
      en: {
        title: 'HTTP/1.1 vs HTTP/2: one loss during a page load',
        watch:
          'The browser C loads a page from S: in A over HTTP/1.1 with a connection for each file, in B over HTTP/2 with all files on one. One segment is lost in each. An outlined bar is data that has arrived but waits for the lost segment (head-of-line blocking). This affects one file in A, and nearly all files in B.',
        try: 'Compare how long the page takes to load. Six connections also have six congestion windows: set HTTP/1.1 to one connection, and compare again. A then loses no segment, and is still slower.',
      },
      zh: {
        title: 'HTTP/1.1 与 HTTP/2：加载页面时丢了一个包',
        watch:
          '浏览器 C 从 S 加载网页：A 用 HTTP/1.1，每个文件一条连接；B 用 HTTP/2，所有文件共用一条。两边各丢了一个报文段。空心条是已经到达、却要等丢失的报文段补上的数据（队头阻塞）：A 里只有一个文件受影响，B 里几乎所有文件都受影响。',
        try: '比较网页何时加载完成。六条连接还意味着六个拥塞窗口：把 HTTP/1.1 的连接数设为 1，再比较一次。这时 A 不丢包，却仍然更慢。',
      },
    },
    suggestion: { in: 'A', set: { connections: 1 }, expect: ['pageCompleteMs > 1.3 * before'] },
    topology: {
      nodes: [
        { id: 'C', label: 'C', drawn: { x: 0, y: 0 } },
        { id: 'S', label: 'S', drawn: { x: 1, y: 0 } },
      ],
      links: [{ id: 'C-S', ends: ['C', 'S'], directions: [direction, direction], detection: DEFAULT_DETECTION }],
    },
    processes: [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['http'] } },
      { protocol: 'http', nodes: 'all', config: { browser: 'C', server: 'S' } },
    ],
    parameters: [
      { sets: [{ protocol: 'http', config: 'version' }] },
      { sets: [{ protocol: 'http', config: 'connections' }] },
      { sets: [{ protocol: 'http', config: 'fileBytes' }] },
    ],
    interventions: [
      {
        id: 'lose',
        at: { time: 240 * MILLISECOND, done: 0, order: 0 },
        do: { kind: 'set-link', link: 'C-S', from: 'S', set: { loss: 1 } },
      },
      {
        id: 'mend',
        at: { time: 241.1 * MILLISECOND, done: 0, order: 0 },
        do: { kind: 'set-link', link: 'C-S', from: 'S', set: { loss: 0 } },
      },
    ],
    horizon: 5 * SECOND,
    opening: { time: 238 * MILLISECOND, speed: 0.01, beside: { version: '2', connections: 1 } },
  },
  { http: httpSettings, tcp: tcpSettings },
);
