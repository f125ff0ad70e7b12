import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { webScenario } from './build.ts';

/** The request that every tutorial begins with, and what a server says to it. */
export const post = webScenario({
  id: 'message-post',
  text: {
    en: {
      title: 'HTTP: posting an order as JSON',
      watch:
        'The browser C has loaded a form and posts an order to S: first headers with the type and length of the body, then the JSON. In A the order is valid, and S answers 201 Created with its address. In B a quotation mark is missing, and S answers 400 Bad Request. Click the request to see its bytes.',
      try: 'Crash S in A just after it has stored the order: the response is lost, and C cannot know whether it was stored. Then turn off the rule that a POST is not retried automatically, and count the orders.',
    },
    zh: {
      title: 'HTTP：用 JSON 提交订单',
      watch:
        '浏览器 C 加载了表单，然后向 S 提交订单：先发头部，注明正文的类型和长度，再发 JSON 正文。A 的订单正确，S 返回 201 Created，并给出订单的地址；B 少了一个引号，S 返回 400 Bad Request。点开请求可以看到它的字节。',
      try: '在 A 里等 S 刚保存订单时让它崩溃：响应丢了，C 不知道订单是否已保存。再关掉“POST 不会自动重发”这条规则，数一数有几份订单。',
    },
  },
  suggestion: {
    label: { en: 'Crash and restart S', zh: '让 S 崩溃并重启' },
    in: 'A',
    at: { note: 'http.made' },
    do: [
      { kind: 'crash', node: 'S' },
      { kind: 'restart', node: 'S' },
    ],
    expect: ['done < before'],
  },
  config: { pageBytes: 900, fileBytes: [], making: [0, 40 * MILLISECOND], posts: '{"sku":"tea","qty":2}' },
  parameters: ['posts', 'postedAs', 'making', 'version'],
  horizon: 2 * SECOND,
  opening: { time: 110 * MILLISECOND, speed: 0.02, beside: { posts: '{"sku":"tea,"qty":2}' } },
});
