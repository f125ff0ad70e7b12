import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted } from '../../../shared/scenarios/builder.ts';
import { webScenario } from './build.ts';

/** A page that comes into being line by line: its length is known only at its end. */
export const chunks = webScenario({
  id: 'message-chunks',
  text: {
    en: {
      title: 'HTTP chunked encoding: send before the end is known',
      watch:
        'The server S prepares a report, a part every 40 ms, and knows its length only at the end. In A it sends each part at once as a chunk with its own length, and 40 ms after the last an empty one. In B it buffers all parts until it knows the total length, and the browser C sees nothing until then.',
      try: 'Cut the link after some chunks. The last chunk, which has length 0, never comes, so C goes on waiting, and does not take the report for complete.',
    },
    zh: {
      title: 'HTTP 分块传输：长度未知也能先发',
      watch:
        '服务器 S 每 40 ms 写好报告的一部分，到最后才知道总长度。A 里每写好一部分就立刻作为分块发出，并注明它自己的长度，最后再隔 40 ms 发一个空分块；B 里要全部写完、算出总长度才发送，在那之前浏览器 C 什么也看不到。',
      try: '收到几个分块后切断链路。长度为 0 的最后一个分块没有来，C 就一直等下去，不会把报告当成完整的。',
    },
  },
  suggestion: {
    at: 250 * MILLISECOND,
    do: [{ kind: 'cut', link: 'C-S' }],
    expect: [noted('http.complete', {}, { to: 0 })],
  },
  config: { body: 'chunked', pageBytes: 10_600, fileBytes: [], pieceBytes: 1100, pieceInterval: 40 * MILLISECOND },
  parameters: ['body', 'pageBytes', 'pieceInterval'],
  horizon: SECOND,
  opening: { time: 70 * MILLISECOND, speed: 0.05, beside: { body: 'buffered' } },
});
