import { useEffect, useState } from 'react';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { loadScenarios } from '../../base/protocols/scenarios.ts';

/** The scenario as it is built in, where it is one of those; until it is known, and for others, as it was opened. */
export function useOriginal(scenario: Scenario): Scenario {
  const [original, setOriginal] = useState<Scenario | null>(null);
  useEffect(() => {
    void loadScenarios().then((scenarios) => setOriginal(scenarios.find(({ id }) => id === scenario.id) ?? null));
  }, [scenario.id]);
  return original ?? scenario;
}
