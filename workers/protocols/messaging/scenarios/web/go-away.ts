import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { violates } from '../../../shared/scenarios/builder.ts';
import { webScenario } from './build.ts';

/** A server is replaced while a page loads: which requests can be sent again without doing anything twice? */
export const goAway = webScenario({
  id: 'message-go-away',
  text: {
    en: {
      title: 'HTTP/2 GOAWAY: which requests can be retried?',
      watch:
        'The server S shuts down while the browser C is still requesting files. Its GOAWAY names the last stream that it will process. Requests on higher streams were certainly not processed, so C sends them again, to T. In B, S gives 60 ms of notice, and no request is sent twice.',
      try: 'Turn off the rule about requests that are sent again: C repeats every unanswered request. Which check fails, and what if one of them were a payment?',
    },
    zh: {
      title: 'HTTP/2 GOAWAY：哪些请求可以重试？',
      watch:
        '浏览器 C 还在请求文件，服务器 S 就要关闭了。它的 GOAWAY 注明它会处理的最后一个流：流编号更大的请求肯定没有处理过，C 就把它们重新发给 T。B 里 S 提前 60 ms 预告，没有一个请求要发两次。',
      try: '关掉关于重发请求的规则：C 会重发所有未完成的请求。哪项检查会失败？如果其中有付款请求，又会怎样？',
    },
  },
  suggestion: { bugs: ['all-asked-again'], expect: [violates('http.answered-once')] },
  spare: 'T',
  config: {
    version: '2',
    pageBytes: 2000,
    fileBytes: [9000, 9000, 9000, 9000, 9000, 9000],
    making: [0, 40 * MILLISECOND],
    findInterval: 15 * MILLISECOND,
    goAwayAt: 165 * MILLISECOND,
  },
  parameters: ['goAwayAt', 'goAwayNotice', 'findInterval', 'making'],
  horizon: 2 * SECOND,
  opening: { time: 100 * MILLISECOND, speed: 0.02, beside: { goAwayNotice: 60 * MILLISECOND } },
});
