import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { completeSteps, inA, inB } from '../shared/scenarios/key-steps.ts';
import { kafkaSteps } from './key-steps/kafka.ts';
import { mqttSteps } from './key-steps/mqtt.ts';
import { rabbitmqSteps } from './key-steps/rabbitmq.ts';
import { zeromqSteps } from './key-steps/zeromq.ts';
import { tracers } from './tracers.ts';

export const keySteps: FamilySteps = {
  tracers,
  labels: {
    'broker.publish_hashed': ['hash({key}) mod {partitions} = {index}'],
    'broker.publish_waiting': ['not connected: {number} waits', '未连接：{number} 等待'],
    'broker.repeat': ['unconfirmed: resends {number}', '未获确认：重发 {number}'],
    'broker.reject_requeue': ['fails on {number}', '处理 {number} 失败'],
    'broker.return': ['no ack: #{number} requeued', '未确认：{number} 号重新入队'],
    'broker.lose_unroutable': ['nothing matches {group}: dropped', '{group} 无匹配：丢弃'],
    'broker.lose_returned': ['nothing matches {group}: returned', '{group} 无匹配：退回'],
    'broker.lose_full': ['{group} full: drops {number}', '{group} 已满：丢弃 {number}'],
    'broker.lose_refused': ['{group} full: refuses {number}', '{group} 已满：拒收 {number}'],
    'broker.lose_truncated': ['new leader lacks {number}: lost', '新领导者没有 {number}：丢失'],
    'broker.lose_ended': ['session ended: drops {number}', '会话结束：丢弃 {number}'],
    'rabbitmq.recover': ['read from disk: {messages}', '从磁盘恢复 {messages} 条'],
    'rabbitmq.dead-letter_expired': ['at the head: expired {overstayed} ms ago', '队首消息已过期 {overstayed} ms'],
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
    'kafka.fence': ['silent for {silent} ms: timed out', '失联 {silent} ms，会话超时'],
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
    'mqtt.save': ['messages saved to disk: {messages}', '{messages} 条消息已存盘'],
    'zeromq.subscribed_all': ['subscription counts from now', '订阅从此刻生效'],
    'zeromq.close': ['exits with {unread} unread', '退出时 {unread} 条未读'],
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
    'rabbitmq.silent': say(
      '{node} misses the heartbeats of {from}, and closes the connection.',
      '{node} 收不到 {from} 的心跳，关闭连接。',
      'When a consumer’s connection closes, its unacknowledged messages are requeued.',
      '消费者的连接一断，它未确认的消息就重新入队。',
    ),
    'kafka.rebalance_silent': say(
      'A silent member of {group} times out, and a rebalance begins.',
      '{group} 的一个成员会话超时，再均衡开始。',
    ),
    'kafka.rebalance_new': say(
      'A new member joins {group}, and a rebalance begins.',
      '新成员加入 {group}，再均衡开始。',
      'It waits for every member. One that is down, frozen or cut off holds it up until its session times out.',
      '再均衡要等齐所有成员。只要有成员停机、暂停或断网，就得等到它的会话超时。',
    ),
    'kafka.generation': say(
      'The rebalance of {group} goes on: every member has rejoined or timed out.',
      '{group} 的成员都已重新加入或超时，再均衡得以继续。',
    ),
    'kafka.fence': say(
      'The controller gives up waiting for the heartbeats of {node+}.',
      '控制器迟迟收不到 {node+} 的心跳，将其隔离。',
      'While a silent broker counts as in sync, even partitions that others lead wait for its copy.',
      '失联的 broker 只要还算同步副本，由其他 broker 领导的分区也得等它复制。',
    ),
    'kafka.resume': say(
      '{node} resumes reading {partition*} at {partition*:offset|offsets} {offset*}, which {group} has committed.',
      '{node} 从 {group} 已提交的偏移量 {offset*} 继续读取 {partition*}。',
    ),
    'kafka.assigned': say(
      'The new assignment gives {node} {partitions}.',
      '按新的分配，{node} 负责读取 {partitions}。',
    ),
  },
  named: completeSteps({
    ...rabbitmqSteps,
    ...kafkaSteps,
    'broker-same-job': {
      steps: [
        'action.crash',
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
    ...mqttSteps,
    ...zeromqSteps,
  }),
};
