import { say, type FamilySteps, type StepLabel } from '../../core/model/presentation/key-steps.ts';
import {
  completeSteps,
  labelled,
  step,
  withAndWithout,
  type Where,
  type Words,
} from '../shared/scenarios/key-steps.ts';

/** A call of one of the algorithm's handlers. */
const handler = (where: Where, ...words: Words) => step('own.step', where, ...words);
/** A note that the algorithm writes itself. */
const ownNote = (key: string, ...words: Words) => step('own.note', { key }, ...words);

const flooded = handler(
  { form: 'receive-sends' },
  '{node} gets the message for the first time, and passes it on to {to}.',
  '{node} 第一次收到消息，转发给 {to}。',
);
const floodEnds = handler(
  { node: 'n9' },
  'The message reaches the far corner n9, through {from}.',
  '消息经 {from} 到达最远的 n9。',
);
const explores = handler(
  { form: 'receive-sends' },
  '{node} takes {from} as its parent, and sends explorers to {to}.',
  '{node} 认 {from} 为父节点，再向 {to} 发出探索消息。',
);
const echoesEarly = labelled(
  ['waits for no neighbour', '不等邻居'],
  handler(
    { form: 'receive-sends' },
    '{node} echoes to {from} at once, and so counts only itself.',
    '{node} 立即向 {from} 返回回声，只数到了自己。',
  ),
);
const learnsWinner = handler(
  { input: 'Won' },
  '{node} learns that n6 leads, and tells {to}.',
  '{node} 得知 n6 当选，转告 {to}。',
);
const missesLeader = handler(
  { form: 'expire-sends', node: 'n2' },
  '{node} hears no leader, and challenges the higher nodes {to}.',
  '{node} 收不到领导者的心跳，向编号更大的 {to} 发起选举。',
);
const sendsClock = handler(
  { form: 'expire-sends' },
  '{node} counts an event, and sends its clock to {to}.',
  '{node} 把自己的计数加一，随消息把时钟发给 {to}。',
);
const asksToEnter = handler(
  { form: 'expire-sends' },
  '{node} asks {to} for permission to enter.',
  '{node} 向 {to} 请求进入临界区。',
);
const transfers = handler(
  { form: 'expire-sends', node: 'n2', since: 0.07 },
  'n2 sends 15 to n1. On the way, the money is in no balance.',
  'n2 向 n1 转账 15。这笔钱在途中，不在任何一家的余额里。',
);
const snapshotBegins = handler(
  { input: 'snapshot' },
  'n1 records its balance, and sends markers to {to}.',
  'n1 记下余额，向 {to} 发出标记。',
  'A marker separates what was sent before the snapshot from what is sent after it.',
  '标记把快照之前和之后发出的转账分开。',
);
const markersArrive = handler(
  { input: 'Marker', notes: 2 },
  '{node+} get the marker, record their balances, and send markers too.',
  '{node+} 收到标记，记下余额，也发出标记。',
);
const ackLost = step(
  'lost.loss',
  'B has packet 5, but its {message} is lost.',
  'B 收到了分组 5，但确认 {message} 丢了。',
);
const dataLost = step('lost.loss', { to: 'B' });
const writeMissed = step('lost.loss', { to: 'r1' }, 'The write of version 2 to r1 is lost.', '发给 r1 的版本 2 丢了。');
const passedOn = handler(
  { form: 'receive-sends' },
  '{node} stores the write, and passes it on to {to}.',
  '{node} 保存这次写入，再传给 {to}。',
);
const costRises = step('action.set-link', 'The cost of x–y rises from 4 to 60.', 'x–y 的开销从 4 涨到 60。');
const countedApart = [ownNote('plus'), 'action.partition', ownNote('minus'), 'action.heal'] as const;
const toldA = handler(
  { node: 'n2', input: 'Pre-prepare' },
  'The lying n1 proposes A to n2.',
  '说谎的 n1 向 n2 提议 A。',
);
const toldB = handler({ node: 'n4', input: 'Pre-prepare' }, 'To n4 it proposes B.', '它向 n4 提议的却是 B。');
const lostState = say(
  'Each message carries the whole state, so any later one makes up for it, also through a third node.',
  '每条消息都带着完整状态，之后任何一条都能补上，经别的节点转达也行。',
);
const lostClock = say(
  'A clock learns of another node’s events only from the messages that arrive.',
  '时钟只能从收到的消息得知其他节点的事件。',
);

