import type { Pseudocode } from '../../../core/model/presentation/pseudocode.ts';

/**
 * The pseudocode that the page shows: Paxos for a log, with one Prepare for all slots (Lamport, "Paxos Made Simple",
 * section 3).
 */
export const pseudocode: Pseudocode = {
  listings: [
    {
      title: { en: 'Leader', zh: '领导者' },
      lines: [
        {
          code: { en: 'b = a higher ballot, send Prepare(b)', zh: 'b = 更大的编号，send Prepare(b)' },
          notes: ['multi-paxos.campaign'],
          variables: { b: '{ballot}', slot: '{slot}' },
        },
        {
          code: { en: 'wait for a majority of promises', zh: 'wait 多数派的承诺' },
          notes: ['multi-paxos.promised'],
          variables: { promises: '{promises}', majority: '{majority}' },
        },
        {
          code: { en: 'propose reported values, fill gaps', zh: '重提已接受的值，用空操作补洞' },
          notes: ['multi-paxos.leader'],
          variables: { b: '{ballot}', gaps: '{gaps}' },
        },
        {
          code: { en: 'on a command: send Accept(b, next slot)', zh: 'on 命令: send Accept(b, 下一个槽位)' },
          notes: ['multi-paxos.propose'],
          variables: { b: '{ballot}', slot: '{slot}' },
        },
        {
          code: { en: 'on Accepted(slot): count it', zh: 'on Accepted(slot): 计数' },
          notes: ['multi-paxos.accepted'],
          variables: { slot: '{slot}', count: '{accepts}', majority: '{majority}' },
        },
        {
          code: { en: '  if a majority: the slot is chosen', zh: '  if 达到多数派: 该槽位被选定' },
          notes: ['multi-paxos.chosen'],
          variables: { slot: '{slot}' },
        },
        {
          code: { en: 'on a higher ballot: follow', zh: 'on 更大的编号: 转为跟随者' },
          notes: ['multi-paxos.step-down'],
          variables: { b: '{ballot}' },
        },
      ],
    },
    {
      title: { en: 'Every server', zh: '每台服务器' },
      lines: [
        {
          code: { en: 'on a message: if b < promised: refuse', zh: 'on 消息: if b < promised: 拒绝' },
          notes: ['multi-paxos.prepare-refused', 'multi-paxos.old-leader'],
          variables: { b: '{ballot}', promised: '{promised}' },
        },
        {
          code: {
            en: 'on Prepare(b): promised = b, report slots',
            zh: 'on Prepare(b): promised = b，回复已接受的槽位',
          },
          notes: ['multi-paxos.promise'],
          variables: { b: '{ballot}' },
        },
        {
          code: { en: 'on Accept(b, slot, v): log[slot] = (b, v)', zh: 'on Accept(b, slot, v): log[slot] = (b, v)' },
          notes: ['multi-paxos.accept'],
          variables: { b: '{ballot}', slot: '{slot}' },
        },
        {
          code: { en: 'if chosen slots are missing: fetch them', zh: 'if 缺少已选定的槽位: 向领导者索取' },
          notes: ['multi-paxos.fetch'],
          variables: { slot: '{slot}', chosen: '{chosen}' },
        },
        {
          code: { en: 'apply chosen slots in order', zh: '按顺序执行已选定的槽位' },
          notes: ['multi-paxos.apply'],
          variables: { slot: '{slot}' },
        },
      ],
    },
  ],
};
