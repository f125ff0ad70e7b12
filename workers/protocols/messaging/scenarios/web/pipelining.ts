import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { webScenario } from './build.ts';

/** The first file is slow to prepare: what is ready behind it has to wait. */
export const pipelining = webScenario({
  id: 'message-pipelining',
  text: {
    en: {
      title: 'HTTP pipelining: head-of-line blocking',
      watch:
        'The browser C asks for four files at once on one connection. The server S needs 200 ms for file-1; the others are ready at once. In A, over HTTP/1.1, responses go in the order of the requests, so all wait for file-1. In B, over HTTP/2, each goes when it is ready.',
      try: 'Turn pipelining off for A: now each request waits for the response before it. Which page is complete later?',
    },
    zh: {
      title: 'HTTP 管线化：队头阻塞',
      watch:
        '浏览器 C 在一条连接上一次请求四个文件。服务器 S 准备 file-1 要 200 ms，其余的马上就好。A 用 HTTP/1.1，响应按请求的顺序发送，所以都要等 file-1；B 用 HTTP/2，谁准备好谁先发。',
      try: '关掉 A 的管线化：每个请求都要等前一个的响应。哪个网页更晚加载完？',
    },
  },
  suggestion: { in: 'A', set: { pipelined: false }, expect: ['pageCompleteMs > before'] },
  config: {
    pipelined: true,
    connections: 1,
    pageBytes: 2000,
    fileBytes: [4000, 6000, 6000, 6000],
    making: [0, 200 * MILLISECOND, 0],
  },
  parameters: ['version', 'pipelined', 'making', 'fileBytes'],
  horizon: SECOND,
  opening: { time: 102 * MILLISECOND, speed: 0.02, beside: { version: '2', pipelined: false } },
});
