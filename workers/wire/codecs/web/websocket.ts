/** The frames of WebSocket (RFC 6455, section 5.2). */
import type { Kind, ValueNames } from '../../kinds/kind.ts';
import { u16, u32, u8 } from '../../kinds/numbers.ts';
import { bytesOfHex } from '../../kinds/hex.ts';
import { digits, octets } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import type { Packing, Wire } from '../../wire.ts';

const opcodes: ValueNames = { 0: 'Continuation', 1: 'Text', 2: 'Binary', 8: 'Connection Close', 9: 'Ping', 10: 'Pong' };

const MASKED = 0x80;
const [MEDIUM, LONG] = [126, 127];
const KEY_BYTES = 4;

/** The length of the payload in 7, 16 or 64 bits. Its first byte begins with the flag of the mask. */
function payloadLength(isMasked: boolean): Kind<number> {
  return {
    ...u32,
    read(input) {
      const short = u8.read(input) % MASKED;
      if (short !== LONG) return short === MEDIUM ? u16.read(input) : short;
      const high = u32.read(input);
      return high === 0 ? u32.read(input) : input.refuse(high, u32.expected);
    },
    write(output, length) {
      const short = length < MEDIUM ? length : length <= 0xffff ? MEDIUM : LONG;
      u8.write(output, short + (isMasked ? MASKED : 0));
      if (short === MEDIUM) u16.write(output, length);
      if (short === LONG) for (const half of [0, length]) u32.write(output, half);
    },
  };
}

function masking(key: Uint8Array): Packing {
  const xor = (bytes: Uint8Array): Uint8Array => bytes.map((byte, at) => byte ^ key[at % KEY_BYTES]!);
  return { name: 'RFC 6455', pack: xor, unpack: xor };
}

function message(wire: Wire): void {
  wire.flatBits(null, 1, (bits) => {
    bits.flag('fin', 0x80);
    bits.number('rsv', 0x70);
    bits.number('opcode', 0x0f, opcodes);
  });
  const isMasked = wire.writing ? wire.more('masking_key') : (wire.peek() ?? 0) >= MASKED;
  const payload = (): void => void wire.field('payload', octets);
  const masked = (): void => wire.packed(masking(bytesOfHex(wire.field('masking_key', digits(KEY_BYTES)))!), payload);
  wire.sized('payload_length', payloadLength(isMasked), isMasked ? masked : payload, isMasked ? -KEY_BYTES : 0);
}

export const websocket: Codec = { begin: null, message };
