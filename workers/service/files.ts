/** What the service loads with the first file that is opened or saved. */
import type { Json } from '../core/util/json.ts';
import { savedFile } from '../io/file.ts';
import { registryFor, secondRegistryFor } from '../io/scenarios/needs.ts';
import type { Catalog } from '../protocols/catalog.ts';

export { simulated } from '../io/simulate/simulate.ts';
export { FileLoader } from './file-loader.ts';
export { decodeText } from '../io/text/decode.ts';
export { unpacked } from '../io/text/gzip.ts';

export async function saved(document: Json, catalog: Catalog): Promise<Uint8Array<ArrayBuffer>> {
  return savedFile(document, await registryFor(document, catalog), await secondRegistryFor(document, catalog));
}
