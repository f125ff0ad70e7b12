import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

const requests = (from: number, to: number) => slider('users.rate', 'Requests', '请求速率', from, to);

export const sliders: FamilySliders = {
  'system-checkout': [
    requests(10, 200),
    slider('api.count', 'api instances', 'api 实例数', 1, 6, 1),
    slider('db.connections', 'db connections', 'db 连接数', 1, 10, 1),
  ],
  'system-cache-stampede': [
    requests(20, 300),
    slider('db.work', 'Time of a query', '查询耗时', 20 * MILLISECOND, 500 * MILLISECOND),
    slider('cache.ttl', 'Lifetime in the cache', '缓存有效期', 500 * MILLISECOND, 8 * SECOND),
  ],
  'system-metastable': [
    slider('api.queueLimit', 'Queue limit', '队列长度上限', 5, 10_000),
    slider('users.retries', 'Retries', '重试次数', 0, 4, 1),
    requests(10, 60),
  ],
  'system-retry-amplification': [
    slider('users.retries', 'Retries by users', '用户的重试次数', 0, 4, 1),
    slider('web.retries', 'Retries by web', 'web 的重试次数', 0, 4, 1),
    slider('api.retries', 'Retries by api', 'api 的重试次数', 0, 4, 1),
  ],
  'system-fan-out': [slider('search.fanOut', 'Shards asked', '查询的分片数', 1, 8, 1), requests(5, 80)],
  'system-connection-pool': [slider('db.connections', 'db connections', 'db 连接数', 1, 12, 1), requests(10, 100)],
  'system-late-autoscaler': [slider('api.count.min', 'Fewest instances', '最少实例数', 1, 4, 1)],
  'system-scale-out': [
    slider('api.pool', 'Pool of each instance', '每个实例的连接池', 1, 15, 1),
    slider('db.connections', 'db connections', 'db 连接数', 10, 100, 10),
  ],
  'system-dual-write': [
    slider('orders.steps.2.work', 'Time between write and publish', '写库到发消息的间隔', 50 * MILLISECOND, 2 * SECOND),
  ],
  'system-grpc-one-pod': [requests(5, 80), slider('api.count', 'Pods', 'Pod 数', 1, 8, 1)],
};
