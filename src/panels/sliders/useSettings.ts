import { useCallback, useState } from 'react';
import { useStore } from 'zustand';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import type { Session } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { useRunBranch } from '../../run/state/useRunBranch.ts';
import { declaredSettings } from './settings.ts';

const NONE: readonly Parameter[] = [];

/** The declared settings of the current branch, and the undeclared ones among `names`. The worker reads these, so they follow later. */
export function useSettings(session: Session, names: readonly string[]): readonly Parameter[] {
  const place = useRunBranch(session);
  const { parameters } = useStore(session.store, ({ info }) => info.scenario);
  const missing = names.filter((name) => !parameters.some((each) => each.name === name)).join('\n');
  const ask = useCallback(
    async () => (missing === '' ? NONE : session.simulator.settings(place, missing.split('\n'))),
    [session, place, missing],
  );
  const answer = useAsync(session, ask);
  const [undeclared, setUndeclared] = useState(NONE);
  if (answer && answer !== undeclared) setUndeclared(answer);
  return [...declaredSettings(session, place.branch), ...undeclared];
}
