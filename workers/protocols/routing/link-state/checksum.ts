import { encode } from '../../../wire/codec.ts';
import { advertisementAlone } from '../../../wire/codecs/internet/ospfv2.ts';
import { advertisementOf } from './bytes.ts';
import { sumOfText, type Sum } from './lsa.ts';
import type { Process } from './neighbours.ts';

/** The checksum's offset in an LSA's bytes (A.4.1). */
const CHECKSUM_OFFSET = 16;

/**
 * A router's checksum function. With the full exchange it sums the LSA's real bytes (12.1.7); with the brief exchange
 * it takes a sum of the same kind over text.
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
