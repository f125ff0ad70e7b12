/** An example as a protocol of the catalog. It runs as it would from a file, without a sandbox: it is our own code. */
import type { ProtocolEntry } from '../../../core/model/protocol.ts';
import { descriptionOf } from './description.ts';
import { entryOf } from './entry.ts';
import type { ProtocolDefinition } from './interface.ts';
import { createRunner } from './runner.ts';

/** @param behaviour goes up when the example's events change */
export function builtinOf<State, Message>(
  example: { readonly default: ProtocolDefinition<State, Message> },
  behaviour = 1,
): ProtocolEntry {
  const runner = createRunner(example.default);
  const declared = runner.describe();
  const description = 'value' in declared ? descriptionOf(declared.value) : declared.mistake;
  if ('kind' in description) throw new Error(`${example.default.name}: ${description.kind} ${description.what}`);
  const entry = entryOf({ ...description, runner, errorOf: ({ what }, within) => new Error(`${within}: ${what}`) });
  return { ...entry, protocol: { ...entry.protocol, behaviour }, code: { keys: {}, scenario: description.scenario } };
}
