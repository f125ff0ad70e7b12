import type { JsonObject } from '../../../../model/json.ts';
import type { Scenario } from '../../../../model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../../model/time.ts';
import { gossipScenario } from '../../scenarios/gossip-build.ts';

const unsaid = { title: '', watch: '', try: '' };

/** Members 1 ms apart, as in one room. */
export function cluster(members: number, config: JsonObject = {}, more: Partial<Scenario> = {}): Scenario {
  return {
    ...gossipScenario({
      id: 'coordination-test',
      en: unsaid,
      zh: unsaid,
      members,
      config,
      parameters: [],
      direction: { latency: MILLISECOND, jitter: 0 },
      horizon: 600 * SECOND,
    }),
    ...more,
  };
}
