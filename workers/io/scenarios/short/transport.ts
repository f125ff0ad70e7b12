/** A bug switch of TCP needs TCP, so in a system without it the switch makes the calls travel as segments. */
import type { Registry } from '../../../core/model/protocol.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';
import { transports, type Transport } from '../../../protocols/systems/parts/compose.ts';
import { brokerKinds } from '../../../protocols/systems/parts/kinds.ts';
import { itemsOf } from './reader.ts';

/** The bug switches that choose the transport of a document. A broker has TCP anyway. */
export function listTransportBugs(document: JsonObject, registry: Registry): readonly string[] {
  const kinds = Object.values(objectIn(document['parts'])).map((part) => objectIn(part)['is'] ?? part);
  if (kinds.length === 0 || 'transport' in document || brokerKinds.some((kind) => kinds.includes(kind))) return [];
  return registry.find(({ protocol }) => protocol.name === 'tcp')?.bugs.map(({ name }) => name) ?? [];
}

export function transportOf(document: JsonObject, registry: Registry): Transport {
  const bugs = itemsOf(document['bugs'], []).map(([bug]) => bug);
  const needsTcp = listTransportBugs(document, registry).some((bug) => bugs.includes(bug));
  return needsTcp ? 'tcp' : (transports.find((name) => name === document['transport']) ?? 'messages');
}
