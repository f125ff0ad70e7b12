import type { Placement } from '../../../core/model/placement.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { routingIfNeeded } from '../../shared/scenarios/reachability.ts';

const settings = ['policy', 'rate', 'arrivals', 'service', 'serviceMean'];

/**
 * Sets load balancing up on a user's network. By default the first node is the balancer, the second a client, and all
 * others are servers.
 */
export const balancePlacement: Placement = {
  name: 'balance',
  title: { en: 'Load balancing', zh: '负载均衡' },
  roles: {
    en: '{first} is the balancer, {second} the client, the others servers',
    zh: '{first} 是均衡器，{second} 是客户端，其余是服务器',
  },
  watch: {
    en: '{second} sends requests, and {first} chooses a server for each.',
    zh: '{second} 发出请求，{first} 为每个请求选择一台服务器。',
  },
  least: 3,
  nodeRoles: [
    { name: 'balancer', title: { en: 'Balancer', zh: '均衡器' } },
    { name: 'client', title: { en: 'Client', zh: '客户端' } },
    { name: 'server', title: { en: 'Server', zh: '服务器' } },
  ],
  place(network, _first, having) {
    return {
      processes: [
        ...routingIfNeeded(network),
        {
          protocol: 'balance',
          nodes: 'all',
          config: { balancers: having('balancer'), servers: having('server'), serviceMean: 25 * MILLISECOND },
        },
      ],
      parameters: settings.map((config) => ({
        sets: [{ protocol: 'balance', config }],
        ...(config === 'arrivals' && { choices: ['constant', 'poisson', 'bursty'] }),
        ...(config === 'rate' && { minimum: 0.001 }),
      })),
      horizon: 10 * SECOND,
      speed: 0.02,
    };
  },
};
