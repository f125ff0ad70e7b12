import { useEffect, useState } from 'react';
import type { Offer } from '../../../workers/service/contract.ts';
import type { Session } from '../../run/state/types.ts';

/** What can run on any network, as the worker has it. */
export function useOffers({ simulator }: Session): readonly Offer[] {
  const [offers, setOffers] = useState<readonly Offer[]>([]);
  useEffect(() => {
    let left = false;
    // A worker that died has been told of.
    simulator.offers().then(
      (found) => left || setOffers(found),
      () => {},
    );
    return () => {
      left = true;
    };
  }, [simulator]);
  return offers;
}
