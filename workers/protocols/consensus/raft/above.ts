import type { Self } from '../../../core/model/protocol.ts';
import type { Told } from './state.ts';

/** A server of any protocol that keeps a log for the process above. */
type Server = Pick<Self<{ readonly stateMachine: string }, never, never>, 'config' | 'tell'>;

/** Tells the process above, if there is one. */
export function tellAbove(self: Server, told: Told): void {
  if (self.config.stateMachine !== '') self.tell(self.config.stateMachine, told);
}
