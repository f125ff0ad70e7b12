/** The worker's code for opening and saving files, which is loaded on first use. */
import type { Scenario } from '../core/model/scenario.ts';
import type { Json } from '../core/util/json.ts';
import { asScenario, loadFile, savedFile } from '../io/file.ts';
import { registryFor, secondRegistryFor } from '../io/scenarios/needs.ts';
import { withDeployment } from '../io/simulate/deployment.ts';
import { simulated } from '../io/simulate/simulate.ts';
import type { Catalog } from '../protocols/catalog.ts';

export { FileLoader } from './file-loader.ts';
export { decodeText } from '../io/text/encoding.ts';
export { unpacked } from '../io/text/gzip.ts';

export async function saved(document: Json, catalog: Catalog): Promise<Uint8Array<ArrayBuffer>> {
  return savedFile(document, await registryFor(document, catalog), await secondRegistryFor(document, catalog));
}

export async function fitModel(
  recording: Scenario,
  manifests: { readonly name: string; readonly bytes: Uint8Array } | undefined,
  catalog: Catalog,
): Promise<Scenario> {
  const registry = await catalog.registry();
  const deployment = manifests && asScenario(await loadFile(manifests.name, manifests.bytes, catalog));
  const model = simulated(recording, registry);
  return deployment ? withDeployment(model, deployment, registry) : model;
}
