import { beginBriefExchange } from './brief-exchange.ts';
import { beginExchange } from './exchange.ts';
import type { Process } from '../neighbours.ts';
import type { Neighbour, State } from '../state.ts';

/**
 * Begins the database exchange with a neighbour, as configured: RFC 2328's (`full`), or a simplified one in which each
 * end sends all its LSA headers in one packet (`brief`).
 */
export function beginDatabaseExchange(self: Process, state: State, neighbour: Neighbour): State {
  return self.config.databaseExchange === 'full'
    ? beginExchange(self, state, neighbour)
    : beginBriefExchange(self, state, neighbour);
}
