/** The configuration file of a real system as a scenario in the short form. */
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import type { Imported } from './imported.ts';

const LEFT_OUT_MAX = 100;
const NAME_LENGTH_MAX = 100;

const shortened = (name: string): string => name.slice(0, NAME_LENGTH_MAX);

/** @throws InputError */
export function expandImported(
  system: string,
  { document, leftOut, guessesRoles }: Imported,
  fileName: string,
  registry: Registry,
): Scenario {
  const names = [...new Set(leftOut.filter((one) => typeof one === 'string').map(shortened))];
  const exceeded = new Map(
    leftOut.filter((one) => typeof one !== 'string').map(({ name, maximum }) => [shortened(name), maximum]),
  );
  const limits = [...exceeded].slice(0, LEFT_OUT_MAX).map(([name, maximum]) => ({ name, maximum }));
  const more = names.length > LEFT_OUT_MAX ? [`… +${names.length - LEFT_OUT_MAX}`] : [];
  const imported = {
    from: system,
    leftOut: [...names.slice(0, LEFT_OUT_MAX), ...more],
    ...(limits.length > 0 && { limits }),
    ...(guessesRoles && { guessesRoles }),
  };
  return expandShort({ title: `${system}: ${fileName.replace(/^.*[/\\]/, '')}`, ...document, imported }, registry)
    .scenario;
}
