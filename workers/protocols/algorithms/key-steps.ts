import type { FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { step, withAndWithout } from '../shared/scenarios/key-steps.ts';

const passedOn = step('own.step', { form: 'receive-sends' });
const costRises = step('action.set-link', {}, 'The cost of x–y rises from 4 to 60.', 'x–y 的代价从 4 涨到 60。');
const countedApart = [
  step('own.note', { key: 'plus' }),
  step('action.partition'),
  step('own.note', { key: 'minus' }),
  step('action.heal'),
];
const editedApart = [
  step('own.note', { key: 'adds' }),
  step('action.partition'),
  step('own.note', { key: 'removes' }),
  step('action.heal'),
];
const toldA = step(
  'own.step',
  { node: 'n2', input: 'Pre-prepare' },
  'The lying n1 proposes A to n2.',
  '说谎的 n1 向 n2 提议 A。',
);
const toldB = step('own.step', { node: 'n4', input: 'Pre-prepare' }, 'To n4 it proposes B.', '它向 n4 提议的却是 B。');

export const keySteps: FamilySteps = {
  named: {
    'algorithm-flooding': {
      stepsBefore: [passedOn, passedOn, step('own.note', { key: 'duplicate' }), step('own.step', { node: 'n9' })],
      steps: [
        step('action.cut'),
        passedOn,
        step('lost.cut'),
        step('own.note', { key: 'duplicate' }),
        step('own.step', { node: 'n9' }),
      ],
    },
    'algorithm-echo': {
      stepsBefore: [
        passedOn,
        passedOn,
        step('own.step', { sent: 'Echo' }),
        step('own.step', { input: 'Echo', sent: 'Echo' }),
        step('own.note', { key: 'counted' }),
      ],
      steps: [passedOn, passedOn, step('own.note', { key: 'counted' })],
    },
    'algorithm-ring-election': {
      stepsBefore: [
        step('own.note', { key: 'swallowed' }),
        passedOn,
        step('own.step', { form: 'receive-sends', since: 0.1 }),
        step('own.note', { key: 'won' }),
        passedOn,
      ],
      steps: [step('action.crash'), step('own.note', { key: 'won' }), passedOn, step('lost.no-route')],
    },
    'algorithm-bully': {
      stepsBefore: [
        passedOn,
        step('own.note', { key: 'halts' }),
        step('own.note', { key: 'won' }),
        step('action.crash'),
        step('own.step', { form: 'expire-sends' }),
        step('own.note', { key: 'halts' }),
        step('own.note', { key: 'won' }),
      ],
      steps: [
        step('action.partition'),
        step('own.step', { form: 'expire-sends', node: 'n2' }),
        step('own.note', { key: 'halts' }),
        step('own.note', { key: 'won' }),
      ],
    },
    'algorithm-lamport-clocks': {
      stepsBefore: [step('own.step', { form: 'expire-sends' }), step('own.note'), step('own.note'), step('own.note')],
      steps: [
        step('own.step', { form: 'expire-sends' }),
        step('own.note'),
        step('check.a message is received after it was sent'),
      ],
    },
    'algorithm-vector-clocks': {
      stepsBefore: [
        step('own.step', { form: 'expire-sends' }),
        step('own.note', { key: 'after' }),
        step('own.step', { form: 'expire-sends', node: 'n1' }),
        step('own.note', { key: 'concurrent' }),
      ],
      steps: [
        step('own.step', { form: 'expire-sends' }),
        step('own.note', { key: 'after' }),
        step(
          'own.step',
          { form: 'receive', since: 0.108 },
          '{node} takes only the entry of {from}, and misses what {from} had heard.',
          '{node} 只取 {from} 自己的分量，漏掉了 {from} 从别处得知的事件。',
        ),
      ],
    },
    'algorithm-ricart-agrawala': {
      stepsBefore: [
        step('own.step', { form: 'expire-sends' }),
        step('own.note', { key: 'wins the tie' }),
        passedOn,
        step('own.note', { key: 'enters' }),
        step('own.step', { form: 'expire-sends', node: 'n1' }),
        step('own.note', { key: 'enters' }),
      ],
      steps: [
        step('action.crash'),
        step('own.step', { form: 'expire-sends' }),
        step('own.note'),
        step('lost.receiver-down'),
        step(
          'own.step',
          { node: 'n1', input: 'Reply' },
          'n1 has the reply of n2, and waits for ever for that of n3.',
          'n1 收到了 n2 的回复，却永远等不到 n3 的。',
        ),
      ],
    },
    'algorithm-chandy-lamport': {
      stepsBefore: [
        step('own.step', { form: 'expire-sends' }),
        step('own.note', { key: 'records' }),
        step('own.note', { key: 'in transit' }),
        step('own.note', { key: 'records' }),
        step('own.note', { key: 'records' }),
      ],
    },
    'algorithm-bellman-ford': {
      stepsBefore: [
        costRises,
        step(
          'own.step',
          { node: 'y' },
          'y believes that z still has a short way to x, and counts 6.',
          'y 以为 z 还有到 x 的近路，把距离记为 6。',
        ),
        step(
          'own.step',
          { form: 'receive-sends', node: 'z' },
          'The way of z leads through y, so z counts 7.',
          'z 的路径其实经过 y，于是 z 记为 7。',
        ),
        step(
          'own.step',
          { form: 'receive-sends', notes: 40 },
          '{node+} keep raising each other’s distance, forty more times.',
          '{node+} 互相抬高距离，又来回了四十次。',
        ),
      ],
      steps: [
        costRises,
        step(
          'own.step',
          { node: 'y' },
          'z has offered y no way back, so y takes the direct link at 60.',
          'z 没有向 y 通告绕回去的路，y 改走代价 60 的直连链路。',
        ),
        step(
          'own.step',
          { form: 'receive-sends', node: 'z' },
          'z takes its own link to x, at 50.',
          'z 改走自己到 x 的链路，距离为 50。',
        ),
        step('own.step', { form: 'receive-sends', node: 'y' }, 'y goes through z, at 51.', 'y 改经 z，距离为 51。'),
      ],
    },
    'algorithm-go-back-n': withAndWithout([
      step('lost.loss'),
      step('own.note', { key: 'discards' }),
      step('own.note', { key: 'goes back' }),
      step('own.step', { node: 'B' }),
    ]),
    'algorithm-selective-repeat': {
      stepsBefore: [
        step('lost.loss'),
        step('own.note', { key: 'repeats' }),
        step('own.note', { key: 'buffers' }),
        step('own.note', { key: 'repeats' }),
      ],
    },
    'algorithm-quorums': {
      stepsBefore: [
        passedOn,
        step('lost.loss'),
        step('own.note', { key: 'reads' }),
        step('own.note', { key: 'repaired' }),
      ],
    },
    'algorithm-chain-replication': {
      stepsBefore: [
        passedOn,
        passedOn,
        passedOn,
        step('own.note', { key: 'confirms' }),
        step('action.crash'),
        step('own.step', { form: 'receive-sends', node: 's1' }),
        step('own.note', { key: 'confirms' }),
      ],
      steps: [
        step('action.restart'),
        step(
          'own.step',
          { form: 'start' },
          's2 is back in the chain, without the writes that it has missed.',
          's2 回到链上，却缺少宕机期间的写入。',
        ),
        step('own.note', { key: 'confirms' }),
      ],
    },
    'algorithm-chord': {
      stepsBefore: [
        step('own.note', { key: 'forwards' }),
        step('own.note', { key: 'forwards' }),
        step('own.note', { key: 'found' }),
      ],
    },
    'algorithm-crdt-counter': {
      stepsBefore: [
        ...countedApart,
        step(
          'own.step',
          { form: 'receive', from: 'n1' },
          '{node} merges the counts of n1, keeping the larger of each entry.',
          '{node} 合并 n1 的计数，每个分量取较大值。',
        ),
      ],
      steps: [
        ...countedApart,
        step(
          'own.step',
          { form: 'receive', from: 'n1' },
          '{node} overwrites its counts with those of n1, new or old.',
          '{node} 不分新旧，直接用 n1 的计数覆盖自己的。',
        ),
      ],
    },
    'algorithm-crdt-set': {
      stepsBefore: [
        ...editedApart,
        step(
          'own.step',
          { form: 'receive', node: 'n1' },
          'n1 merges the additions and removals of {from}.',
          'n1 合并 {from} 的添加和删除记录。',
        ),
      ],
      steps: [
        ...editedApart,
        step(
          'own.step',
          { form: 'receive', node: 'n1' },
          'n1 merges the additions of {from}, but learns of no removal.',
          'n1 只合并 {from} 的添加记录，不知道哪些已被删除。',
        ),
      ],
    },
    'algorithm-pbft': {
      stepsBefore: [
        toldA,
        toldB,
        step('own.step', { sent: 'Commit' }),
        step('own.note', { key: 'commits' }),
        step('own.note', { key: 'commits' }),
      ],
      steps: [toldA, toldB, step('own.note', { key: 'commits' }), step('own.note', { node: 'n2', key: 'commits' })],
    },
  },
};
