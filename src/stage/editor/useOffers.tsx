import { useCallback } from 'react';
import type { Offer } from '../../../workers/service/contract.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import type { Session } from '../../run/state/types.ts';

const NONE: readonly Offer[] = [];

/** The algorithms that run on any network, fetched from the worker. */
export function useOffers(session: Session): readonly Offer[] {
  const { simulator } = session;
  const ask = useCallback(() => simulator.offers(), [simulator]);
  return useAsync(session, ask) ?? NONE;
}
