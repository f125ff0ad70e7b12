/** 页面各处通用的小控件的文字。 */
export const texts = {
  'kit.close': '关闭',
  'kit.number': '请输入 {min} 到 {max} 之间的数，例如 1.5。',
  'kit.whole-number': '请输入 {min} 到 {max} 之间的整数。',
  'kit.missing': '页面有一部分没能加载：服务器没有响应。',
  'kit.missing.answers': '页面有一部分没能加载。服务器上可能有了新版本；重新加载页面时，你的运行会保留。',
  'kit.failed': '页面有一部分出错了：{reason}。',
  'kit.try-again': '再试一次',
  'kit.load-page': '重新加载页面',
} as const;
