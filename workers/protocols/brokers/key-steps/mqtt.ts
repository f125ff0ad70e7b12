import { because, labelled, step, type StepDrafts } from '../../shared/scenarios/key-steps.ts';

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
const unsavedLost = labelled(['loses all since the last save', '上次存盘后的消息丢失'], 'action.crash');

export const mqttSteps: StepDrafts = {
  'broker-sensors': {
    answerAt: 'end',
    stepsBefore: [
      'broker.store',
      'action.cut',
      'lost.cut',
      'action.restore',
      'mqtt.gone',
      'broker.lose',
      'mqtt.connected',
    ],
    steps: ['action.cut', 'broker.store', 'action.restore', 'broker.return', 'mqtt.session', 'broker.deliver'],
  },
  'broker-last-will': {
    stepsBefore: ['action.crash', 'mqtt.will', 'mqtt.learn'],
    steps: [
      'action.crash',
      step(
        'mqtt.will',
        'The broker sees the connection close, and publishes the will of {client}.',
        'broker 发现连接关闭，发布 {client} 的遗嘱。',
      ),
      'mqtt.learn',
    ],
  },
  'broker-retained': {
    stepsBefore: ['mqtt.connect', 'mqtt.subscribed', 'mqtt.learn', 'mqtt.retain'],
    steps: [
      'mqtt.connect',
      because(
        labelled(['nothing retained to send', '没有保留消息可发'], 'mqtt.subscribed'),
        'The broker has kept no earlier report to give it.',
        '代理没有保留之前的上报，没东西可给。',
      ),
      'broker.publish',
      step('broker.deliver', { node: 'phone' }),
    ],
  },
  'broker-session': {
    stepsBefore: ['action.crash', 'mqtt.gone', 'broker.store', 'mqtt.connect', 'mqtt.session', 'broker.deliver'],
    steps: [
      'action.crash',
      step('broker.lose', { form: 'ended' }),
      step('broker.lose', { form: 'unroutable' }),
      'mqtt.connect',
      'mqtt.session',
      'broker.deliver',
    ],
  },
  'broker-shared-subscription': {
    stepsBefore: ['action.crash', 'broker.return', sharedOut, 'mqtt.session', step('broker.deliver', { node: 'w2' })],
    steps: ['action.crash', 'broker.lose', sharedOut],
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
        'The resizer crashes with acknowledged photos unfinished.',
        'resizer 崩溃，已确认的照片还没处理完。',
      ),
      'mqtt.session',
      step('broker.work', { node: 'resizer' }),
    ],
    steps: [
      step('broker.deliver', { node: 'resizer' }),
      'action.crash',
      'broker.return',
      'mqtt.session',
      step('broker.work', { node: 'resizer' }),
    ],
  },
  'broker-mqtt-shutdown': {
    stepsBefore: ['mqtt.shutdown', 'action.restart', step('broker.store', { since: 7 }), unsavedLost, archived],
    steps: [
      'mqtt.shutdown',
      'action.restart',
      step('mqtt.save', { since: 7 }),
      labelled(['{number} is only in memory', '{number} 只在内存里'], step('broker.store', { since: 7.7 })),
      unsavedLost,
      step(
        'broker.deliver',
        { number: 17 },
        'The archive gets reading 17: only 16 was not saved.',
        'archive 收到读数 17：只有 16 没来得及保存。',
      ),
    ],
  },
};
