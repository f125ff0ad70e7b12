import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** Plain round-robin: the servers take turns, regardless of their load. */
export const roundRobin = balanceScenario({
  id: 'balance-round-robin',
  text: {
    en: {
      title: 'Round-robin: servers take turns',
      watch:
        'The servers take turns, counted from 0: i = (i + 1) mod 3. Servers and requests are all alike, so no request waits long.',
      try: 'Make S3 slower: it still gets a third of the requests, and its queue grows.',
    },
    zh: {
      title: '轮询：服务器轮流接请求',
      watch: '每台服务器依次得到请求，从 0 数起：i = (i + 1) mod 3。服务器都一样，请求也一样，所以请求都不会久等。',
      try: '把 S3 调慢：它仍然分到三分之一的请求，队列越排越长。',
    },
  },
  suggestion: {
    label: { en: 'Halve the speed of S3', zh: '把 S3 的速度减半' },
    set: { speeds: [1, 1, 0.5] },
    expect: ['fairnessOfRequests > 0.99', 'state = falling-behind'],
  },
  clients: 1,
  servers: 3,
  config: { policy: 'round-robin', requests: 0, rate: 100, serviceMean: 25 * MILLISECOND },
  horizon: 10 * SECOND,
  opening: { time: 9 * MILLISECOND, speed: 'even' },
});
