import type { JsonObject } from '../../../../core/util/json.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import { gossipScenario } from '../../scenarios/gossip-build.ts';

const unsaid = { title: '', watch: '', try: '' };

/** Members 1 ms apart, as in one room. */
export function cluster(members: number, config: JsonObject = {}, more: Partial<Scenario> = {}): Scenario {
  return {
    ...gossipScenario({
      id: 'coordination-test',
      text: { en: unsaid, zh: unsaid },
      members,
      config,
      parameters: [],
      direction: { latency: MILLISECOND, jitter: 0 },
      horizon: 600 * SECOND,
    }),
    ...more,
  };
}
