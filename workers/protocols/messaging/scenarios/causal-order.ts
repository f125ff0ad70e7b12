import { MILLISECOND } from '../../../core/model/time.ts';
import { noted } from '../../shared/scenarios/builder.ts';
import { link, placed } from '../../shared/scenarios/topology.ts';
import { patternsScenario } from './build.ts';

/** An answer overtakes its question, because the way of the question is longer. */
export const causalOrder = patternsScenario({
  id: 'message-causal-order',
  text: {
    en: {
      title: 'Causal order: the answer before the question',
      watch:
        'Ann asks, Ben answers, and each sends a copy to Cid. The link from Ann to Cid is slow, so Cid gets the answer first. In A he reads it at once. In B the answer carries a vector clock that shows it depends on the question: Cid holds the answer back until the question has arrived.',
      try: 'Look at Cid in B when the answer reaches him: which message is he missing?',
    },
    zh: {
      title: '因果顺序：回答比问题先到',
      watch:
        'Ann 提问，Ben 回答，两人都给 Cid 抄送一份。从 Ann 到 Cid 的链路很慢，所以 Cid 先收到答案。A 里他马上读了它。B 里答案带着向量时钟，表明它依赖那个问题：Cid 先暂存答案，等问题到了再读。',
      try: '在回答到达时看看 B 里的 Cid：他还缺哪条消息？',
    },
  },
  suggestion: { in: 'B', at: 26 * MILLISECOND, select: 'Cid', expect: [noted('patterns.hold', { node: 'Cid' })] },
  nodes: placed(['Ann', 0, 0], ['Ben', 500, 0], ['Cid', 250, 36]),
  links: [
    link('Ann', 'Ben', { latency: 10 * MILLISECOND }),
    link('Ben', 'Cid', { latency: 10 * MILLISECOND }),
    link('Ann', 'Cid', { latency: 60 * MILLISECOND }),
  ],
  config: {
    pattern: 'publish-subscribe',
    manner: 'asynchronous',
    senders: ['Ann', 'Ben'],
    receivers: ['Ann', 'Ben', 'Cid'],
    repliers: ['Ben'],
    rate: 8,
    bytes: 200,
    handling: [5 * MILLISECOND],
  },
  parameters: ['order', 'rate', 'handling', 'delivery'],
  horizon: 600 * MILLISECOND,
  opening: { time: 18 * MILLISECOND, speed: 0.01, beside: { order: 'causal' } },
});
