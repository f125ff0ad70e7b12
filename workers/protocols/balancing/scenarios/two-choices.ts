import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from './build.ts';

/** The power of two choices (Mitzenmacher 2001): picking the less loaded of two random servers shortens the queues. */
export const twoChoices = balanceScenario({
  id: 'balance-two-choices',
  text: {
    en: {
      title: 'Power of two choices: shorter queues',
      watch:
        'Ten equal servers at 90% load. Run A picks one at random: some queues grow long while others are empty. Run B picks two and takes the less loaded one: in the long run its requests wait less than a third as long.',
      try: 'Let B draw three servers: a third choice helps far less than the second did.',
    },
    zh: {
      title: '两次随机选择：队列短得多',
      watch:
        '十台同样的服务器，负载 90%。运行 A 随机抽一台：有的队列很长，有的却空着。运行 B 抽两台，取进行中请求较少的那台：长期来看，请求的等待不到 A 的三分之一。',
      try: '让 B 每次抽三台服务器：第三个选择带来的好处远不如第二个。',
    },
  },
  suggestion: { in: 'B', set: { choices: 3 }, expect: ['waitMeanMs < before', 'waitMeanMs > 0.4 * before'] },
  clients: 4,
  servers: 10,
  config: {
    policy: 'random',
    choices: 2,
    rate: 450,
    requests: 0,
    arrivals: 'poisson',
    service: 'exponential',
    serviceMean: 20 * MILLISECOND,
  },
  more: ['choices'],
  horizon: 10 * SECOND,
  opening: { time: 2 * SECOND, speed: 0.02, beside: { policy: 'power-of-two' } },
});
