/** What is said of a followed unit in any protocol. */
import type { Tracer } from '../../core/model/presentation/tracer.ts';

const lost = { en: '{message} from {from} to {to+} is lost.', zh: '{from} 发往 {to+} 的 {message} 丢失。' };

export const wayWords: Tracer['sentences'] = {
  hop: { en: '{node} forwards it to {to}.', zh: '{node} 把它转发给 {to}。' },
  'hop.paused': {
    en: 'Only the routing process of {node} is frozen, so its table still forwards it to {to}.',
    zh: '{node} 只是路由进程暂停，仍按转发表把它转发给 {to}。',
  },
  unread: { en: 'It waits unread at {node}.', zh: '它停在 {node}，无人读取。' },
  'lost.paused': { en: 'The frozen {node} does not read it.', zh: '{node} 已暂停，没有读取它。' },
  'holder.crash': { en: '{node} crashes while it has it.', zh: '它还在 {node} 上时，{node} 崩溃了。' },
  'caller.crash': { en: 'It is lost in the crash of {node}.', zh: '{node} 崩溃，它随之丢失。' },
  'holder.pause': { en: '{node} freezes while it has it.', zh: '它还在 {node} 上时，{node} 暂停了。' },
  'lost.cut': {
    en: '{message} for {to+} is lost at the cut {link+:link|links} {link+}.',
    zh: '发往 {to+} 的 {message} 在断开的链路 {link+} 上丢失。',
  },
  'lost.receiver-down': {
    en: '{node+} {node+:is|are} down, so {message} from {from+} is lost.',
    zh: '{node+} 已停机，{from+} 发来的 {message} 丢失。',
  },
  'lost.sender-down': lost,
  'lost.no-process': lost,
  'lost.removed': lost,
  'lost.checksum': lost,
  'lost.connection': {
    en: 'The connection from {from} to {to+} is down, so {message} does not get through.',
    zh: '{from} 到 {to+} 的连接不通，{message} 发不过去。',
  },
  'lost.hand': lost,
};

export const verdicts = {
  done: { en: 'Done after {delay}.', zh: '已完成，用时 {delay}。' },
  failed: { en: 'Failed after {delay}.', zh: '失败，历时 {delay}。' },
  lost: { en: 'Lost, although it was confirmed after {delay}.', zh: '已丢失，尽管它在 {delay} 后得到了确认。' },
  partly: { en: 'Handled by only {done} of {all} receivers.', zh: '{all} 个接收方中只有 {done} 个处理了它。' },
  unstarted: { en: 'Not started after {delay}.', zh: '过了 {delay} 仍未开始。' },
  refused: { en: 'Refused.', zh: '未被受理。' },
  waiting: { en: 'Still waiting after {delay}.', zh: '等了 {delay}，仍未完成。' },
};

export const queueLabel = (others: number) =>
  others === 0 ? { en: 'queued', zh: '排队中' } : { en: `${others} ahead on arrival`, zh: `入队时前面有 ${others} 个` };

/** Where most of the time went. */
export const shares = {
  transmission: { en: 'Transmission took {time}.', zh: '其中发送时延占 {time}。' },
  propagation: { en: 'Propagation on all its hops took {time}.', zh: '其中各跳的传播时延共占 {time}。' },
  queue: { en: 'It spent {time} in the queue at {where}.', zh: '其中 {time} 在 {where} 排队。' },
  work: { en: '{where} worked on it for {time}.', zh: '其中 {where} 处理了 {time}。' },
  timer: { en: 'It waited {time} for a timer at {where}.', zh: '其中 {time} 在等 {where} 的定时器。' },
  retry: { en: 'It waited {time} for {where} to retransmit.', zh: '其中 {time} 在等 {where} 重传。' },
  wait: { en: 'It waited {time} at {where}.', zh: '其中 {time} 在 {where} 等待。' },
};

/** The state at its end. */
export const facts = {
  queue: { en: 'It is still in the queue at {node}.', zh: '它还在 {node} 排队。' },
  work: { en: '{node} is still working on it.', zh: '{node} 还在处理它。' },
  'queue-then': { en: 'When it failed, it was in the queue at {node}.', zh: '失败时它还在 {node} 排队。' },
  'work-then': { en: 'When it failed, {node} was still working on it.', zh: '失败时 {node} 还在处理它。' },
  held: { en: 'It has not got from {node} to {to}.', zh: '它从 {node} 发出后，还没到达 {to}。' },
  before: {
    en: 'Before that, it waited {time} until {node} could send it.',
    zh: '在此之前，它等了 {time}，{node} 才能发出它。',
  },
  retries: { en: 'Its retry count is {count}.', zh: '它一共重试了 {count} 次。' },
  noConsumer: { en: 'It stays in a queue that has no consumer.', zh: '它留在一个没有消费者的队列里。' },
};
