import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, inA, inB, labelled, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { tracers } from './tracers.ts';

const routed = step(
  'broker.store',
  {},
  'The exchange copies message {number} into {group+}.',
  '交换机把消息 {number} 放入队列 {group+}。',
);
const nextHandled = step(
  'broker.handle',
  { notes: 4 },
  '{node} goes on with the messages {number*}.',
  '{node} 接着处理消息 {number*}。',
);
const shopAt = step('broker.publish', {}, 'The shop sends order {number}.', 'shop 发出订单 {number}。');
const consumerAt = step(
  'broker.handle',
  {},
  '{node} has got as far as order {number}.',
  '{node} 处理到了订单 {number}。',
);
const sharedOut = step(
  'broker.deliver',
  { notes: 4 },
  'The next jobs reach {node*}.',
  '接下来的任务依次到达 {node*}。',
);
const archived = step(
  'broker.deliver',
  { node: 'archive', notes: 10 },
  'The archive gets the readings {number*}.',
  'archive 收到读数 {number*}。',
);

export const keySteps: FamilySteps = {
  tracers,
  timers: {
    'kafka.fence': { en: 'the broker’s session timeout', zh: ' broker 会话超时' },
    'kafka.rebalance_silent': { en: 'a consumer’s session timeout', zh: '消费者会话超时' },
    'kafka.group-epoch_silent': { en: 'a consumer’s session timeout', zh: '消费者会话超时' },
    'kafka.slow': { en: 'a replica to leave the ISR', zh: '副本被移出 ISR' },
    'rabbitmq.silent': { en: 'the heartbeat timeout', zh: '心跳超时' },
  },
  labels: {
    'broker.publish_hashed': ['hash({key}) mod {partitions} = {index}'],
    'broker.publish_waiting': ['not connected: {number} waits', '未连接：{number} 等待'],
    'broker.repeat': ['unconfirmed: resends {number}', '未获确认：重发 {number}'],
    'broker.reject_requeue': ['fails on {number}', '处理 {number} 失败'],
    'broker.return': ['no ack: {number} requeued', '未确认：{number} 重新入队'],
    'broker.lose_unroutable': ['nothing matches {group}: dropped', '{group} 无匹配：丢弃'],
    'broker.lose_returned': ['nothing matches {group}: returned', '{group} 无匹配：退回'],
    'broker.lose_full': ['{group} full: drops {number}', '{group} 已满：丢弃 {number}'],
    'broker.lose_refused': ['{group} full: refuses {number}', '{group} 已满：拒收 {number}'],
    'broker.lose_truncated': ['new leader lacks {number}: lost', '新领导者没有 {number}：丢失'],
    'broker.lose_ended': ['session ended: drops {number}', '会话结束：丢弃 {number}'],
    'rabbitmq.recover': ['read from disk: {messages}', '从磁盘恢复 {messages} 条'],
    'rabbitmq.dead-letter_expired': ['{number} expired → {to}', '{number} 过期 → {to}'],
    'rabbitmq.gone': ['{from} gone: {messages} requeued', '{from} 断开：{messages} 条重新入队'],
    'rabbitmq.node-down_home': ['{queues}: only on {from}', '{queues} 只在 {from} 上'],
    'rabbitmq.alarm-cleared': ['{bytes} B, limit {watermark} B', '{bytes} B，上限 {watermark} B'],
    'kafka.append_keyed': ['{key} → {partition}'],
    'kafka.rebalance_silent': ['session timeout: rebalance', '会话超时：再均衡'],
    'kafka.rebalance_new': ['new member: rebalance', '新成员加入：再均衡'],
    'kafka.rebalance_left': ['member left: rebalance', '成员离开：再均衡'],
    'kafka.static': ['known member: no rebalance', '原成员归来：无需再均衡'],
    'kafka.revoke': ['gives up {partitions}', '交出 {partitions}'],
    'kafka.resume': ['from committed offset {offset}', '从已提交的偏移量 {offset} 继续'],
    'kafka.seek': ['seeks offset {offset}', '跳到偏移量 {offset}'],
    'kafka.commit': ['commits offset {offsets}', '提交偏移量 {offsets}'],
    'kafka.decide_abort': ['transaction aborted', '事务中止'],
    'kafka.lead': ['new leader of {partition}', '{partition} 的新领导者'],
    'kafka.lead_unclean': ['leads, though out of sync', '未同步却当选'],
    'kafka.send-again': ['unconfirmed: resends', '未获确认：重发'],
    'kafka.shutdown': ['hands over partitions first', '先移交分区'],
    'mqtt.session': ['new, empty session', '新建空会话'],
    'mqtt.session_resumed': [
      'session kept: {unfinished} + {waiting} messages',
      '会话保留了 {unfinished} + {waiting} 条消息',
    ],
    'mqtt.will': ['{client} gone: last will', '{client} 断开：发布遗嘱'],
    'mqtt.shutdown_saves': ['saves to disk', '写入磁盘'],
    'zeromq.close_endless': ['lingers: {waiting} unsent', '暂不退出：{waiting} 条未发'],
    'broker.publish_queued': ['{number} waits for {to}', '{number} 排队等 {to}'],
    'zeromq.answered_unawaited': ['DEALER waits for no answer', 'DEALER 不等应答'],
    'zeromq.lost_reconnects': ['keeps the queue for {peer}', '保留 {peer} 的队列'],
  },
  sentences: {
    'broker.return': say(
      'Message {number} goes back into the queue: {from} has not acknowledged it.',
      '{from} 没有确认，消息 {number} 回到队列。',
    ),
    'kafka.rebalance_silent': say(
      'A silent member of {group} times out, and a rebalance begins.',
      '{group} 的一个成员会话超时，再均衡开始。',
    ),
    'kafka.fence': say(
      'The controller gives up waiting for the heartbeats of {node+}.',
      '控制器迟迟收不到 {node+} 的心跳，将其隔离。',
      'While a silent broker counts as in sync, even partitions that others lead wait for its copy.',
      '失联的 broker 只要还算同步副本，由其他 broker 领导的分区也得等它复制。',
    ),
    'kafka.assigned': say('{node} now reads {partitions}.', '{node} 现在负责读取 {partitions}。'),
    stuck_kafka: say(
      'A partition has one leader, and one reader in a group. It waits for a slow one, and a silent one is replaced only after a timeout.',
      '每个分区只有一个领导者，在一个组里也只有一个消费者。它们慢了只能等，失联了也要超时后才换人。',
    ),
    stuck_rabbitmq: say(
      'A message needs a working queue and a free consumer. A quorum queue works only with a majority of its brokers.',
      '消息要有可用的队列和空闲的消费者；仲裁队列还需要过半的节点在线。',
    ),
  },
  named: {
    'broker-work-queue': {
      stepsBefore: [
        step('broker.publish'),
        step('broker.store'),
        step('broker.deliver', { node: 'w1' }),
        step('action.crash'),
        step('rabbitmq.gone'),
        step('broker.deliver', { node: 'w2', number: 13 }),
      ],
      steps: [
        step('broker.publish'),
        step('broker.store'),
        labelled(
          ['holds the only copy', '持有唯一一份'],
          step(
            'broker.deliver',
            { node: 'w1' },
            '{node} gets message {number}, and the broker keeps no copy.',
            '{node} 收到消息 {number}，broker 不再保留副本。',
          ),
        ),
        step(
          'action.crash',
          {},
          'w1 crashes, and its unfinished messages are gone.',
          'w1 崩溃，没处理完的消息随之丢失。',
        ),
        step('broker.deliver', { node: 'w2' }),
      ],
    },
    'broker-prefetch': {
      answerAt: 'last-step',
      steps: [
        inA(
          'broker.deliver',
          { node: 'w1' },
          'The slow w1 is handed message {number}, although it is busy.',
          '较慢的 w1 还在忙，又分到了消息 {number}。',
        ),
        inB(
          'broker.deliver',
          { node: 'w2' },
          'w2 is free, so it gets message {number}.',
          'w2 空闲，于是分到消息 {number}。',
        ),
        inB('broker.handle', { number: 40 }),
        inA(
          'broker.handle',
          { node: 'w1', since: 4 },
          'w1 is still working off its pile, at message {number}.',
          'w1 还在处理积压，刚做完消息 {number}。',
        ),
      ],
    },
    'broker-poison': {
      stepsBefore: [
        step('broker.work', { number: 4 }),
        step('broker.reject'),
        step('broker.return'),
        step('broker.reject', {}, '{node} fails at it again.', '{node} 再次处理失败。'),
        step('rabbitmq.dead-letter'),
      ],
      steps: [
        step('broker.work', { number: 4 }),
        step('broker.reject'),
        step('broker.return'),
        step(
          'broker.reject',
          { notes: 20 },
          'Twenty failures later, message {number} is still going round.',
          '又失败了二十次，消息 {number} 仍在循环。',
        ),
      ],
    },
    'broker-topic-exchange': {
      stepsBefore: [step('broker.publish'), routed, step('broker.publish'), routed, step('broker.publish'), routed],
      steps: [step('broker.publish'), routed, step('broker.publish', { key: 'payment.eu' }), step('broker.lose')],
    },
    'broker-full-queue': {
      answerAt: 'last-step',
      steps: [step('broker.publish'), inA('broker.lose'), inB('broker.lose'), inB('rabbitmq.refused')],
    },
    'broker-restart': withAndWithout([
      step('broker.store'),
      step('action.crash'),
      step('broker.publish', { form: 'waiting' }),
      step('rabbitmq.recover'),
      because(
        nextHandled,
        'Persistent messages are on disk. One that was not yet acknowledged comes a second time.',
        '持久消息都在磁盘上；还没确认的那条会再投递一次。',
      ),
    ]),
    'broker-quorum-queue': {
      stepsBefore: [
        step('broker.store'),
        step('action.crash'),
        step('rabbitmq.node-down'),
        step('rabbitmq.lead'),
        step('broker.return'),
        step('broker.deliver'),
      ],
      steps: [step('action.crash'), step('rabbitmq.node-down'), step('broker.repeat'), step('raft.quorum-lost')],
    },
    'broker-unroutable': {
      steps: [step('broker.publish'), inA('broker.lose'), inB('broker.lose'), inB('rabbitmq.returned')],
    },
    'broker-expiry': withAndWithout([
      step('broker.publish'),
      step('rabbitmq.dead-letter'),
      because(
        step(
          'rabbitmq.dead-letter',
          { number: 6 },
          'Only now is message 6 dead-lettered.',
          '消息 6 到这时才成为死信。',
        ),
        'Only the head of a queue is checked, so a message leaves on time unless one before it lives longer.',
        '只检查队首，所以前面没有活得更久的消息，它才能按时离开。',
      ),
    ]),
    'broker-rabbitmq-pipeline': {
      steps: [
        step('broker.publish', { node: 'billing' }),
        step('broker.lose'),
        inA(
          'rabbitmq.refused',
          {},
          'The invoice is lost: billing has already acknowledged its order.',
          '订单已被 billing 确认，这张发票就此丢失。',
        ),
        inB('broker.return'),
        inB('broker.work', { node: 'billing' }),
      ],
    },
    'broker-rabbitmq-rpc': {
      answerAt: 'end',
      stepsBefore: [
        step('action.cut'),
        step('broker.handle', { node: 's1' }),
        step('rabbitmq.gone'),
        step('broker.handle', { node: 's2', number: 3 }),
        step('action.restore'),
        step('broker.repeat', {}, 's1 sends its unconfirmed answer again.', 's1 重发未被确认的应答。'),
        step(
          'broker.deliver',
          { node: 'caller', origin: 's1' },
          'The caller gets a second answer to call 3.',
          'caller 第二次收到调用 3 的应答。',
        ),
      ],
      steps: [
        step('action.cut'),
        step('broker.handle', { node: 's1' }),
        step('lost.cut'),
        step('rabbitmq.gone'),
        step('broker.handle', { node: 's2', number: 3 }),
      ],
    },
    'broker-rabbitmq-home-node': {
      steps: [
        step('action.crash'),
        inA('rabbitmq.node-down'),
        inA('broker.lose'),
        inB('rabbitmq.lead'),
        inB('broker.store'),
        inA('rabbitmq.recover'),
      ],
    },
    'broker-rabbitmq-rolling-restart': {
      stepsBefore: [
        step('action.stop'),
        step('rabbitmq.lead'),
        step('broker.store'),
        step('action.restart'),
        step('action.stop'),
        step('rabbitmq.lead'),
        step('broker.store'),
      ],
      steps: [
        step('action.stop'),
        step('rabbitmq.node-down'),
        step('broker.lose'),
        step('rabbitmq.refused'),
        step('action.restart'),
        step('broker.store'),
      ],
    },
    'broker-rabbitmq-vhosts': {
      stepsBefore: [step('broker.publish'), step('broker.store', { origin: 'shop' }), step('broker.lose')],
      steps: [
        step('broker.publish'),
        step('broker.store', { origin: 'shop' }),
        step('broker.lose'),
        step('rabbitmq.refused'),
      ],
    },
    'broker-rabbitmq-memory-alarm': {
      stepsBefore: [step('broker.store'), step('rabbitmq.alarm'), step('rabbitmq.block'), step('rabbitmq.block')],
      steps: [
        step('action.configure', {}, 'The memory limit is raised.', '内存上限调高了。'),
        step('rabbitmq.alarm-cleared'),
        step('broker.deliver', { node: 'mailer' }),
        step('broker.handle', { node: 'mailer' }),
        step('broker.publish', { node: 'billing' }),
      ],
    },
    'broker-partitions': withAndWithout([
      step('broker.publish', { key: 'ada' }),
      step('kafka.append', { key: 'ada' }),
      step('broker.work', { key: 'ada' }),
      step('broker.publish', { key: 'ben' }),
      step(
        'broker.publish',
        { key: 'ada' },
        'The next order of ada goes the same way.',
        'ada 的下一单仍进同一个分区。',
      ),
    ]),
    'broker-dead-consumer': withAndWithout([
      step('action.crash'),
      step('kafka.rebalance'),
      step('kafka.assigned'),
      step('kafka.resume', { partition: 'orders-0' }),
      step(
        'broker.work',
        { partition: 'orders-0' },
        '{node} handles order {number}, the first after the last commit of c1.',
        '{node} 从 c1 上次提交之后的订单 {number} 开始处理。',
      ),
    ]),
    'broker-rebalance': {
      steps: [
        step('kafka.rebalance'),
        inA('kafka.revoke'),
        inB('broker.work', { node: 'c1', since: 10 }),
        inA('kafka.assigned', { node: 'c1' }),
        inB('kafka.revoke'),
        inB('kafka.resume', { node: 'c3' }),
      ],
    },
    'broker-lag': withAndWithout([
      shopAt,
      because(
        consumerAt,
        'The lag that Kafka reports also counts orders that are handled, but not yet committed.',
        'Kafka 报告的积压还包括已处理但尚未提交的订单。',
      ),
      step('kafka.assigned', { node: 'c2' }),
      step('broker.publish', { since: 35 }, 'The shop is at order {number}.', 'shop 已发到订单 {number}。'),
      step('broker.handle', {}, 'By now, {node} is at order {number}.', '此时 {node} 处理到订单 {number}。'),
    ]),
    'broker-dead-leader': {
      steps: [
        step('action.partition'),
        inA('kafka.append', {}, 'b1 confirms an order that no follower has.', '跟随者还没有副本，b1 就确认了订单。'),
        inB('kafka.append', {}, 'b1 waits for its followers, and confirms nothing.', 'b1 要等跟随者，暂不确认。'),
        step('action.crash'),
        step('kafka.lead', { partition: 'orders-0' }),
        inB('kafka.send-again'),
        inA('broker.lose'),
      ],
    },
    'broker-unclean-election': {
      steps: [
        step(
          'action.crash',
          {},
          'b2, which has all orders, crashes.',
          '存有全部订单的 b2 崩溃。',
          'b3 has been down for a while.',
          'b3 此前已经宕机。',
        ),
        step('action.crash', {}, 'b1, the last in-sync replica, crashes too.', '最后一个同步副本 b1 也崩溃了。'),
        step(
          'action.restart',
          {},
          'b3 comes back, without the orders that it has missed.',
          'b3 重启，缺少宕机期间的订单。',
        ),
        inA(
          'kafka.fence',
          {},
          'No in-sync replica is left, so the partition gets no leader.',
          '同步副本全部失效，分区选不出领导者。',
        ),
        inB('kafka.lead', { partition: 'orders-0' }),
        inB('kafka.diverged'),
      ],
    },
    'broker-exactly-once': {
      steps: [
        inB('kafka.commit', { form: 'transaction' }),
        step('action.crash'),
        inB('kafka.decide', { form: 'abort' }),
        inA('kafka.resume'),
        inB('kafka.resume'),
        inA(
          'broker.handle',
          { node: 'billing' },
          'billing writes a second bill for order {number}.',
          'billing 为订单 {number} 重复开了账单。',
        ),
      ],
    },
    'broker-replay': withAndWithout([
      step('kafka.seek'),
      step(
        'broker.work',
        { node: 'audit' },
        'audit reads the old order {number} again.',
        'audit 重新读到旧订单 {number}。',
      ),
      step(
        'broker.work',
        { node: 'c1' },
        'c1 has its own offset, and goes on with order {number}.',
        'c1 有自己的偏移量，继续处理订单 {number}。',
      ),
    ]),
    'broker-compaction': withAndWithout([
      step('action.restart'),
      step('kafka.assigned'),
      because(
        step('broker.work'),
        'It reads all that the log holds, and only compaction removes old temperatures.',
        '日志里有多少就得读多少，只有压缩才会清掉旧温度。',
      ),
      step('broker.work'),
      step('broker.work'),
    ]),
    'broker-topics': {
      stepsBefore: [
        step('action.crash'),
        step('kafka.fence'),
        step('kafka.lead', { partition: 'payments-0' }),
        step('action.restart'),
        step('kafka.lead', { node: 'b1' }),
        step('kafka.diverged'),
      ],
      steps: [
        step('action.crash'),
        step('kafka.fence'),
        step('kafka.lead', { partition: 'clicks-0' }),
        step('action.restart'),
        step('broker.work', { node: 'stats' }),
      ],
    },
    'broker-static-membership': {
      steps: [
        step('action.stop'),
        inA('kafka.rebalance'),
        inA('kafka.assigned'),
        step('action.restart'),
        inB('kafka.static'),
        inA('kafka.revoke', { node: 'c2' }),
      ],
    },
    'broker-consumer-protocol': {
      steps: [
        inA('kafka.rebalance'),
        inB('kafka.group-epoch'),
        inB('kafka.revoke'),
        inA('kafka.revoke'),
        inB('kafka.resume', { node: 'c3' }),
        inA('kafka.revoke', { node: 'c2' }),
        inA('kafka.resume', { node: 'c3' }),
      ],
    },
    'broker-controllers': {
      stepsBefore: [
        step('action.crash'),
        step('action.crash'),
        step('kafka.fence'),
        step('kafka.lead', { partition: 'orders-0' }),
        step('kafka.send-again'),
        step('broker.handle'),
      ],
      steps: [
        step('action.crash'),
        step('action.crash', { node: 'b1' }),
        step('action.crash', { node: 'b2' }),
        labelled(
          ['{to} has no leader', '{to} 没有领导者'],
          step(
            'broker.publish',
            { since: 15 },
            'Order {number} waits: no controller can appoint a new leader.',
            '没有控制器能指定新的领导者，订单 {number} 只能等待。',
          ),
        ),
      ],
    },
    'broker-pipeline': {
      steps: [
        inA(
          'kafka.commit',
          { node: 'billing' },
          'billing commits offsets while their bills are still unsent.',
          '账单还没发出，billing 就提交了偏移量。',
        ),
        inB(
          'kafka.commit',
          { node: 'billing' },
          'billing commits only after its bills are written.',
          '账单写入之后，billing 才提交偏移量。',
        ),
        step('action.crash'),
        inA(
          'kafka.resume',
          {},
          'billing resumes at offset {offset}, past the lost bills.',
          'billing 从偏移量 {offset} 继续，跳过了丢失的账单。',
        ),
        inB('kafka.resume'),
      ],
    },
    'broker-kafka-rolling-restart': {
      steps: [
        step('action.stop'),
        inB('kafka.shutdown'),
        inB('kafka.lead'),
        inB('broker.handle', {}, 'Orders go on almost without a pause.', '订单几乎没有中断。'),
        step('action.restart'),
        because(
          inA('kafka.lead'),
          'b3 left without a word, so the partition had no working leader until now.',
          'b3 不告而别，这个分区直到现在才有可用的领导者。',
        ),
        inA(
          'broker.handle',
          {},
          'Only now do orders go on.',
          '订单这时才恢复处理。',
          'The other partitions had waited too, for the copies on b3.',
          '其他分区也在等 b3 上的副本。',
        ),
      ],
    },
    'broker-same-job': {
      steps: [
        step('action.crash'),
        inB(
          'broker.deliver',
          { since: 5.01, notes: 3 },
          'w2 gets every order at once: {number*}.',
          '订单立即全部转给 w2：{number*}。',
        ),
        inA('kafka.rebalance'),
        inA('kafka.assigned'),
        inA('kafka.resume'),
      ],
    },
    'broker-sensors': {
      answerAt: 'end',
      stepsBefore: [
        step('broker.store'),
        step('action.cut'),
        step('lost.cut'),
        step('action.restore'),
        step('mqtt.gone'),
        step('broker.lose'),
        step('mqtt.connected'),
      ],
      steps: [
        step('action.cut'),
        step('broker.store'),
        step('action.restore'),
        step('broker.return'),
        step('mqtt.session'),
        step('broker.deliver'),
      ],
    },
    'broker-last-will': {
      stepsBefore: [step('action.crash'), step('mqtt.will'), step('mqtt.learn')],
      steps: [
        step('action.crash'),
        step(
          'mqtt.will',
          {},
          'The broker sees the connection close, and publishes the will of {client}.',
          'broker 发现连接关闭，发布 {client} 的遗嘱。',
        ),
        step('mqtt.learn'),
      ],
    },
    'broker-retained': {
      stepsBefore: [step('mqtt.connect'), step('mqtt.subscribed'), step('mqtt.learn'), step('mqtt.retain')],
      steps: [
        step('mqtt.connect'),
        because(
          step('mqtt.subscribed'),
          'The broker has kept no earlier report to give it.',
          '代理没有保留之前的上报，没东西可给。',
        ),
        step('broker.publish'),
        step('broker.deliver', { node: 'phone' }),
      ],
    },
    'broker-session': {
      stepsBefore: [
        step('action.crash'),
        step('mqtt.gone'),
        step('broker.store'),
        step('mqtt.connect'),
        step('mqtt.session'),
        step('broker.deliver'),
      ],
      steps: [
        step('action.crash'),
        step('broker.lose', { form: 'ended' }),
        step('broker.lose', { form: 'unroutable' }),
        step('mqtt.connect'),
        step('mqtt.session'),
        step('broker.deliver'),
      ],
    },
    'broker-shared-subscription': {
      stepsBefore: [
        step('action.crash'),
        step('broker.return'),
        sharedOut,
        step('mqtt.session'),
        step('broker.deliver', { node: 'w2' }),
      ],
      steps: [step('action.crash'), step('broker.lose'), sharedOut],
    },
    'broker-mqtt-pipeline': {
      stepsBefore: [
        step(
          'broker.deliver',
          { node: 'resizer' },
          'The resizer acknowledges photo {number} as soon as it arrives.',
          '照片 {number} 一到，resizer 就确认了。',
        ),
        step(
          'action.crash',
          {},
          'The resizer crashes with acknowledged photos unfinished.',
          'resizer 崩溃，已确认的照片还没处理完。',
        ),
        step('mqtt.session'),
        step('broker.work', { node: 'resizer' }),
      ],
      steps: [
        step('broker.deliver', { node: 'resizer' }),
        step('action.crash'),
        step('broker.return'),
        step('mqtt.session'),
        step('broker.work', { node: 'resizer' }),
      ],
    },
    'broker-mqtt-shutdown': {
      stepsBefore: [
        step('mqtt.shutdown'),
        step('action.restart'),
        step('broker.store', { since: 7 }),
        step('action.crash'),
        archived,
      ],
      steps: [
        step('mqtt.shutdown'),
        step('action.restart'),
        step('mqtt.save', { since: 7 }),
        step('broker.store', { since: 7.7 }),
        step('action.crash'),
        step(
          'broker.deliver',
          { number: 17 },
          'The archive gets reading 17: only 16 was not saved.',
          'archive 收到读数 17：只有 16 没来得及保存。',
        ),
      ],
    },
    'broker-slow-subscriber': {
      stepsBefore: [
        step('broker.publish'),
        step('broker.handle', { node: 'recorder' }),
        step('broker.handle', { node: 'phone' }),
        step('broker.lose'),
      ],
      steps: [
        step('broker.publish', { to: 'recorder' }),
        because(
          step('broker.publish', { to: 'phone' }),
          'PUSH gives each message to one receiver, in turn.',
          'PUSH 把每条消息轮流交给其中一个接收方。',
        ),
        step('broker.publish', { form: 'queued' }),
      ],
    },
    'broker-slow-joiner': {
      stepsBefore: [
        step('broker.lose'),
        step('zeromq.open'),
        step('zeromq.subscribed'),
        step('broker.publish'),
        step('broker.deliver'),
      ],
      steps: [step('zeromq.open'), step('zeromq.subscribed'), step('broker.publish'), step('broker.deliver')],
    },
    'broker-stuck-request': {
      stepsBefore: [
        step('broker.publish'),
        step('action.crash'),
        step('zeromq.blocked'),
        step('action.restart'),
        step(
          'zeromq.open',
          { node: 'shop' },
          'The connection is back, but the shop still waits for the lost answer.',
          '连接恢复了，shop 却还在等那个丢失的应答。',
        ),
      ],
      steps: [
        step('broker.publish'),
        step('action.crash'),
        because(
          step('broker.publish'),
          'The answer to 12 never comes. REQ would wait for it, and DEALER does not.',
          '请求 12 的应答不会来了。REQ 会一直等，DEALER 不等。',
        ),
        step('zeromq.answered'),
        step('action.restart'),
        step('zeromq.answered', { from: 's2' }),
      ],
    },
    'broker-dealer': {
      stepsBefore: [
        step('action.crash'),
        step('zeromq.answered'),
        step('broker.publish', { form: 'queued' }),
        step('action.restart'),
        step('zeromq.answered', { from: 's2' }),
      ],
      steps: [
        step('action.crash'),
        step('zeromq.lost'),
        step('zeromq.answered'),
        step('broker.publish', { form: 'queued' }),
        step('broker.publish', { form: 'queued' }, 's2 keeps getting its turn.', '请求照旧轮到 s2。'),
      ],
    },
    'broker-zeromq-pipeline': {
      stepsBefore: [
        step('broker.deliver', { node: 'w2' }),
        step('action.stop'),
        step(
          'broker.lose',
          {},
          'w2 exits, and drops the waiting jobs {number*}.',
          'w2 退出，丢掉了还在排队的任务 {number*}。',
        ),
        step('zeromq.lost'),
      ],
      steps: [
        step('broker.deliver', { node: 'w2' }),
        step('action.stop'),
        because(step('zeromq.close'), 'w2 has kept up, so no job waits in it.', 'w2 跟得上，没有任务积压在它那里。'),
        step('broker.deliver', { node: 'w1' }),
      ],
    },
    'broker-zeromq-linger': {
      stepsBefore: [step('zeromq.lost'), step('broker.publish'), step('action.stop'), step('zeromq.close')],
      steps: [
        step('broker.publish'),
        step('action.stop'),
        step('zeromq.close'),
        step('zeromq.open'),
        step('broker.deliver', { notes: 10 }, 'All ten reports reach the collector.', '十份报告全部到达 collector。'),
      ],
    },
  },
};
