import { useEffect, useState } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { loadScenarios } from '../../base/protocols/load-scenarios.ts';

/**
 * The built-in version of the scenario. While that loads, or if there is none, the scenario as it was opened.
 * @param isWanted finding it loads the scenarios of all families
 */
export function useOriginal(scenario: Scenario, isWanted = true): Scenario {
  const [original, setOriginal] = useState<Scenario | null>(null);
  useEffect(() => {
    if (!isWanted) return;
    void loadScenarios().then((scenarios) => setOriginal(scenarios.find(({ id }) => id === scenario.id) ?? null));
  }, [scenario.id, isWanted]);
  return original ?? scenario;
}
