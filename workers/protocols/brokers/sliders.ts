import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

const published = (from: number, to: number) => slider('publishRate', 'Messages', '消息速率', from, to);

const handling = (from: number, to: number) => slider('handling', 'Work per message', '处理时间', from, to);

export const sliders: FamilySliders = {
  'broker-partitions': [
    { setting: 'num.partitions', label: { en: 'Partitions', zh: '分区数' }, from: 1, to: 4, step: 1 },
    { setting: 'consumers', label: { en: 'Consumers', zh: '消费者数' }, from: 2, to: 5, step: 1 },
  ],
  'broker-work-queue': [
    { setting: 'publishRate', label: { en: 'Jobs', zh: '任务速率' }, from: 1, to: 10, step: 1 },
    { setting: 'prefetch', label: { en: 'Prefetch (0: no limit)', zh: '预取数（0 为不限）' }, from: 0, to: 8, step: 1 },
  ],
  'broker-prefetch': [
    slider('prefetch', 'Prefetch (0: no limit)', '预取数（0 为不限）', 0, 20, 1),
    { ...slider('handling', 'Work at the slow worker', '慢消费者的处理时间', 50 * MILLISECOND, SECOND), item: 0 },
  ],
  'broker-poison': [slider('delivery-limit', 'Delivery limit', '投递次数上限', 1, 10, 1)],
  'broker-full-queue': [
    slider('max-length', 'Queue limit', '队列长度上限', 1, 30),
    published(2, 40),
    handling(50 * MILLISECOND, SECOND),
  ],
  'broker-expiry': [
    { ...slider('expiration', 'Short lifetime', '较短的存活时间', 100 * MILLISECOND, 3 * SECOND), item: 1 },
    handling(100 * MILLISECOND, 2 * SECOND),
  ],
  'broker-rabbitmq-memory-alarm': [
    {
      ...slider('vm_memory_high_watermark.absolute', 'Memory limit', '内存上限', 5000, 60_000),
      unit: { en: 'kB', zh: 'kB', size: 1000 },
    },
    published(2, 20),
  ],
  'broker-dead-consumer': [
    slider('auto.commit.interval.ms', 'Commit every', '提交间隔', 200, 10_000),
    slider('session.timeout.ms', 'Session timeout', '会话超时', 6000, 20_000, 1000),
  ],
  'broker-lag': [
    published(5, 60),
    handling(10 * MILLISECOND, 200 * MILLISECOND),
    slider('num.partitions', 'Partitions', '分区数', 1, 6, 1),
  ],
  'broker-topics': [slider('default.replication.factor', 'Replicas', '副本数', 1, 3, 1)],
  'broker-same-job': [
    slider('session.timeout.ms', 'Kafka’s session timeout', 'Kafka 会话超时', 6000, 20_000, 1000),
    published(2, 20),
  ],
  'broker-sensors': [
    slider('loss', 'Loss', '丢包率', 0, 0.1, 0.01),
    slider('keepalive', 'Keep-alive', '保活间隔', SECOND, 10 * SECOND, SECOND),
  ],
  'broker-last-will': [slider('keepalive', 'Keep-alive', '保活间隔', SECOND, 10 * SECOND, SECOND)],
  'broker-mqtt-shutdown': [slider('autosave_interval', 'Saved every', '存盘间隔', SECOND, 1800 * SECOND)],
  'broker-slow-subscriber': [
    slider('SNDHWM', 'High-water mark', '高水位线', 2, 100),
    { ...slider('handling', 'Work at the phone', '手机的处理时间', 20 * MILLISECOND, 400 * MILLISECOND), item: 1 },
  ],
  'broker-slow-joiner': [
    slider('publishFrom', 'Wait before publishing', '发布前的等待', 0, 200 * MILLISECOND, 10 * MILLISECOND),
    published(20, 400),
  ],
  'broker-zeromq-pipeline': [
    { ...slider('handling', 'Work at w2', 'w2 的处理时间', 100 * MILLISECOND, SECOND), item: 1 },
    published(2, 12),
  ],
};
