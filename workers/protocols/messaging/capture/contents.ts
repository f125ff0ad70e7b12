/** The packets of a run: in its configuration, or in the index of a file that is attached to its scenario. */
import type { Attachment, PickedFile } from '../../../core/model/attachment.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { lastAtMost } from '../../../core/util/binary-search.ts';
import { bytesOfHex } from '../../../wire/kinds/hex.ts';
import type { Config, Sighting } from './state.ts';

export type Contents = Pick<Config, 'packets' | 'requests'>;

/** Reads a packet from its file. Packets are counted from 1. */
type BytesOf = (number: number) => Uint8Array;

/** An attachment that has been read. Its index is private, so JSON and messages to the page leave it out. */
export class IndexedCapture implements Attachment {
  readonly name: string;
  readonly size: number;
  readonly options: Attachment['options'];
  declare readonly picked?: PickedFile;
  readonly #contents: Contents;
  readonly #bytesOf: BytesOf;

  constructor(
    { name, size, options, picked }: Attachment,
    contents: Contents,
    bytesOf: BytesOf = () => new Uint8Array(),
  ) {
    this.name = name;
    this.size = size;
    this.options = options;
    if (picked) this.picked = picked;
    this.#contents = contents;
    this.#bytesOf = bytesOf;
  }

  get contents(): Contents {
    return this.#contents;
  }

  bytesOf(number: number): Uint8Array {
    return this.#bytesOf(number);
  }
}

function indexOf({ attachment }: Partial<Config>): IndexedCapture | null {
  if (attachment && !(attachment instanceof IndexedCapture)) throw new Error(`${attachment.name} has not been read`);
  return attachment instanceof IndexedCapture ? attachment : null;
}

export const contentsOf = <Own extends Partial<Config>>(config: Own): Contents | Own =>
  indexOf(config)?.contents ?? config;

/** A packet's captured bytes; null for an entry that comes from a log. */
export function bytesOfPacket(config: Config, number: number): Uint8Array | null {
  const digits = config.packets[number - 1]?.bytes;
  if (digits !== undefined) return bytesOfHex(digits) ?? new Uint8Array();
  return indexOf(config)?.bytesOf(number) ?? null;
}

const numbersBySender = new WeakMap<readonly Sighting[], ReadonlyMap<NodeId, readonly number[]>>();

function bySender(packets: readonly Sighting[]): ReadonlyMap<NodeId, readonly number[]> {
  const numbers = new Map<NodeId, number[]>();
  packets.forEach(({ from }, at) => numbers.get(from)?.push(at + 1) ?? numbers.set(from, [at + 1]));
  return numbers;
}

/** The number of a node's first packet after packet `number`; null after its last. */
export function nextFrom(packets: readonly Sighting[], node: NodeId, number: number): number | null {
  if (!numbersBySender.has(packets)) numbersBySender.set(packets, bySender(packets));
  const numbers = numbersBySender.get(packets)!.get(node) ?? [];
  return numbers[lastAtMost(numbers, number) + 1] ?? null;
}
