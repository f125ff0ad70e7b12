import { encode } from '../../../wire/codec.ts';
import { advertisementAlone } from '../../../wire/codecs/internet/ospfv2.ts';
import { advertisementOf } from './bytes.ts';
import { sumOfText, type Sum } from './lsa.ts';
import type { Process } from './neighbours.ts';

/** The checksum's offset in an LSA's bytes (RFC 2328, A.4.1). */
const CHECKSUM_OFFSET = 16;

/**
 * The function that computes an LSA's checksum. With the `full` database exchange it covers the LSA's real bytes (RFC
 * 2328, 12.1.7); with `brief` it is a similar Fletcher sum over a text form of the LSA.
 */
export function checksumFunction(self: Process): Sum {
  if (self.config.databaseExchange === 'brief') return sumOfText;
  const addressOf = (node: string): string => {
    const number = self.peers.indexOf(node) + 1;
    return `10.${number >> 16}.${(number >> 8) & 0xff}.${number & 0xff}`;
  };
  return (lsa) => {
    const { bytes } = encode(
      advertisementAlone,
      advertisementOf({ lsa, age: 0 }, { addressOf, config: self.config }),
      'client',
    );
    return bytes[CHECKSUM_OFFSET]! * 256 + bytes[CHECKSUM_OFFSET + 1]!;
  };
}
