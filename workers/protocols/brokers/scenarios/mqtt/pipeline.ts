import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { happens } from '../../../shared/scenarios/builder.ts';
import { mqttScenario, quality } from './build.ts';

/** A program consumes and then publishes, and crashes between the two. */
export const mqttPipeline = mqttScenario({
  id: 'broker-mqtt-pipeline',
  text: {
    en: {
      title: 'MQTT pipeline: a stage acknowledges too early',
      watch:
        'The resizer takes each photo from the broker and publishes a thumbnail for the gallery. It acknowledges a photo on receipt. When it crashes at 3 s, the photos that it holds are lost, although QoS is 1 and all sessions persist.',
      try: 'Let consumers acknowledge after handling. No photo is lost now. How many thumbnails does the gallery get for the 20 photos?',
    },
    zh: {
      title: 'MQTT 流水线：中间一级确认得太早',
      watch:
        '缩图服务 resizer 从 broker 取照片，再为相册发布缩略图。它一收到照片就确认。3 s 时它崩溃了，手里的照片随之丢失，尽管 QoS 是 1，会话也都保留着。',
      try: '让消费者处理完之后再确认。照片不再丢失。20 张照片，相册会收到几张缩略图？',
    },
  },
  suggestion: {
    label: { en: 'Acknowledge after handling', zh: '处理完再确认' },
    set: { acknowledges: 'handled' },
    expect: ['messagesLost = 0', 'gallery.done >= 20'],
  },
  producers: ['camera'],
  consumers: ['resizer', 'gallery'],
  config: {
    publishRate: 4,
    messages: 20,
    messageKeys: ['photos'],
    subscriptions: ['photos', 'thumbnails'],
    resultTopics: ['thumbnails', ''],
    handling: [320 * MILLISECOND, 60 * MILLISECOND],
    publishFrom: 100 * MILLISECOND,
    qos: 1,
    subscriptionQos: 1,
    clean: false,
    acknowledges: 'received',
    keepalive: 10 * SECOND,
  },
  parameters: ['acknowledges', quality, 'clean', 'handling'],
  horizon: 40 * SECOND,
  interventions: [
    happens('crash', 3 * SECOND, { kind: 'crash', node: 'resizer' }),
    happens('restart', 4 * SECOND, { kind: 'restart', node: 'resizer' }),
  ],
  opening: { time: 2.5 * SECOND, speed: 0.1 },
});
