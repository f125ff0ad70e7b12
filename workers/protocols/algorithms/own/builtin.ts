/** An example as a protocol of the catalog. It runs as it would from a file, without a sandbox: it is our own code. */
import type { ProtocolEntry } from '../../../core/model/protocol.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { descriptionOf } from './description.ts';
import { entryOf } from './entry.ts';
import type { ProtocolDefinition } from './interface.ts';
import { createRunner } from './runner.ts';

/** An example's additions for exercises, beyond the public interface. If `steps` gives null, default tables apply. */
export type Exercise = Pick<ProtocolEntry, 'steps' | 'warnings' | 'requests'> & {
  /** Further settings, and stricter declarations of the example's own. */
  readonly settings: Settings;
};

/** @param behaviour goes up when the example's events change */
export function builtinOf<State, Message, Request>(
  example: { readonly default: ProtocolDefinition<State, Message, Request> },
  behaviour = 1,
  { settings, steps, ...exercise }: Exercise = { settings: {} },
): ProtocolEntry {
  const runner = createRunner(example.default);
  const declared = runner.describe();
  const description = 'value' in declared ? descriptionOf(declared.value) : declared.mistake;
  if ('kind' in description) throw new Error(`${example.default.name}: ${description.kind} ${description.what}`);
  const { takesAnyRequest, ...entry } = entryOf({
    ...description,
    settings: { ...description.settings, ...settings },
    runner,
    errorOf: ({ what }, within) => new Error(`${within}: ${what}`),
  });
  return {
    ...entry,
    ...exercise,
    ...(takesAnyRequest && !exercise.requests && { takesAnyRequest }),
    protocol: { ...entry.protocol, behaviour },
    steps: (scenario, nameOf) => steps?.(scenario, nameOf) ?? entry.steps!(scenario, nameOf),
    ...(example.default.scenario && { code: { keys: {}, scenario: description.scenario } }),
  };
}
