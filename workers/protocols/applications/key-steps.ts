import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, completeSteps, inA, inB, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { replicationTracer } from './replication/tracer.ts';
import { multiPrimaryTracer } from './multi-primary/tracer.ts';

export const keySteps: FamilySteps = {
  tracers: { replication: replicationTracer, 'multi-primary': multiPrimaryTracer },
  labels: {
    'replication.confirm': [
      'replicas with {number}: {copies}, needed: {need}',
      '{copies} 个副本有 {number}，需要 {need} 个',
    ],
    'replication.confirm_alone': ['waits for no replica', '不等副本'],
    'replication.fall-back': ['timeout: stops waiting for replicas', '超时：不再等副本'],
    'replication.give-up': ['timeout: tries {to}', '超时：改连 {to}'],
    'replication.read-waits': ['applied {applied} < {after}: read waits', '已应用 {applied} < {after}：读等待'],
    'replication.stale': ['wrote {number}, reads {value}', '写了 {number}，读到 {value}'],
    'multi-primary.take': ['vector of {from} is newer', '{from} 的版本向量较新'],
    'multi-primary.conflict': ['later timestamp wins: {by}', '时间戳晚的胜出：{by}'],
    'multi-primary.conflict_set': ['merges item by item', '逐项合并'],
    'multi-primary.conflict_siblings': ['concurrent: keeps {versions} versions', '并发：保留 {versions} 个版本'],
    'multi-primary.unite': ['union of {versions} versions', '取 {versions} 个版本的并集'],
    'check.bittorrent.whole': ['wrong hash, yet accepted', '哈希不符，仍被接受'],
    'fleet.hear_first': ['alarm goes first', '告警优先发送'],
    'fleet.alarm_late': ['alarm: {took} > {deadline} ms', '告警：{took} > {deadline} ms'],
  },
  sentences: {
    'bittorrent.piece_complete': say('{node+} {node+:has|have} all pieces.', '{node+} 已集齐所有分片。'),
    'lost_multi-primary': say(
      'Each database confirms writes alone, so they differ until they can exchange them.',
      '每个数据库独自确认写入，互相同步之前数据并不一致。',
    ),
  },
  named: completeSteps({
    'application-lost-write': {
      stepsBefore: [
        'action.partition',
        'replication.confirm',
        'replication.suspect',
        'replication.promote',
        'action.heal',
        'replication.rewind',
      ],
      steps: [
        'replication.confirm',
        'action.partition',
        step(
          'replication.write',
          'db1 logs write {number}, but cannot confirm it without a replica.',
          'db1 记下写入 {number}，但没有副本应答，不能确认。',
        ),
        'replication.promote',
        'replication.give-up',
        step('replication.done', { node: 'shop' }),
      ],
    },
    'application-semi-synchronous': {
      steps: [
        'action.partition',
        inB('replication.fall-back'),
        inB('replication.done'),
        inA('replication.promote'),
        inB('check.replication.kept'),
        inA('replication.give-up'),
        inA('replication.confirm'),
      ],
    },
    'application-own-writes': {
      steps: ['replication.confirm', inB('replication.read-waits'), inA('replication.stale'), inB('replication.fresh')],
    },
    'application-layers': {
      stepsBefore: [
        'action.cut',
        'lost.cut',
        'link-state.spf-longer',
        'replication.receive',
        step('replication.done', { form: 'late' }),
      ],
      steps: [
        'action.cut',
        because(
          'link-state.spf-longer',
          'The new route is there before the next write needs it.',
          '下一次写入到来之前，新路由已经就绪。',
        ),
        'replication.write',
        'replication.receive',
        'replication.done',
      ],
    },
    'application-two-primaries': withAndWithout([
      'action.cut',
      step('multi-primary.done', { node: 'M' }),
      step('multi-primary.done', { node: 'L' }),
      'action.restore',
      'multi-primary.conflict',
    ]),
    'application-siblings': {
      steps: [
        step('multi-primary.done', { form: 'remove' }),
        'action.restore',
        inA('multi-primary.conflict'),
        inB('multi-primary.conflict'),
        because(
          inA('multi-primary.unite'),
          'So an item comes back if either version still has it.',
          '只要有一个版本里还有，删掉的商品就会回来。',
        ),
      ],
    },
    'application-fast-clock': {
      stepsBefore: [
        'action.set-clock',
        step('multi-primary.write', { node: 'west' }),
        step('multi-primary.ask', { node: 'M', since: 2.7 }),
        'multi-primary.too-old',
        'check.multi-primary.kept',
      ],
      steps: [
        step('action.set-clock', 'The clock of west jumps ahead.', 'west 的时钟跳到了前面。'),
        step('multi-primary.write', { node: 'west' }),
        step('multi-primary.ask', { node: 'M', since: 2.7 }),
        because(
          step('multi-primary.write', { node: 'east' }),
          'Its vector says that it has seen Leo’s change.',
          '它的向量表明：写入前已见过 Leo 的修改。',
        ),
        because(
          step('multi-primary.take', { node: 'west' }),
          'By the vectors Mia’s change is the later one, although its time of day is earlier.',
          '按向量看，Mia 的修改在后，尽管它的时间戳更早。',
        ),
      ],
    },
    'application-file-sharing': {
      answerAt: 'last-step',
      steps: [
        inA('bittorrent.piece'),
        inA('bittorrent.give', { node: 'p1' }),
        inB(
          'bittorrent.give',
          { since: 0.4 },
          'Every piece has to come from {node}.',
          '每个分片都只能由 {node} 发出。',
        ),
        inA('bittorrent.piece', { form: 'complete', notes: 4 }),
        inB('bittorrent.piece', { form: 'complete', notes: 4 }),
      ],
    },
    'application-last-copy': {
      steps: [
        'action.crash',
        inB('check.bittorrent.available'),
        inA(
          'bittorrent.piece',
          { from: 'p3' },
          'The peers hold different pieces: {node} gets piece {piece} from {from}.',
          '各节点手里的分片不同：{node} 从 {from} 得到分片 {piece}。',
        ),
        inA(
          'bittorrent.piece',
          { form: 'complete', since: 0.741 },
          '{node} is the last to finish: all four have the whole file.',
          '{node} 最后一个完成，四个节点都有了完整的文件。',
        ),
      ],
    },
    'application-damaged-pieces': {
      stepsBefore: [
        step('bittorrent.ask', { from: 'p1' }),
        step('bittorrent.give', { node: 'p1' }),
        'bittorrent.damaged',
        step('bittorrent.piece', { form: 'complete', notes: 3 }),
      ],
      steps: [
        step('bittorrent.ask', { from: 'p1' }),
        step('bittorrent.give', { node: 'p1' }),
        'check.bittorrent.whole',
        step('bittorrent.piece', { form: 'complete', notes: 3 }),
      ],
    },
    'application-sensor-fleet': {
      stepsBefore: [
        'fleet.hear',
        'action.cut',
        step('fleet.alarm', { form: 'late', from: 'mill' }),
        'fleet.again',
        'fleet.drop',
        'action.restore',
        step('fleet.alarm', { form: 'late', from: 'port' }),
      ],
      steps: [
        'fleet.hear',
        'fleet.alarm',
        'action.cut',
        'fleet.again',
        'action.restore',
        step('fleet.alarm', { form: 'late' }),
      ],
    },
    'application-fleet-broker': {
      stepsBefore: [
        'action.cut',
        'tcp.timeout',
        step('tcp.timeout', { since: 13 }, 'TCP waits longer after each attempt.', 'TCP 每重传一次，就等得更久。'),
        'action.restore',
        step('tcp.timeout', 'Only at its next timeout does TCP try again.', 'TCP 要到下次超时才会再试。'),
        step('fleet.alarm', { form: 'late' }),
      ],
      steps: ['action.restore', 'tcp.timeout', 'fleet.store', step('fleet.alarm', { form: 'late' })],
    },
  }),
};
