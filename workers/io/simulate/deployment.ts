/** A recording shows the instances that happened to answer. Manifests give their real number, and how they scale. */
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { expandShort } from '../scenarios/short/expand.ts';
import { objectIn, type JsonObject } from '../../core/util/json.ts';
import { fileError } from '../text/file-error.ts';

/** `CartService`, `cart-service` and `cart` are one name. */
const plainName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/(?<=.)(service|svc)$/, '');

/** The workload of that name, or else the only one with a prefix before it, as Helm puts the release's name. */
function findWorkload(name: string, workloads: JsonObject): JsonObject | undefined {
  const names = Object.keys(workloads).filter((other) => objectIn(workloads[other])['is'] === 'service');
  const same = names.filter((other) => plainName(other) === plainName(name));
  const [found, another] = same.length > 0 ? same : names.filter((other) => other.endsWith(`-${name.toLowerCase()}`));
  return found !== undefined && another === undefined ? objectIn(workloads[found]) : undefined;
}

/**
 * @param fitted to a recording
 * @param imported from Kubernetes manifests or a Compose file
 * @throws InputError where either is something else
 */
export function withDeployment(fitted: Scenario, imported: Scenario, registry: Registry): Scenario {
  const [model, deployment] = [fitted.source?.document ?? {}, imported.source?.document ?? {}];
  if (objectIn(deployment['imported'])['guessesRoles'] !== true || !('parts' in model)) {
    throw fileError('config.no-parts');
  }
  const [deployed, notDeployed] = [new Array<string>(), new Array<string>()];
  const parts = Object.entries(objectIn(model['parts'])).map(([name, written]) => {
    const part = objectIn(written);
    if (part['is'] !== 'service') return [name, part];
    const workload = findWorkload(name, objectIn(deployment['parts']));
    (workload ? deployed : notDeployed).push(name);
    if (!workload) return [name, part];
    const { is: _is, calls: _calls, publishes: _publishes, consumes: _consumes, ...deployedAs } = workload;
    return [name, { ...part, count: 1, ...deployedAs }];
  });
  const recorded = { ...objectIn(model['recorded']), deployed, notDeployed };
  return expandShort({ ...model, parts: Object.fromEntries(parts), recorded }, registry).scenario;
}
