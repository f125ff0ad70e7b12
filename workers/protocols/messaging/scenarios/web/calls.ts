import type { JsonObject } from '../../../../core/util/json.ts';
import type { Suggestion } from '../../../../core/model/presentation/suggestion.ts';
import type { Scenario, ScenarioText } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { noted, parametersFor, scenarioOf } from '../../../shared/scenarios/builder.ts';
import { link, placed } from '../../../shared/scenarios/topology.ts';
import { callsSettings } from '../../calls/settings.ts';

const chain = ['phone', 'cart', 'orders', 'stock'];

/** A phone asks a shop, whose services call one another. */
function callsScenario(
  id: string,
  en: ScenarioText,
  zh: ScenarioText,
  config: JsonObject,
  parameters: readonly (keyof typeof callsSettings)[],
  suggestion: Suggestion,
): Scenario {
  return scenarioOf(
    {
      id,
      family: 'message',
      text: { en, zh },
      suggestion,
      topology: {
        nodes: placed(['phone', 0, 0], ['cart', 220, 0], ['orders', 440, 0], ['stock', 660, 0]),
        links: chain
          .slice(1)
          .map((to, at) => link(chain[at]!, to, { latency: 4 * MILLISECOND, bandwidth: 100_000_000 })),
      },
      processes: [
        {
          protocol: 'calls',
          nodes: 'all',
          config: {
            chain,
            calls: 5,
            interval: 250 * MILLISECOND,
            handling: [20 * MILLISECOND, 30 * MILLISECOND, 60 * MILLISECOND],
            ...config,
          },
        },
      ],
      parameters: parametersFor('calls', parameters),
      horizon: 2 * SECOND,
      opening: { time: 10 * MILLISECOND, speed: 0.02, beside: { heeds: false } },
    },
    { calls: callsSettings },
  );
}

export const deadline = callsScenario(
  'message-deadline',
  {
    title: 'gRPC: the deadline follows the call',
    watch:
      'The phone waits 100 ms at most. Each call carries the time that is left: 100, then 80, then 50 ms, but the service “stock” needs 60 ms. In A the handlers stop when the time is up. In B they do not check, and finish work that nobody waits for.',
    try: 'Set the deadline to 150 ms: the answer comes in time, and no work is wasted in either run.',
  },
  {
    title: 'gRPC：截止时间随调用传递',
    watch:
      'phone 最多等 100 ms。每次调用都带上剩余时间，依次是 100、80、50 ms，而服务 stock 需要 60 ms。A 里时间一到，处理程序就停止；B 里它们不检查，继续处理，尽管已经没有人等待结果。',
    try: '把截止时间设为 150 ms：答复及时到达，两次运行里都没有白费的工作。',
  },
  { deadline: 100 * MILLISECOND },
  ['deadline', 'propagates', 'heeds', 'handling', 'shutDownAt'],
  { set: { deadline: 150 * MILLISECOND }, expect: ['callsFailed = 0', 'handlersInVain = 0'] },
);

export const cancellation = callsScenario(
  'message-cancellation',
  {
    title: 'gRPC: cancelled, and still at work',
    watch:
      'After 80 ms the phone no longer wants the answer. Its cancellation follows the call from service to service. In A each one stops and tells the next; in B the service “cart” does not check for it, so “orders” and “stock” are never told, and the work of all three is wasted.',
    try: 'In A, cut the link between “cart” and “orders” just before the cancellation. Can “stock” still learn of it?',
  },
  {
    title: 'gRPC：已经取消，却还在干活',
    watch:
      '80 ms 后 phone 不再需要答复。取消沿着调用的路径逐个服务传下去。A 里每个服务都停下并通知下一个；B 里 cart 不检查，orders 和 stock 也就无从得知，三个服务的工作都白费了。',
    try: '在 A 里，赶在取消之前切断 cart 和 orders 之间的链路：stock 还能得知调用已取消吗？',
  },
  { cancelAfter: 80 * MILLISECOND },
  ['cancelAfter', 'heeds', 'handling'],
  {
    in: 'A',
    at: 75 * MILLISECOND,
    do: [{ kind: 'cut', link: 'cart-orders' }],
    expect: [noted('calls.answer', { node: 'stock' })],
  },
);
