/** BGP-4 (RFC 4271), numbers of networks in two bytes, with the accumulated cost of a way (RFC 7311). */
import { ipv4 } from '../../kinds/addresses.ts';
import type { Kind, ValueNames } from '../../kinds/kind.ts';
import { u16, u32, u64, u8 } from '../../kinds/numbers.ts';
import { hex, raw } from '../../kinds/octets.ts';
import type { Codec } from '../../codec.ts';
import type { Wire } from '../../wire.ts';

const messageTypes: ValueNames = {
  1: 'OPEN Message',
  2: 'UPDATE Message',
  3: 'NOTIFICATION Message',
  4: 'KEEPALIVE Message',
  5: 'ROUTE-REFRESH Message',
};
const attributeTypes: ValueNames = {
  1: 'ORIGIN',
  2: 'AS_PATH',
  3: 'NEXT_HOP',
  4: 'MULTI_EXIT_DISC',
  5: 'LOCAL_PREF',
  6: 'ATOMIC_AGGREGATE',
  7: 'AGGREGATOR',
  8: 'COMMUNITIES',
  26: 'AIGP',
};
/** The marker and the length, which the length counts as well. */
const BEFORE_TYPE = 18;

/** A prefix with as many bytes as it needs (4.3). */
const prefix: Kind<string> = {
  expected: '192.0.2.0/24',
  read(input) {
    const bits = input.unsigned(1);
    if (bits > 32) return input.refuse(bits, '0 … 32');
    const bytes = input.take(Math.ceil(bits / 8));
    return `${[0, 1, 2, 3].map((at) => bytes[at] ?? 0).join('.')}/${bits}`;
  },
  accept(given) {
    const [address = '', bits = ''] = typeof given === 'string' ? given.split('/') : [];
    return ipv4.accept(address) !== undefined && /^\d{1,2}$/.test(bits) && Number(bits) <= 32
      ? `${address}/${bits}`
      : undefined;
  },
  write(output, value) {
    const [address = '', bits] = value.split('/');
    output.put([
      Number(bits),
      ...address
        .split('.')
        .map(Number)
        .slice(0, Math.ceil(Number(bits) / 8)),
    ]);
  },
};

function open(wire: Wire): void {
  wire.field('version', u8);
  wire.field('myas', u16);
  wire.field('holdtime', u16);
  wire.field('identifier', ipv4);
  wire.sized('opt_len', u8, () => {
    if (wire.more('opt_param')) wire.field('opt_param', raw);
  });
}

function pathSegment(wire: Wire): void {
  wire.field('type', u8, { 1: 'AS_SET', 2: 'AS_SEQUENCE' });
  wire.counted('length', u8, 'as2', () => wire.field('as2', u16));
}

function attributeValue(wire: Wire, type: number): void {
  switch (type) {
    case 1:
      return void wire.field('origin', u8, { 0: 'IGP', 1: 'EGP', 2: 'INCOMPLETE' });
    case 2:
      return wire.repeat('as_path_segment', () => wire.group('as_path_segment', () => pathSegment(wire)));
    case 3:
      return void wire.field('next_hop', ipv4);
    case 4:
      return void wire.field('multi_exit_disc', u32);
    case 5:
      return void wire.field('local_pref', u32);
    case 26:
      wire.field('aigp_type', u8);
      return wire.sized('aigp_length', u16, () => void wire.field('accum_igp_metric', u64), 3);
    default:
      if (wire.more('data')) wire.field('data', raw);
  }
}

function attribute(wire: Wire): void {
  const isLong = wire.bits('flags', 1, (bits) => {
    bits.flag('optional', 0x80);
    bits.flag('transitive', 0x40);
    bits.flag('partial', 0x20);
    return bits.flag('extended_length', 0x10);
  });
  const type = wire.field('type_code', u8, attributeTypes);
  wire.sized('length', isLong ? u16 : u8, () => attributeValue(wire, type));
}

function update(wire: Wire): void {
  wire.sized('withdrawn_routes_length', u16, () =>
    wire.repeat('withdrawn_prefix', () => wire.field('withdrawn_prefix', prefix)),
  );
  wire.sized('path_attributes_length', u16, () =>
    wire.repeat('path_attribute', () => wire.group('path_attribute', () => attribute(wire))),
  );
  wire.repeat('nlri_prefix', () => wire.field('nlri_prefix', prefix));
}

function message(wire: Wire): void {
  wire.chosen('marker', hex(16), () => `0x${'f'.repeat(32)}`);
  wire.sized(
    'length',
    u16,
    () => {
      const type = wire.field('type', u8, messageTypes);
      if (type === 1) open(wire);
      else if (type === 2) update(wire);
      else if (wire.more('data')) wire.field('data', raw);
    },
    BEFORE_TYPE,
  );
}

export const bgp: Codec = { begin: null, message };
