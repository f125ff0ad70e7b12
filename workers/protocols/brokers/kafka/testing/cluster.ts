/** A small cluster: three brokers, whose controller is elected at once, and programs around them, all over TCP. */
import type { JsonObject } from '../../../../core/util/json.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { kafkaScenario } from '../../scenarios/kafka/build.ts';

export function clusterOf(config: JsonObject = {}, more: Partial<Scenario> = {}): Scenario {
  const nothing = { title: '', watch: '', try: '' };
  return {
    ...kafkaScenario({
      id: 'broker-test',
      text: { en: nothing, zh: nothing },
      producers: ['shop'],
      consumers: ['c1', 'c2'],
      config,
      parameters: [],
    }),
    ...more,
  };
}
