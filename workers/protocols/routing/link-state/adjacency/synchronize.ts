import { beginBriefExchange } from './brief-exchange.ts';
import { beginExchange } from './exchange.ts';
import type { Process } from '../neighbours.ts';
import type { Neighbour, State } from '../state.ts';

/** Begins the database exchange with a neighbour: the full or the brief one, as configured. */
export function beginDatabaseExchange(self: Process, state: State, neighbour: Neighbour): State {
  return self.config.databaseExchange === 'full'
    ? beginExchange(self, state, neighbour)
    : beginBriefExchange(self, state, neighbour);
}
