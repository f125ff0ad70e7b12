import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** The textbook: each in its turn, whatever it has to do. */
export const roundRobin = balanceScenario({
  id: 'balance-round-robin',
  text: {
    en: {
      title: 'Round-robin: servers take turns',
      watch:
        'The servers take turns, counted from 0: i = (i + 1) mod 3. Servers and requests are all alike, so no request waits long.',
      try: 'Click S3 and make it slower: it still gets a third of the requests, and its queue grows.',
    },
    zh: {
      title: '轮询：服务器轮流接请求',
      watch: '每台服务器依次得到请求，从 0 数起：i = (i + 1) mod 3。服务器都一样，请求也一样，所以请求都不会久等。',
      try: '点 S3，把它调慢：它仍分到三分之一的请求，队列越来越长。',
    },
  },
  clients: 1,
  servers: 3,
  config: { policy: 'round-robin', requests: 0, rate: 100, serviceMean: 25 * MILLISECOND },
  horizon: 10 * SECOND,
  opening: { time: 9 * MILLISECOND, speed: 'even' },
});