const noteLabels: { readonly [note: string]: StepLabel } = {
  'flooding: duplicate': ['seen before: dropped', '已收过：丢弃'],
  'ring-election: won': ['own id came back', '收回了自己的编号'],
  'bully: halts': ['no higher node answers', '更大的节点都没应答'],
  'lamport-clocks: ignored': ['ignores the sender’s clock', '不理会发送方的时钟'],
  'ricart-agrawala: wins the tie': ['same clock: lower id first', '时间戳相同：编号小的优先'],
  'go-back-n: discards': ['out of order: discarded', '乱序：丢弃'],
  'go-back-n: goes back': ['timeout: resends the window', '超时：重发整个窗口'],
  'selective-repeat: repeats': ['timeout: resends one', '超时：只重发一个'],
  'crdt-counter: plus': ['+1'],
  'crdt-counter: minus': ['−1'],
};

export const keySteps: FamilySteps = {
  labels: {
    'own.note': ({ key }, protocol) => noteLabels[`${protocol}: ${String(key)}`],
  },
  sentences: {
    'own.step_receive': say('{node} gets {input} from {from}.', '{node} 收到 {from} 的 {input}。'),
    'own.step_receive-sends': say(
      '{node} gets {input} from {from}, and sends {sent} to {to}.',
      '{node} 收到 {from} 的 {input}，向 {to} 发送 {sent}。',
    ),
    'own.step_expire-sends': say(
      '{node} sends {sent} to {to}.',
      '{node} 向 {to} 发送 {sent}。',
      'Its timer “{input}” has expired.',
      '它的定时器“{input}”到期了。',
    ),
    'lost_bellman-ford': say(
      'A node hears a neighbour’s distances only when they change.',
      '只有距离变了，邻居才会再发一次。',
    ),
    lost_bully: say(
      'A node that hears nothing from any higher node takes them for dead, and takes over.',
      '编号更大的节点都没有回应时，节点就当它们已停机，自己接任。',
    ),
    'lost_chain-replication': say(
      'A node skips any server that it cannot reach. The client repeats a write until a tail confirms it.',
      '节点会跳过联系不上的服务器；客户端反复重发，直到链尾确认。',
    ),
    'lost_chandy-lamport': say(
      'Nothing is sent again. A node’s snapshot is complete only with a marker from every neighbour.',
      '消息不会重发，而节点要收齐所有邻居的标记才能完成快照。',
    ),
    lost_chord: say(
      'Here nobody repairs a finger table or asks again, so the lookup ends.',
      '这里不修复指针表，也不重试，这次查找就此中断。',
    ),
    lost_echo: say(
      'A node must wait for every neighbour before it echoes, and its parent waits for that echo.',
      '节点要等齐所有邻居才能返回回声，它的父节点也只能跟着等。',
    ),
    lost_flooding: say(
      'Nothing is sent again, but any other path can still bring the message.',
      '消息不会重发，但只要还有别的路，就仍能传到。',
    ),
    'lost_go-back-n': say(
      'Without an acknowledgement the window cannot move, and a timeout resends all of it.',
      '收不到确认，窗口就不能滑动；超时后整个窗口重发。',
    ),
    lost_pbft: say(
      'Nothing is sent again. A replica needs the primary’s proposal, and a quorum that agrees with it.',
      '消息不会重发。副本既要收到主节点的提议，又要得到法定人数的一致确认。',
    ),
    lost_quorums: say(
      'The client does not wait for all replicas: only for W to write, and for R to read.',
      '客户端不必等齐所有副本：写入等 W 个，读取等 R 个。',
    ),
    'lost_ricart-agrawala': say(
      'A node needs everybody’s permission to enter, and never asks twice.',
      '节点要得到所有人的许可才能进入，而且不会再问第二次。',
    ),
    'lost_ring-election': say(
      'A message must go all the way round the ring, and nobody sends it again.',
      '消息必须绕环一整圈，丢了也没人重发。',
    ),
    'lost_selective-repeat': say(
      'Each packet is resent until it is acknowledged. The window waits for the oldest.',
      '每个包都会重发到确认为止，窗口停在最早未确认的包上。',
    ),
    'lost_crdt-counter': lostState,
    'lost_crdt-set': lostState,
    'lost_lamport-clocks': lostClock,
    'lost_vector-clocks': lostClock,
  },
  named: completeSteps({
    'algorithm-flooding': {
      stepsBefore: [flooded, flooded, ownNote('duplicate'), floodEnds],
      steps: [
        'action.cut',
        flooded,
        'lost.cut',
        handler({ node: 'n5' }, 'n5 gets the message from {from} instead.', 'n5 改从 {from} 那里收到了消息。'),
        ownNote('duplicate'),
        floodEnds,
      ],
    },
    'algorithm-echo': {
      answerAt: 'last-step',
      stepsBefore: [
        explores,
        explores,
        handler(
          { sent: 'Echo' },
          '{node} has heard from all neighbours, and echoes to its parent {to}.',
          '{node} 等齐了所有邻居，向父节点 {to} 返回回声。',
        ),
        handler(
          { input: 'Echo', sent: 'Echo' },
          '{node} adds the count of {from} to its own, and echoes to {to}.',
          '{node} 加上 {from} 数到的节点，向 {to} 返回回声。',
        ),
        ownNote('counted'),
      ],
      steps: [echoesEarly, echoesEarly, ownNote('counted')],
    },
    'algorithm-ring-election': {
      stepsBefore: [
        ownNote('swallowed'),
        handler(
          { form: 'receive-sends' },
          '{node} passes the higher id n6 on to {to}.',
          'n6 的编号更大，{node} 把它传给 {to}。',
        ),
        handler(
          { form: 'receive-sends', node: 'n5' },
          'Only the id n6 gets past every node.',
          '只有编号 n6 通过了每个节点。',
        ),
        ownNote('won'),
        learnsWinner,
      ],
      steps: [
        'action.crash',
        ownNote('won'),
        learnsWinner,
        step(
          'lost.no-route',
          '{node} cannot pass the result to the dead {to}, so n4 and n5 never get it.',
          '{to} 已停机，{node} 传不下去，n4 和 n5 无从得知结果。',
        ),
      ],
    },
    'algorithm-bully': {
      stepsBefore: [
        handler(
          { form: 'receive-sends' },
          '{from} calls an election, and the higher {node} answers that it takes over.',
          '{from} 发起选举，编号更大的 {node} 应答并接手。',
        ),
        ownNote('halts'),
        ownNote('won'),
        'action.crash',
        missesLeader,
        ownNote('halts'),
        ownNote('won'),
      ],
      steps: ['action.partition', missesLeader, ownNote('halts'), ownNote('won')],
    },
    'algorithm-lamport-clocks': {
      stepsBefore: [sendsClock, 'own.note', 'own.note', 'own.note'],
      steps: [
        sendsClock,
        'own.note',
        sendsClock,
        handler(
          { node: 'n2', form: 'receive' },
          'Sent at 2, received at 2: the numbers do not tell which came first.',
          '发送的编号是 2，接收也是 2，分不出谁先谁后。',
        ),
      ],
    },
    'algorithm-vector-clocks': {
      stepsBefore: [sendsClock, ownNote('after'), sendsClock, ownNote('concurrent')],
      steps: [
        sendsClock,
        ownNote(
          'after',
          '{node} copies the count of n3, and so knows of its event.',
          '{node} 抄下 n3 的计数，从而得知它的那个事件。',
        ),
        handler(
          { form: 'expire-sends', since: 0.09 },
          'n1 sends [3,0,1] to n2: the 1 is the event of n3.',
          'n1 把 [3,0,1] 发给 n2，其中的 1 是 n3 的那个事件。',
        ),
        labelled(
          ['copies only the entry of {from}', '只取 {from} 的分量'],
          handler(
            { form: 'receive', since: 0.108 },
            '{node} takes only the entry of {from}, and misses what {from} had heard.',
            '{node} 只取 {from} 自己的分量，漏掉了 {from} 从别处得知的事件。',
          ),
        ),
      ],
    },
    'algorithm-ricart-agrawala': {
      stepsBefore: [
        asksToEnter,
        ownNote('wins the tie'),
        handler(
          { form: 'receive-sends' },
          'The request of {from} goes first, so {node} replies at once.',
          '{from} 的请求排在前面，{node} 立即回复。',
        ),
        ownNote('enters'),
        handler(
          { form: 'expire-sends', node: 'n1' },
          'n1 leaves, and sends {to} the replies that it has held back.',
          'n1 离开临界区，把暂缓的回复发给 {to}。',
        ),
        ownNote('enters'),
      ],
      steps: [
        'action.crash',
        asksToEnter,
        'own.note',
        'lost.receiver-down',
        handler(
          { node: 'n1', input: 'Reply' },
          'n1 has the reply of n2, and waits for ever for that of n3.',
          'n1 收到了 n2 的回复，却永远等不到 n3 的。',
        ),
      ],
    },
    'algorithm-chandy-lamport': {
      answerAt: 'last-step',
      stepsBefore: [
        transfers,
        snapshotBegins,
        handler(
          { node: 'n1', from: 'n2', input: 'Transfer' },
          'The 15 arrive ahead of the marker of n2, so n1 records them as in flight.',
          '这 15 比 n2 的标记先到，n1 把它记为在途。',
        ),
        markersArrive,
        handler(
          { input: 'Marker', notes: 4 },
          'A marker has come over every channel: the snapshot is complete.',
          '每条通道都收到了标记，快照完成。',
        ),
      ],
      steps: [
        transfers,
        snapshotBegins,
        labelled(
          ['15 not in the snapshot', '这 15 未计入快照'],
          handler(
            { node: 'n1', from: 'n2', input: 'Transfer' },
            'The 15 arrive after n1 has recorded its balance, and the snapshot ignores them.',
            '这 15 在 n1 记下余额之后才到，没有计入快照。',
          ),
        ),
        markersArrive,
        step(
          'check.the snapshot has all the money',
          'All markers have arrived, and the snapshot lacks the money that was in flight.',
          '标记全部到达，快照里却少了在途的钱。',
        ),
      ],
    },
    'algorithm-bellman-ford': {
      stepsBefore: [
        costRises,
        handler(
          { node: 'y' },
          'y believes that z still has a short way to x, and counts 6.',
          'y 以为 z 还有到 x 的近路，把距离记为 6。',
        ),
        handler(
          { form: 'receive-sends', node: 'z' },
          'The way of z leads through y, so z counts 7.',
          'z 的路径其实经过 y，于是 z 记为 7。',
        ),
        handler(
          { form: 'receive-sends', notes: 40 },
          '{node+} keep raising each other’s distance, forty more times.',
          '{node+} 互相抬高距离，又来回了四十次。',
        ),
      ],
      steps: [
        costRises,
        labelled(
          ['to x: via z ∞, direct 60', '到 x：经 z 为 ∞，直连 60'],
          handler(
            { node: 'y' },
            'z has offered y no way back, so y takes the direct link at 60.',
            'z 没有向 y 通告绕回去的路，y 改走开销 60 的直连链路。',
          ),
        ),
        handler(
          { form: 'receive-sends', node: 'z' },
          'z takes its own link to x, at 50.',
          'z 改走自己到 x 的链路，距离为 50。',
        ),
        handler({ form: 'receive-sends', node: 'y' }, 'y goes through z, at 51.', 'y 改经 z，距离为 51。'),
      ],
    },
    'algorithm-go-back-n': withAndWithout([
      'lost.loss',
      ownNote('discards'),
      ownNote('goes back'),
      handler({ node: 'B' }, 'Packet 2 arrives at last, and B accepts it.', '分组 2 终于到达，B 收下了它。'),
    ]),
    'algorithm-selective-repeat': {
      stepsBefore: [
        ackLost,
        ownNote('repeats'),
        dataLost,
        ownNote('buffers'),
        ownNote('repeats', 'A resends only the missing packet 10.', 'A 只重发缺失的分组 10。'),
        handler(
          { node: 'B' },
          'Packet 10 closes the gap, and B delivers 10 to 13 in order.',
          '分组 10 补上缺口，B 按序交付 10 到 13。',
        ),
      ],
      steps: [
        ackLost,
        ownNote('repeats'),
        handler({ node: 'B' }, 'B delivers packet 5 a second time, after 8.', 'B 在分组 8 之后又交付了一次分组 5。'),
        dataLost,
        handler(
          { node: 'B', since: 0.6, notes: 2 },
          'B has delivered 11, 12 and 13 without waiting for 10.',
          'B 不等分组 10，就交付了 11、12 和 13。',
        ),
        ownNote('repeats', 'A resends only the missing packet 10.', 'A 只重发缺失的分组 10。'),
        handler(
          { node: 'B' },
          'B delivers packet 10 after 13: out of order.',
          '分组 10 排在 13 之后才交付，顺序乱了。',
        ),
      ],
    },
    'algorithm-quorums': {
      stepsBefore: [
        handler({ input: 'Write', notes: 3 }, '{node+} store version 1.', '{node+} 保存了版本 1。'),
        handler(
          { sent: 'Read' },
          'Two replies complete the write, and the client begins a read.',
          '收到两个确认，写入完成，client 开始读取。',
        ),
        ownNote('reads'),
        writeMissed,
        ownNote('reads', 'Of two versions, client takes the newer.', '两个版本中，client 取较新的。'),
        ownNote('repaired'),
      ],
      steps: [
        writeMissed,
        labelled(
          ['one reply is enough', '一个回复就算写成'],
          handler(
            { sent: 'Read' },
            'The reply of {from} alone completes the write, and the client begins a read.',
            '只凭 {from} 的确认，写入就算完成，client 开始读取。',
          ),
        ),
        handler({ node: 'r1' }, 'r1 answers with its old version 1.', 'r1 用旧的版本 1 作答。'),
        step(
          'check.a read sees the last write',
          'The client waits for no second answer, and reads 1 after writing 2.',
          'client 不等第二个回复：刚写入 2，却读到 1。',
        ),
      ],
    },
    'algorithm-chain-replication': {
      stepsBefore: [
        passedOn,
        passedOn,
        passedOn,
        ownNote('confirms'),
        'action.crash',
        handler(
          { form: 'receive-sends', node: 's1' },
          's1 skips the dead s2, and passes the next write to {to}.',
          's1 跳过停机的 s2，把下一次写入传给 {to}。',
        ),
        ownNote('confirms', 'The shorter chain confirms writes again.', '缩短后的链又能确认写入了。'),
      ],
      steps: [
        'action.restart',
        labelled(
          ['missed writes not copied', '未补上错过的写入'],
          handler(
            { form: 'start' },
            's2 is back in the chain, without the writes that it has missed.',
            's2 回到链上，却缺少停机期间的写入。',
          ),
        ),
        handler(
          { node: 's2', input: 'Write' },
          's2 jumps from write 5 to write 10: it never gets those between.',
          's2 从写入 5 直接跳到写入 10，中间的再也收不到。',
        ),
      ],
    },
    'algorithm-chord': {
      stepsBefore: [ownNote('forwards'), ownNote('forwards'), ownNote('found')],
      steps: [
        handler(
          { form: 'expire-sends' },
          'N8 asks {to}, its last finger before key 54, who owns that key.',
          'N8 询问键 54 之前最近的指针 {to}：这个键归谁？',
        ),
        labelled(
          ['asks no further', '不再往下问'],
          handler(
            { form: 'receive-sends' },
            'N42 does not ask further, and names its own successor N48.',
            'N42 不再往下问，直接回答自己的后继 N48。',
          ),
        ),
        handler(
          { input: 'Found' },
          'N8 takes N48 for the owner, but key 54 belongs to N56.',
          'N8 以为键 54 归 N48，其实它归 N56。',
          'A key belongs to the first node at or after it on the ring.',
          '键归环上从它起顺时针的第一个节点。',
        ),
      ],
    },
    'algorithm-crdt-counter': {
      stepsBefore: [
        ...countedApart,
        handler(
          { form: 'receive', from: 'n1' },
          '{node} merges the counts of n1, keeping the larger of each entry.',
          '{node} 合并 n1 的计数，每个分量取较大值。',
        ),
      ],
      steps: [
        countedApart[0],
        handler(
          { form: 'receive', node: 'n1' },
          'The old copy of {from} wipes that out: n1 is back at 0.',
          '{from} 的旧计数把它抹掉了，n1 又回到 0。',
        ),
        ...countedApart.slice(1),
        labelled(
          ['overwritten by an old copy', '被旧副本覆盖'],
          handler(
            { form: 'receive', node: 'n1' },
            'n1 overwrites its counts with the old copy of {from}, and loses its own changes.',
            'n1 用 {from} 的旧计数覆盖了自己的，自己做的修改全丢了。',
          ),
        ),
      ],
    },
    'algorithm-crdt-set': {
      stepsBefore: [
        ownNote('adds'),
        'action.partition',
        ownNote('removes'),
        'action.heal',
        handler(
          { form: 'receive', node: 'n1' },
          'n1 merges the additions and removals of {from}.',
          'n1 合并 {from} 的添加和删除记录。',
        ),
      ],
      steps: [
        'action.partition',
        step('own.note', { key: 'adds', node: 'n2', since: 0.2 }),
        step('own.note', { key: 'removes', node: 'n3', since: 0.88 }),
        'action.heal',
        labelled(
          ['merges no removals', '不合并删除'],
          handler(
            { form: 'receive', node: 'n1' },
            'n1 merges the additions of {from}, but does not learn that tea was removed.',
            'n1 只合并 {from} 的添加记录，不知道 tea 已被删除。',
          ),
        ),
      ],
    },
    'algorithm-pbft': {
      answerAt: 'last-step',
      stepsBefore: [
        toldA,
        toldB,
        handler(
          { sent: 'Commit' },
          '{node} has three of four votes for B, and tells all that it is ready to commit.',
          '{node} 收到四票中的三票支持 B，通知大家可以提交。',
        ),
        ownNote('commits'),
        ownNote('commits'),
      ],
      steps: [toldA, toldB, ownNote('commits'), step('own.note', { node: 'n2', key: 'commits' })],
    },
  }),
};
