/** The configuration file of a real system as a scenario in the short form. */
import type { Registry } from '../../core/model/protocol.ts';
import { objectIn } from '../../core/util/json.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import { firstOf, listNames, shortened, type Imported } from './imported.ts';

const LIMITS_MAX = 100;
const SKIPPED_MAX = 20;

/** @throws InputError */
export function expandImported(
  system: string,
  { document, leftOut, guessesRoles, drawn, skipped = [], selectors = [], proxies = [] }: Imported,
  fileName: string,
  registry: Registry,
): Scenario {
  const exceeded = new Map(leftOut.flatMap((one) => ('maximum' in one ? [[shortened(one.name), one.maximum]] : [])));
  const limits = [...exceeded].slice(0, LIMITS_MAX).map(([name, maximum]) => ({ name, maximum }));
  const [assumedWork] = Object.values(objectIn(document['parts'])).flatMap((part) => objectIn(part)['work'] ?? []);
  const imported = {
    from: system,
    leftOut: listNames(leftOut),
    ...(skipped.length > 0 && { skipped: firstOf(skipped, SKIPPED_MAX).map(shortened) }),
    ...(limits.length > 0 && { limits }),
    ...(guessesRoles && { guessesRoles }),
    ...(drawn && { drawn }),
    ...(selectors.length > 0 && { selectors }),
    ...(proxies.length > 0 && { proxies }),
    ...(assumedWork && { assumedWork }),
  };
  return expandShort({ title: `${system}: ${fileName.replace(/^.*[/\\]/, '')}`, ...document, imported }, registry)
    .scenario;
}
