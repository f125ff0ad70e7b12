/** What a balancer's requests and a system's have in common. */
import type { Tracer } from '../../../core/model/presentation/tracer.ts';

export const queued = {
  en: 'It waits at {node}, in a queue of {waiting}.',
  zh: '它在 {node} 排队，队列长度为 {waiting}。',
};

export const balancerRoles: Tracer['roles'] = {
  'balance.wait': 'queue',
  'balance.backlog': 'queue',
  'balance.pick': 'wait',
  'balance.nobody': 'obstacle',
  'balance.overflow': 'obstacle',
  'balance.limit': 'obstacle',
  'balance.expire': 'obstacle',
  'balance.timeout': 'obstacle',
};
