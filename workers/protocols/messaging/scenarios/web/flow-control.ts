import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { webScenario } from './build.ts';

/** A film that nobody watches yet: its stream may fill its own window, and that of the connection with it. */
export const flowControl = webScenario({
  id: 'message-flow-control',
  text: {
    en: {
      title: 'HTTP/2 flow control: one stream stalls the rest',
      watch:
        'The browser C asks for a film (file-1), which it does not read for 600 ms, and for two pictures. Each stream has a window of 65,535 bytes. In A the window of the whole connection is no larger, so the film uses it up, and the pictures wait. In B the connection has a larger window.',
      try: 'Make the window of each stream smaller than that of the connection in A, say 30,000 bytes: do the pictures come now?',
    },
    zh: {
      title: 'HTTP/2 流量控制：一条流拖住其余的流',
      watch:
        '浏览器 C 请求一部影片（file-1）和两张图片，影片要过 600 ms 才开始读取。每个流的窗口是 65,535 字节。A 里整条连接的窗口也只有这么大，影片把它占满，图片只好等；B 里连接的窗口更大。',
      try: '在 A 里把每个流的窗口设得比连接的小，例如 30,000 字节：这次图片还要等吗？',
    },
  },
  suggestion: { in: 'A', set: { streamWindow: 30_000 }, expect: ['delayP50Ms < 0.5 * before'] },
  config: {
    version: '2',
    pageBytes: 1000,
    fileBytes: [150_000, 20_000, 20_000],
    making: [0, 0, 100 * MILLISECOND],
    readAfter: [0, 600 * MILLISECOND, 0],
    streamWindow: 65_535,
    pieceBytes: 4000,
  },
  parameters: ['streamWindow', 'connectionWindow', 'readAfter', 'fileBytes'],
  horizon: 3 * SECOND,
  opening: { time: 102 * MILLISECOND, speed: 0.05, beside: { connectionWindow: 1_000_000 } },
});
