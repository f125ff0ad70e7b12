import { encode } from '../../../wire/codec.ts';
import { advertisementAlone } from '../../../wire/codecs/internet/ospfv2.ts';
import { advertisementOf } from './bytes.ts';
import { sumOfText, type Sum } from './lsa.ts';
import type { Process } from './neighbours.ts';

/** Where it stands in an LSA's bytes (A.4.1). */
const AT = 16;

/**
 * How a router makes the checksums of LSAs. With RFC 2328's own exchange they are those of the bytes that routers send
 * (12.1.7); who uses the brief exchange is content with a sum of the same kind over text.
 */
export function sumOf(self: Process): Sum {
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
    return bytes[AT]! * 256 + bytes[AT + 1]!;
  };
}
