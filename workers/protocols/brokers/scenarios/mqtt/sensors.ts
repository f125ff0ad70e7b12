import { LINKS } from '../../../../core/model/parameter.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { mqttScenario, quality } from './build.ts';

/** The same bad network for all three qualities of service. */
export const sensors = mqttScenario({
  id: 'broker-sensors',
  text: {
    en: {
      title: 'MQTT QoS: sensors on a bad network',
      watch:
        'Two sensors publish over links that lose packets, and a screen subscribes. From 5 s to 9 s the screen has no network, and it connects again at 11 s. With QoS 0, what was published in these 6 s is lost.',
      try: 'Run it again with QoS 1, then with QoS 2: nothing is lost any more. Count the packets needed for each message.',
    },
    zh: {
      title: 'MQTT QoS：弱网里的传感器',
      watch:
        '两个传感器通过有丢包的链路发布消息，一块屏幕订阅这些消息。5 s 到 9 s 之间，屏幕没有网络，到 11 s 才重新连上。QoS 为 0 时，这期间发布的消息都丢了。',
      try: '改用 QoS 1 再运行一次，然后用 QoS 2：消息不再丢失。数一数每条消息需要多少个报文。',
    },
  },
  suggestion: { set: { qos: 1 }, expect: ['messagesLost = 0'] },
  producers: ['s1', 's2'],
  consumers: ['screen'],
  config: {
    publishRate: 4,
    messages: 60,
    messageKeys: ['sensors/%c'],
    subscriptions: ['sensors/#'],
    clean: false,
    keepalive: 4 * SECOND,
    store: 'disk',
  },
  parameters: [
    quality,
    'publishRate',
    'clean',
    'keepalive',
    'store',
    { sets: [{ protocol: LINKS, config: 'latency' }], default: 5 * MILLISECOND },
    { sets: [{ protocol: LINKS, config: 'loss' }], default: 0.02 },
  ],
  direction: { loss: 0.02 },
  horizon: 60 * SECOND,
  interventions: [
    happens('cut', 5 * SECOND, { kind: 'cut', link: 'broker-screen' }),
    happens('restore', 9 * SECOND, { kind: 'restore', link: 'broker-screen' }),
  ],
  opening: { time: 4.5 * SECOND, speed: 0.1, select: 'broker' },
});
