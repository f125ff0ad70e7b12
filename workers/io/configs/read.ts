/** The configuration file of a real system as a scenario in the short form. */
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import type { Imported } from './imported.ts';

const LEFT_OUT_MAX = 100;
const NAME_LENGTH_MAX = 100;

/** @throws InputError */
export function expandImported(
  system: string,
  { document, leftOut, guessesRoles }: Imported,
  fileName: string,
  registry: Registry,
): Scenario {
  const names = [...new Set(leftOut.map((name) => name.slice(0, NAME_LENGTH_MAX)))];
  const more = names.length > LEFT_OUT_MAX ? [`… +${names.length - LEFT_OUT_MAX}`] : [];
  const imported = {
    from: system,
    leftOut: [...names.slice(0, LEFT_OUT_MAX), ...more],
    ...(guessesRoles && { guessesRoles }),
  };
  return expandShort({ title: `${system}: ${fileName.replace(/^.*[/\\]/, '')}`, ...document, imported }, registry)
    .scenario;
}
