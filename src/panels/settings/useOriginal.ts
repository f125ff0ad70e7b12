import { useEffect, useState } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { loadScenarios } from '../../base/protocols/scenarios.ts';

/** The built-in version of the scenario. While that loads, or if there is none, the scenario as it was opened. */
export function useOriginal(scenario: Scenario): Scenario {
  const [original, setOriginal] = useState<Scenario | null>(null);
  useEffect(() => {
    void loadScenarios().then((scenarios) => setOriginal(scenarios.find(({ id }) => id === scenario.id) ?? null));
  }, [scenario.id]);
  return original ?? scenario;
}
