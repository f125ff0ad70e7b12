import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

export const texts = {
  'own.node': '节点',
  'own.label': '{text}',
  'own.panel.state': '状态',
  'own.note.sentence': '{zh}',
  'own.step.sentence': '<n>{node}</n> 执行了一步算法。',
  'own.step.sentence_start': '<n>{node}</n> 启动。',
  'own.step.sentence_start-sends': '<n>{node}</n> 启动，并向 {to} 发送 {sent}。',
  'own.step.sentence_receive': '<n>{node}</n> 收到 <n>{from}</n> 发来的 {input}。',
  'own.step.sentence_receive-sends': '<n>{node}</n> 收到 <n>{from}</n> 发来的 {input}，并向 {to} 发送 {sent}。',
  'own.step.sentence_expire': '<n>{node}</n> 的定时器 {input} 到期。',
  'own.step.sentence_expire-sends': '<n>{node}</n> 的定时器 {input} 到期，向 {to} 发送 {sent}。',
  'own.step.sentence_request': '<n>{node}</n> 处理请求 {input}。',
  'own.step.sentence_request-sends': '<n>{node}</n> 处理请求 {input}，向 {to} 发送 {sent}。',
  'own.step.sentence_link': '<n>{node}</n> 发现链路 {input} 的状态变了。',
  'own.step.sentence_link-sends': '<n>{node}</n> 发现链路 {input} 的状态变了，向 {to} 发送 {sent}。',
  'own.step.why': '<v>变化</v> <b>{changes}</b>',
  'role.own-leader': '领导者',
  'role.own-candidate': '候选者',
  'role.own-active': '活跃',
  'role.own-done': '已完成',
  'metric.algorithmMessages': '发出的消息',
  'metric.algorithmMessages.how': '节点发给自己的消息也算在内。',
} as const satisfies Translation<typeof english>;
