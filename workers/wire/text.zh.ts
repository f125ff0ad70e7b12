import type { texts as english } from './text.en.ts';

export const texts: { readonly [key in keyof typeof english]: string } = {
  'wire.short': '第 {offset} 字节，{field}：报文在此中断，还缺 {missing} 个字节',
  'wire.left': '第 {offset} 字节：报文应在此结束，却多出 {left} 个字节',
  'wire.value': '第 {offset} 字节，{field}：读到 {value}，应为 {expected}',
  'wire.deep': '第 {offset} 字节，{field}：嵌套超过 {maximum} 层',
  'wire.absent': '{field}：缺少此字段，应为 {expected}',
  'wire.field': '{field}：给出的是 {value}，应为 {expected}',
};
