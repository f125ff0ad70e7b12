import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { socketScenario } from './build.ts';

/** Five writes of one byte, 15 ms apart, on a link of 25 ms: what leaves when. */
export const hello = socketScenario({
  id: 'message-hello',
  text: {
    en: {
      title: 'TCP: hello over a socket, byte by byte',
      watch:
        'The program on C writes the word “hello” one byte at a time. The first byte leaves at once. The next ones wait until it is acknowledged, and then travel together. The last one does not wait, because the program closes the connection: five writes have become three segments.',
      try: 'Run it again with Nagle’s algorithm off. Now each byte has a segment of its own: how many bytes of headers does each one cost?',
    },
    zh: {
      title: 'TCP：逐字节发送 hello',
      watch:
        'C 上的程序把 hello 一个字节一个字节地写出去。第一个字节立刻发出；后面的要等它得到确认，再一起发出。最后一个不用等，因为程序接着就关闭了连接：五次写入变成了三个报文段。',
      try: '关掉 Nagle 算法重新运行。现在每个字节各占一个报文段：每个字节的头部开销是多少？',
    },
  },
  suggestion: { set: { nagle: false }, expect: ['dataSegmentsSent = 5'] },
  config: { text: 'hello', writeBytes: 1, writeInterval: 15 * MILLISECOND },
  parameters: ['text', 'writeBytes', 'writeInterval', 'nagle', 'delayedAck'],
  horizon: 2 * SECOND,
  opening: { time: 48 * MILLISECOND, speed: 0.01, select: 'C' },
});
