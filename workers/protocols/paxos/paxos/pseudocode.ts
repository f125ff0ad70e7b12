import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/** The pseudocode that the page shows for single-decree Paxos (Lamport, "Paxos Made Simple", section 2). */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'Proposer', zh: '提议者' },
      lines: [
        {
          code: { en: 'b = a higher ballot, send Prepare(b)', zh: 'b = 更大的编号，send Prepare(b)' },
          notes: ['paxos.prepare', 'paxos.prepare-again'],
          variables: { b: '{ballot}', own: '{value}' },
        },
        {
          code: { en: 'wait for a majority of promises', zh: 'wait 多数派的承诺' },
          notes: ['paxos.promised'],
          variables: { b: '{ballot}', promises: '{promises}', majority: '{majority}' },
        },
        { code: { en: 'if any reports an accepted value:', zh: 'if 有人已接受过某个值:' } },
        {
          code: { en: '  send Accept(b, the newest of them)', zh: '  send Accept(b, 其中编号最大的值)' },
          notes: ['paxos.adopt'],
          variables: { b: '{ballot}', v: '{value}', own: '{own}' },
        },
        {
          code: { en: 'else: send Accept(b, own value)', zh: 'else: send Accept(b, 自己的值)' },
          notes: ['paxos.ask'],
          variables: { b: '{ballot}', v: '{value}' },
        },
        {
          code: { en: 'on a refusal: start again', zh: 'on 被拒绝: 从头再来' },
          notes: ['paxos.outdone', 'paxos.back-off'],
          variables: { b: '{ballot}', promised: '{promised}' },
        },
      ],
    },
    {
      title: { en: 'Acceptor', zh: '接受者' },
      lines: [
        {
          code: { en: 'on Prepare(b): if b ≤ promised: refuse', zh: 'on Prepare(b): if b ≤ promised: 拒绝' },
          notes: ['paxos.prepare-refused'],
          variables: { b: '{ballot}', promised: '{promised}' },
        },
        {
          code: { en: '  promised = b, report accepted', zh: '  promised = b，回复已接受的值' },
          notes: ['paxos.promise', 'paxos.promise-accepted'],
          variables: { b: '{ballot}' },
        },
        {
          code: { en: 'on Accept(b, v): if b < promised: refuse', zh: 'on Accept(b, v): if b < promised: 拒绝' },
          notes: ['paxos.accept-refused'],
          variables: { b: '{ballot}', v: '{value}', promised: '{promised}' },
        },
        { code: '  accepted = (b, v)', notes: ['paxos.accept'], variables: { b: '{ballot}', v: '{value}' } },
      ],
    },
    {
      title: { en: 'Learner', zh: '学习者' },
      lines: [
        {
          code: { en: 'on Accepted(b, v): count it', zh: 'on Accepted(b, v): 计数' },
          notes: ['paxos.accepted'],
          variables: { b: '{ballot}', v: '{value}', count: '{accepts}', majority: '{majority}' },
        },
        {
          code: { en: '  if a majority: v is chosen', zh: '  if 达到多数派: v 被选定' },
          notes: ['paxos.chosen'],
          variables: { b: '{ballot}', v: '{value}' },
        },
        {
          code: { en: 'on Chosen(b, v): learn v', zh: 'on Chosen(b, v): 得知 v 已被选定' },
          notes: ['paxos.learn'],
          variables: { b: '{ballot}', v: '{value}' },
        },
      ],
    },
  ],
};
