/** ZMTP 3.1 (ZeroMQ RFC 37), with the mechanisms NULL and PLAIN. */
import type { Kind } from '../../kinds/kind.ts';
import { u16, u32, u64, u8 } from '../../kinds/numbers.ts';
import { digits, octets, padded, prefixed, text } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';

const FILLER = 31;

function greeting(wire: Wire): void {
  // Older peers take the first ten bytes for the length of a message.
  wire.field('signature', digits(10));
  wire.group('version', () => {
    wire.field('major', u8);
    wire.field('minor', u8);
  });
  wire.field('mechanism', padded(20));
  wire.field('as-server', u8);
  wire.field('filler', {
    expected: '31 zero octets',
    read: (input) => (input.take(FILLER).some((byte) => byte !== 0) ? input.refuse('…', '0') : '31 zero octets'),
    accept: () => '31 zero octets',
    write: (output) => output.put(new Uint8Array(FILLER)),
  });
}

const short = prefixed(u8, text);
const long = prefixed(u32, octets);

/** Names and values, which the peers choose. */
function metadata(wire: Wire): void {
  wire.group('metadata', () => wire.entries(short, (name) => void wire.field(name, long)));
}

const commands: { readonly [name: string]: (wire: Wire) => void } = {
  READY: metadata,
  INITIATE: metadata,
  WELCOME: () => undefined,
  ERROR: (wire) => void wire.field('reason', short),
  SUBSCRIBE: (wire) => void wire.field('subscription', octets),
  CANCEL: (wire) => void wire.field('subscription', octets),
  PING(wire) {
    wire.field('ping-ttl', u16);
    wire.field('ping-context', octets);
  },
  PONG: (wire) => void wire.field('ping-context', octets),
  HELLO(wire) {
    wire.field('username', short);
    wire.field('password', short);
  },
};

function frame(wire: Wire): void {
  const { long: large, command } = wire.group('flags', () =>
    wire.flatBits(null, 1, (bits) => ({
      more: bits.flag('more', 0x01),
      long: bits.flag('long', 0x02),
      command: bits.flag('command', 0x04),
    })),
  );
  const size: Kind<number> = large
    ? {
        ...u64,
        read: (input) => Number(u64.read(input)),
        accept: (given) => (typeof given === 'number' ? given : undefined),
      }
    : u8;
  wire.sized('size', size, () => {
    if (!command) return void wire.field('body', octets);
    const name = wire.field('command-name', short);
    const body = typeof name === 'string' && Object.hasOwn(commands, name) ? commands[name] : undefined;
    return body ? body(wire) : void wire.field('data', octets);
  });
}

/** A connection begins with a greeting from either side; 0xff is no flag of a frame. */
export const zmtp: Codec = {
  begin: null,
  message: (wire) => (wire.peek() === 0xff || wire.given('signature') !== undefined ? greeting(wire) : frame(wire)),
};
