import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** 对域名解析的说明。 */
export const texts = {
  'dns.message.Response': 'DNS 应答',
  'dns.message.Query': 'DNS 查询',
  'dns.ask.sentence': '<n>{node}</n> 向解析器 <n>{resolver}</n> 查询 <b>{name}</b> 的地址。',
  'dns.ask.why': '<v>查询</v>只是一个 UDP 数据报，不需要建立连接',
  'dns.ask.sentence_again': '<n>{node}</n> 没有收到 <n>{resolver}</n> 的响应，再次查询 <b>{name}</b>。',
  'dns.ask.why_again': '<v>已等待</v>= <b>{waited}</b> ms；第 <b>{attempt}</b> 次，最多 <b>{attempts}</b> 次',
  'dns.recurse.sentence': '<n>{node}</n> 的缓存里没有 <b>{name}</b>，于是向域名服务器查询。',
  'dns.recurse.why': '<v>用时</v>= <b>{takes}</b> ms',
  'dns.answer.sentence': '<n>{node}</n> 告诉 <n>{to}</n>：<b>{name}</b> 解析为 <n>{host}</n> 的地址。',
  'dns.answer.sentence_none': '<n>{node}</n> 告诉 <n>{to}</n>：域名 <b>{name}</b> 不存在（NXDOMAIN）。',
  'dns.found.sentence': '<n>{node}</n> 得到了 <b>{name}</b> 的地址，可以连接 <n>{host}</n> 了。',
  'dns.found.sentence_none': '<n>{node}</n> 没有得到 <b>{name}</b> 的地址，无法建立连接。',
  'dns.found.why': '<v>解析用时</v>= <b>{took}</b> ms',
  'dns.timer.again.next': '{node} 的查询超时',
  'dns.timer.recursion.next': '{node} 收到域名服务器的响应',
  'dns.node.host': '主机',
  'setting.dns.recursion': '未命中缓存时的解析用时',
  'setting.dns.timeout': '查询的超时时间',
} as const satisfies Translation<typeof english>;
