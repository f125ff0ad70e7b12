/** Opaque bytes of an unknown protocol. */
import { octets } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';

export const data: Codec = {
  begin: null,
  message(wire) {
    if (wire.more('data')) wire.field('data', octets);
  },
};
