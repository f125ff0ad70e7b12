import { beginBriefExchange } from './brief-exchange.ts';
import { beginExchange } from './exchange.ts';
import type { Process } from '../neighbours.ts';
import type { Neighbour, State } from '../state.ts';

/** The two become adjacent: they tell each other what they have, in the way that is set. */
export function synchronize(self: Process, state: State, neighbour: Neighbour): State {
  return self.config.databaseExchange === 'full'
    ? beginExchange(self, state, neighbour)
    : beginBriefExchange(self, state, neighbour);
}
