import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, completeSteps, inA, inB, labelled, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { zookeeperTracer } from './zookeeper/tracer.ts';

const reachesObserver = step(
  'zookeeper.deliver',
  { node: 'O' },
  'Only now does the write reach the distant observer O.',
  '写入这时才传到远处的观察者 O。',
);

export const keySteps: FamilySteps = {
  tracers: { zookeeper: zookeeperTracer },
  labels: {
    'zookeeper.expired': ['{client} silent for {timeout} s: session expires', '{client} 沉默 {timeout} s：会话过期'],
    'zookeeper.told': ['woken by its watch', '监视触发，被唤醒'],
    'zookeeper.lock': ['{token} is the lowest number', '序号 {token} 最小'],
    'zookeeper.close': ['closes its session', '主动关闭会话'],
    'zookeeper.disconnected': ['connection to {server} lost', '与 {server} 的连接断开'],
    'zookeeper.connected_resumed': ['same session, at {server}', '在 {server} 延续原会话'],
    'zookeeper.resume': ['unaware of its pause', '不知道自己暂停过'],
    'zookeeper.store_old': ['token {token} < {newest}, not checked', '令牌 {token} < {newest}，未检查'],
    'zookeeper.give-up_alone': ['no majority: steps down', '失去多数派：退位'],
    'zookeeper.refuse_idle': ['no quorum: refuses {client}', '不足法定人数：拒绝 {client}'],
    'gossip.indirect': ['no answer from {member}', '{member} 没有应答'],
    'gossip.suspect_own': ['suspects {member}', '怀疑 {member}'],
    'gossip.dead_own': ['declares {member} dead', '宣布 {member} 已死'],
    'gossip.refute': ['refutes: alive', '反驳：我还活着'],
    'consul.check_critical': ['health check fails', '健康检查失败'],
    'consul.catalogue_dead': ['gossip: {member} is dead', 'Gossip：{member} 已死'],
    'consul.read_default': ['answers without asking others', '不问别人就应答'],
    'consul.session-ended': ['session {session} ends', '会话 {session} 结束'],
    'consul.delayed': ['lock-delay: {left} s left', 'lock-delay 还剩 {left} s'],
    'consul.lock_released': ['releases: no lock-delay', '主动释放：无 lock-delay'],
    'zookeeper.read-ask_sync': ['sync, then read', '先 sync 再读'],
  },
  sentences: {
    'zookeeper.expired': say(
      'The session of {client} times out.',
      '{client} 的会话超时。',
      'Its ephemeral nodes go with it, and so does any lock.',
      '它的临时节点随之删除，持有的锁也就释放了。',
    ),
    'zookeeper.told': say(
      'A watch wakes {node+}.',
      '监视触发，{node+} 被唤醒。',
      '{path} has changed.',
      '{path} 发生了变化。',
    ),
    'gossip.event': say('The rumour “{event}” reaches {node+}.', '消息“{event}”传到 {node+}。'),
    'gossip.suspect': say('The suspicion of {member} spreads to {node+}.', '对 {member} 的怀疑传到 {node+}。'),
    'gossip.dead_own': say(
      '{node+} {node+:declares|declare} {member} dead.',
      '{node+} 宣布 {member} 已失效。',
      'No refutation has come in time.',
      '期限内没有收到反驳。',
    ),
    'gossip.alive_back': say(
      '{node+} {node+:takes|take} {member} back as alive.',
      '{node+} 重新把 {member} 标为存活。',
    ),
    lost_gossip: say(
      'A member that does not answer is pinged through others before it is suspected.',
      '成员没有回应时，先请其他成员代为探测，然后才怀疑它。',
    ),
  },
  named: completeSteps({
    'coordination-lock': {
      stepsBefore: ['zookeeper.store', 'zookeeper.unlock', 'zookeeper.told', 'zookeeper.lock', 'zookeeper.wait'],
      steps: ['action.crash', 'zookeeper.expired', 'zookeeper.told', 'zookeeper.lock', 'zookeeper.store'],
    },
    'coordination-herd': {
      answerAt: 'last-step',
      stepsBefore: ['zookeeper.unlock', 'zookeeper.told', 'zookeeper.lock', 'zookeeper.wait'],
      steps: [
        'zookeeper.unlock',
        because(
          'zookeeper.told',
          'Only B watches the node of A, so the others sleep on.',
          '只有 B 监视 A 的节点，其他程序不会被唤醒。',
        ),
        'zookeeper.lock',
      ],
    },
    'coordination-session': {
      answerAt: 'end',
      ...withAndWithout([step('action.crash', { since: 0 }), 'zookeeper.expired', 'zookeeper.told', 'zookeeper.lock']),
    },
    'coordination-leader': {
      stepsBefore: ['zookeeper.expired', 'zookeeper.told', 'zookeeper.lock'],
      steps: [
        'action.crash',
        step('zookeeper.disconnected', { node: 'B' }),
        'zookeeper.vote',
        'zookeeper.leads',
        step('zookeeper.connected', { node: 'B' }),
      ],
    },
    'coordination-fencing': {
      stepsBefore: [
        'zookeeper.expired',
        'zookeeper.lock',
        'zookeeper.store',
        'zookeeper.resume',
        step('zookeeper.store', { form: 'refused' }),
        'zookeeper.lock-lost',
      ],
      steps: [
        'zookeeper.expired',
        'zookeeper.lock',
        'zookeeper.store',
        'zookeeper.resume',
        step('zookeeper.store', { form: 'old' }),
      ],
    },
    'coordination-old-read': {
      stepsBefore: [
        'zookeeper.wrote',
        step('zookeeper.got', 'O answers at once, with the old value {value}.', 'O 立即作答，返回旧值 {value}。'),
        reachesObserver,
      ],
      steps: [
        'zookeeper.wrote',
        step(
          'zookeeper.read-ask',
          'reader tells O to catch up with the leader first.',
          'reader 要求 O 先与领导者同步再作答。',
        ),
        reachesObserver,
        step(
          'zookeeper.got',
          'After a round trip to the leader, O answers with the new value {value}.',
          '与领导者往返一次之后，O 返回新值 {value}。',
        ),
      ],
    },
    'coordination-old-leader': {
      stepsBefore: ['zookeeper.wrote', 'zookeeper.refuse', 'action.heal', 'zookeeper.give-up', 'zookeeper.got'],
      steps: [
        step(
          'action.set-clock',
          'The slow clock of S3 runs normally again.',
          'S3 走慢的时钟恢复正常。',
          'S3 is cut off, and times the silence of its followers by this clock.',
          'S3 已被隔离，它靠这个时钟计算跟随者沉默了多久。',
        ),
        step(
          'zookeeper.wrote',
          'The others have a new leader already, which commits {value}.',
          '其余服务器已有新的领导者，并提交了 {value}。',
        ),
        'zookeeper.give-up',
        'zookeeper.refuse',
      ],
    },
    'coordination-zookeeper-stop': withAndWithout([
      'action.stop',
      'zookeeper.close',
      'zookeeper.lock',
      'action.crash',
      'zookeeper.expired',
      'zookeeper.lock',
    ]),
    'coordination-rumours': {
      answerAt: 'last-step',
      ...withAndWithout([
        step('gossip.event', { notes: 1 }),
        step('gossip.event', { notes: 4 }),
        step('gossip.event', { notes: 10 }),
        step(
          'gossip.event',
          { notes: 13 },
          'It spreads to {node+} that had not heard.',
          '又传给了还不知情的 {node+}。',
        ),
        step('gossip.event', '{node} is the last to hear it.', '{node} 最后一个得知。'),
      ]),
    },
    'coordination-false-suspicion': {
      steps: [
        'gossip.indirect',
        step('gossip.suspect', { form: 'own' }),
        'gossip.refute',
        inB(
          'gossip.suspect',
          { form: 'own', node: 'm4', since: 3.5, notes: 4 },
          'm4 goes on to suspect {member*}.',
          'm4 又接连怀疑 {member*}。',
        ),
        inA(
          'gossip.suspect',
          { form: 'own', node: 'm4' },
          'm4 probes more slowly, and only now suspects {member}.',
          'm4 放慢了探测，这时才怀疑 {member}。',
        ),
      ],
    },
    'coordination-leave-or-die': {
      stepsBefore: [
        'action.crash',
        'gossip.leave',
        step('gossip.dead', { form: 'left' }),
        'gossip.indirect',
        step('gossip.suspect', { form: 'own' }),
        step('gossip.dead', { form: 'own' }),
      ],
      steps: ['action.restart', 'gossip.join', 'gossip.refute', step('gossip.alive', { form: 'back' })],
    },
    'coordination-gossip-chaos': {
      stepsBefore: [
        step('gossip.event', { form: 'own' }),
        step('gossip.event', { notes: 1 }),
        step('gossip.event', { notes: 4 }),
      ],
      steps: [
        'action.partition',
        'gossip.indirect',
        step('gossip.suspect', { form: 'own' }),
        step('gossip.dead', { form: 'own' }),
        step('gossip.dead', { form: 'own', member: 'm4' }),
      ],
    },
    'coordination-service-gone': withAndWithout([
      'consul.check',
      'consul.catalogue',
      'action.crash',
      step('gossip.suspect', { form: 'own' }),
      step('gossip.dead', { form: 'own' }),
      step('consul.catalogue', { form: 'dead' }),
    ]),
    'coordination-split-registry': {
      stepsBefore: [
        'action.partition',
        'raft.leader',
        'raft.quorum-lost',
        step('consul.read', { form: 'stale', node: 'S1' }),
        'consul.no-leader',
        step('consul.read', { form: 'consistent' }),
      ],
      steps: [
        'action.partition',
        'raft.leader',
        step('consul.read', { form: 'default', node: 'S1' }),
        step('consul.catalogue', { form: 'dead' }),
        step('consul.read', { form: 'default', node: 'S1' }, 'S1 still answers as leader.', 'S1 仍以领导者身份作答。'),
        'raft.step-down',
      ],
    },
    'coordination-lock-delay': {
      stepsBefore: [
        'action.crash',
        step('gossip.dead', { form: 'own' }),
        'consul.session-ended',
        'consul.delayed',
        'consul.lock',
      ],
      steps: [
        'action.partition',
        labelled(['thinks it still has the lock', '仍以为自己持有锁'], step('consul.timeout', { node: 'db2' })),
        step('gossip.dead', { form: 'own', member: 'db2' }),
        'consul.session-ended',
        'consul.delayed',
        'consul.lock',
      ],
    },
    'coordination-consul-leave': {
      answerAt: 'end',
      stepsBefore: [
        step('consul.lock', { form: 'released' }),
        'consul.lock',
        'action.crash',
        step('gossip.dead', { form: 'own' }),
        'consul.delayed',
        'consul.lock',
      ],
      steps: [
        step('consul.lock', { form: 'released' }),
        'consul.lock',
        'action.crash',
        step('gossip.dead', { form: 'own' }),
        'consul.lock',
      ],
    },
  }),
};
