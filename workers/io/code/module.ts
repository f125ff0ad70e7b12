/** A runner that calls an algorithm directly, with all the rights of the program: for the user's own file or definition. */
import type { ProtocolDefinition } from '../../protocols/algorithms/own/interface.ts';
import { createRunner, guardOf, type Runner, type Trace } from '../../protocols/algorithms/own/runner.ts';

export const guarded = guardOf(globalThis);

export function directRunner<State, Message, Request>(
  definition: ProtocolDefinition<State, Message, Request>,
  trace?: Trace,
): Runner {
  return createRunner(definition, trace, guarded);
}
