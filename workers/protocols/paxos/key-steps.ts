import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, completeSteps, inA, inB, labelled, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { paxosTracer } from './paxos/tracer.ts';
import { multiPaxosTracer } from './multi-paxos/tracer.ts';
import { viewstampedTracer } from './viewstamped/tracer.ts';

export const keySteps: FamilySteps = {
  tracers: { paxos: paxosTracer, 'multi-paxos': multiPaxosTracer, viewstamped: viewstampedTracer },
  labels: {
    'paxos.adopt': ['must propose {value}', '必须提议 {value}'],
    'paxos.ask': ['no accepted value reported', '无人报告已接受的值'],
    'paxos.accept-refused': ['{ballot} < promised {promised}', '{ballot} < 已承诺的 {promised}'],
    'paxos.back-off': ['backs off for {pause} ms', '退避 {pause} ms'],
    'paxos.promise_unbound': ['records no promise', '不记录承诺'],
    'paxos.tell': ['{value} is already chosen', '{value} 已被选定'],
    'multi-paxos.campaign': ['needs {majority} of {servers} promises', '需 {majority}/{servers} 个承诺'],
    'multi-paxos.fetch': ['lacks slots {slot}–{chosen}', '缺少槽位 {slot}–{chosen}'],
    'viewstamped.recover': ['no state: needs {majority} answers', '状态全无，需 {majority} 个应答'],
    'viewstamped.prepare': ['needs {majority} of {replicas} replicas', '需 {majority}/{replicas} 台保存'],
    'paxos.hand-on': ['only {to} may propose', '只有 {to} 能提议'],
    'viewstamped.view-change': ['view {view}: turn of {primary}', '视图 {view}：轮到 {primary}'],
  },
  sentences: {
    'paxos.prepare': say(
      '{node} wants {value}, and asks for promises for ballot {ballot}.',
      '{node} 想提议 {value}，先为第 {ballot} 轮请求承诺。',
    ),
    'paxos.prepare-again': say(
      '{node} tries again, with the higher ballot {ballot}.',
      '{node} 提高到第 {ballot} 轮，再试一次。',
    ),
    'paxos.promise': say(
      '{node+} {node+:promises|promise} to accept nothing below ballot {ballot}.',
      '{node+} 承诺不再接受低于第 {ballot} 轮的提案。',
    ),
    'paxos.promise-accepted': say(
      '{node+} {node+:promises|promise}, but {node+:tells|tell} {from}: “I have accepted {value}.”',
      '{node+} 作出承诺，并告诉 {from} 已接受过 {value}。',
    ),
    'paxos.ask': say('{node} has enough promises, and proposes {value}.', '{node} 得到足够的承诺，正式提议 {value}。'),
    'paxos.adopt': say(
      '{node} must propose {value}: for all it knows, that may be chosen already.',
      '在 {node} 看来，{value} 可能已被选定，所以必须提议它。',
      'A proposer takes over the accepted value with the highest ballot.',
      '提议者必须沿用已被接受的、轮次最高的值。',
    ),
    'paxos.accept': say('{node+} {node+:accepts|accept} {value}.', '{node+} 接受 {value}。'),
    'paxos.accept-refused': say(
      '{node+} {node+:refuses|refuse} ballot {ballot} of {from}, having promised {promised}.',
      '{node+} 已承诺第 {promised} 轮，拒绝 {from} 的第 {ballot} 轮。',
    ),
    'paxos.chosen': say(
      '{node} hears from a majority: {value} is chosen.',
      '{node} 得知多数派已接受，{value} 被选定。',
    ),
    'paxos.learn': say('{node+} {node+:learns|learn} that {value} is chosen.', '{node+} 得知 {value} 已被选定。'),
    'paxos.tell': say(
      '{node+} {node+:tells|tell} {from} that {value} is already chosen.',
      '{node+} 告知 {from}：{value} 早已选定。',
    ),
    'multi-paxos.campaign': say(
      '{node} wants to lead, and asks for promises for ballot {ballot}.',
      '{node} 想成为领导者，为第 {ballot} 轮请求承诺。',
    ),
    'multi-paxos.promise': say(
      '{node+} {node+:gives|give} {from} a promise for ballot {ballot}.',
      '{node+} 向 {from} 承诺第 {ballot} 轮。',
    ),
    'multi-paxos.accept': say(
      '{node+} {node+:accepts|accept} the proposal for slot {slot}.',
      '{node+} 接受槽位 {slot} 的提案。',
    ),
    'viewstamped.join': say(
      '{node+} {node+:joins|join} the change to view {view}.',
      '{node+} 也开始切换到视图 {view}。',
    ),
    'viewstamped.follow': say('{node+} {node+:takes|take} over the log of {leader}.', '{node+} 采用 {leader} 的日志。'),
    lost_paxos: say(
      'A proposer needs answers from a majority, not from all. With fewer it cannot go on.',
      '提议者得到多数派的回应即可，不必等齐所有人；不够多数就无法继续。',
    ),
    'lost_multi-paxos': say(
      'The leader needs only a majority. But a server that does not hear from it tries to lead.',
      '领导者得到多数派响应即可，但其他服务器收不到它的消息就会发起竞选。',
    ),
    lost_viewstamped: say(
      'The primary needs only a majority. But a backup that does not hear from it starts a view change.',
      '主副本得到多数派响应即可，但备份副本收不到它的消息就会发起视图切换。',
    ),
  },
  named: completeSteps({
    'paxos-majority': {
      stepsBefore: ['paxos.prepare', 'paxos.accept', 'paxos.promise-accepted', 'paxos.adopt', 'paxos.chosen'],
      steps: [
        step('paxos.ask', { node: 'P1' }),
        step('paxos.accept', { value: 'X' }),
        step('paxos.promise', { from: 'P2' }),
        step('paxos.ask', { node: 'P2' }),
        step('paxos.accept', { value: 'Y' }),
      ],
    },
    'paxos-round': {
      stepsBefore: [
        'paxos.prepare',
        'paxos.promise',
        'paxos.ask',
        'paxos.accept',
        'paxos.chosen',
        'paxos.learn',
        'paxos.over',
      ],
      steps: [
        step(
          'action.crash',
          'The acceptors have accepted tea, but S1 crashes before it hears so.',
          '接受者已经接受了 tea，S1 却没等到回音就崩溃了。',
        ),
        'paxos.prepare',
        'paxos.promise-accepted',
        'paxos.adopt',
        'paxos.accept',
        'paxos.chosen',
        'paxos.learn',
      ],
    },
    'paxos-two-proposers': {
      stepsBefore: [
        'paxos.accept-refused',
        'paxos.prepare-again',
        'paxos.accept-refused',
        'paxos.prepare-again',
        step('paxos.accept-refused', '{node+} refuse S1 once more.', '{node+} 又一次拒绝了 S1。'),
        step('paxos.prepare-again', 'So it goes on, with ballot {ballot}.', '如此往复，编号升到 {ballot}。'),
      ],
      steps: [
        'action.crash',
        'paxos.prepare-again',
        'paxos.promise-accepted',
        'paxos.adopt',
        step('paxos.accept', { from: 'S1' }),
        'paxos.chosen',
      ],
    },
    'paxos-back-off': {
      steps: [
        'paxos.accept-refused',
        inB('paxos.prepare-again'),
        inA('paxos.back-off', { node: 'S2' }),
        inB('paxos.prepare-again', { node: 'S2' }),
        inA('paxos.accept', { from: 'S1' }),
        inA('paxos.chosen'),
        inB(
          'paxos.prepare-again',
          { since: 1.4 },
          'The duel goes on, at ballot {ballot}.',
          '争夺仍在继续，编号已到 {ballot}。',
        ),
      ],
    },
    'paxos-distinguished': {
      stepsBefore: ['paxos.prepare', 'paxos.promise', 'paxos.hand-on', 'paxos.ask', 'paxos.accept', 'paxos.chosen'],
      steps: [
        'action.crash',
        'paxos.promise',
        'paxos.hand-on',
        because(
          step('lost.receiver-down', { since: 1.1 }),
          'Nobody else may begin a ballot.',
          '别的节点都无权发起提案。',
        ),
      ],
    },
    'paxos-memory': {
      stepsBefore: [
        'action.crash',
        'paxos.recover',
        'paxos.prepare',
        'paxos.promise-accepted',
        'paxos.adopt',
        'paxos.chosen',
      ],
      steps: [
        labelled(['disk lost: forgets tea', '磁盘丢失：忘了 tea'], 'action.crash'),
        'paxos.prepare',
        'paxos.promise',
        'paxos.ask',
        'paxos.accept',
        'check.paxos.agreement',
      ],
    },
    'paxos-learner': withAndWithout(['paxos.prepare', 'paxos.tell', 'paxos.learn']),
    'paxos-count': {
      stepsBefore: [
        'paxos.prepare',
        'paxos.prepare',
        step('paxos.promise', { from: 'S2' }),
        'paxos.ask',
        'paxos.accept',
        'paxos.chosen',
      ],
      steps: [
        'paxos.prepare',
        'paxos.prepare',
        step('paxos.promise', { from: 'S2' }),
        'paxos.ask',
        'paxos.accept',
        step('paxos.accept', { from: 'S2' }),
        'paxos.chosen',
      ],
    },
    'paxos-multi': {
      stepsBefore: [
        'multi-paxos.campaign',
        'multi-paxos.promise',
        'multi-paxos.leader',
        'multi-paxos.propose',
        'multi-paxos.accept',
        'multi-paxos.chosen',
        step('multi-paxos.propose', 'The next command needs no new promises.', '下一条命令不必再要承诺。'),
      ],
      steps: [
        'action.crash',
        'multi-paxos.campaign',
        'multi-paxos.promise',
        'multi-paxos.leader',
        'multi-paxos.accept',
        'multi-paxos.chosen',
      ],
    },
    'paxos-gap': {
      stepsBefore: [
        'multi-paxos.propose',
        'lost.loss',
        step('multi-paxos.propose', 'S1 goes on with slot 2, without waiting.', 'S1 不等结果，接着提议槽位 2。'),
        'multi-paxos.accept',
        'action.crash',
        'multi-paxos.leader',
        step('multi-paxos.apply', { form: 'no-op' }),
      ],
      steps: ['action.restart', 'multi-paxos.fetch', 'multi-paxos.teach', step('multi-paxos.apply', { form: 'no-op' })],
    },
    'paxos-failover': {
      stepsBefore: [
        'action.partition',
        'multi-paxos.leader',
        step('client.ok', { node: 'C2' }),
        'client.fail',
        'action.heal',
        'multi-paxos.step-down',
      ],
      steps: [
        'action.partition',
        'multi-paxos.leader',
        step('client.ok', { node: 'C2' }),
        step('kv.read', { node: 'S1', since: 1.3 }),
        'check.linearizability',
      ],
    },
    'paxos-beside-raft': {
      steps: [
        'action.crash',
        inA('raft.election'),
        inA('raft.vote'),
        inA('raft.leader'),
        inB('multi-paxos.campaign'),
        inB('multi-paxos.promise'),
        inB('multi-paxos.leader'),
      ],
    },
    'paxos-chaos': {
      stepsBefore: ['multi-paxos.propose', 'multi-paxos.accept', 'multi-paxos.chosen', 'client.invoke', 'client.ok'],
      steps: [
        'action.crash',
        'client.retry',
        'multi-paxos.campaign',
        'multi-paxos.promise',
        'multi-paxos.leader',
        'client.ok',
      ],
    },
    'paxos-view-change': {
      stepsBefore: [
        'action.crash',
        'viewstamped.view-change',
        'viewstamped.join',
        'viewstamped.agreed',
        'viewstamped.leader',
        'viewstamped.follow',
        'viewstamped.commit',
      ],
      steps: [
        'action.crash',
        'viewstamped.view-change',
        'viewstamped.join',
        'viewstamped.view-change',
        'viewstamped.leader',
        'viewstamped.follow',
        'viewstamped.commit',
      ],
    },
    'paxos-amnesia': {
      stepsBefore: [
        'viewstamped.recover',
        'viewstamped.respond',
        step('viewstamped.respond', { form: 'log' }),
        'viewstamped.recovered',
      ],
      steps: [
        'action.crash',
        'viewstamped.recover',
        step('viewstamped.respond', { form: 'log' }),
        'viewstamped.response',
        step(
          'viewstamped.prepare',
          'S1 logs {command}, but no backup can acknowledge it.',
          'S1 把 {command} 写入日志，却没有备份副本能确认。',
        ),
      ],
    },
    'paxos-view-chaos': {
      stepsBefore: ['viewstamped.prepare', 'viewstamped.accept', 'viewstamped.commit'],
      steps: [
        'action.partition',
        'viewstamped.prepare',
        'viewstamped.view-change',
        'viewstamped.leader',
        'viewstamped.commit',
        step(
          'viewstamped.prepare',
          { node: 'S1' },
          'S1 still logs operation {op}, which reaches nobody.',
          'S1 仍在记录操作 {op}，却发不出去。',
        ),
      ],
    },
  }),
};
