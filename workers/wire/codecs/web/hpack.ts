/** Header lists as HPACK writes them (RFC 7541). Each side of a connection has a table that every list changes. */
import {
  emptyTable,
  FIXED,
  headerAt,
  indexOf,
  resized,
  withHeader,
  type Header,
  type HeaderTable,
} from './hpack-table.ts';
import { huffmanDecoded, huffmanEncoded, huffmanLength } from './huffman.ts';
import type { Kind } from '../../kinds/kind.ts';
import { asOctets, bytesOfOctets, octets, octetsOf, type Octets } from '../../kinds/octets.ts';
import type { Wire } from '../../wire.ts';

export { emptyTable, type HeaderTable };

/** An integer with a prefix of `bits` bits, after a bit pattern in its first byte (section 5.1). */
function integer(bits: number, pattern: number): Kind<number> {
  const most = (1 << bits) - 1;
  return {
    expected: '0 … 4294967295',
    read(input) {
      let value = input.unsigned(1) % (most + 1);
      if (value < most) return value;
      for (let weight = 1; weight < 0x1_0000_0000; weight *= 128) {
        const byte = input.unsigned(1);
        value += (byte % 128) * weight;
        if (byte < 128) return value;
      }
      return input.refuse(value, this.expected);
    },
    accept: (given) =>
      Number.isInteger(given) && Number(given) >= 0 && Number(given) < 0x1_0000_0000 ? Number(given) : undefined,
    write(output, value) {
      const bytes = [pattern + Math.min(value, most)];
      let rest = value - most;
      for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128));
      output.put(rest < 0 ? bytes : [...bytes, rest]);
    },
  };
}

const plainLength = integer(7, 0x00);
const huffman = integer(7, 0x80);

/** A string (section 5.2). With `usual` it is Huffman-coded if that is shorter; otherwise the choice is reversed. */
function textKind(usual: boolean): Kind<Octets> {
  return {
    expected: octets.expected,
    read(input) {
      const coded = (input.peek() ?? 0) >= 0x80;
      const bytes = input.take(plainLength.read(input));
      return octetsOf(coded ? (huffmanDecoded(bytes) ?? input.refuse('…', 'RFC 7541, B')) : bytes, () => true);
    },
    accept: (given) => octets.accept(given),
    write(output, value) {
      const bytes = bytesOfOctets(value) ?? new Uint8Array();
      const coded = huffmanLength(bytes) < bytes.length === usual;
      const written = coded ? huffmanEncoded(bytes) : bytes;
      (coded ? huffman : plainLength).write(output, written.length);
      output.put(written);
    },
  };
}
const text = textKind(true);
const longerText = textKind(false);

/** A string in the longer of its two codings gets a flag field of its own. */
function textOf(wire: Wire, name: string): Octets {
  const flag = `${name} (longer coding)`;
  const start = wire.position;
  const value = wire.field(name, wire.given(flag) === true ? longerText : text);
  wire.derived(flag, () => {
    const bytes = bytesOfOctets(value) ?? new Uint8Array();
    const coded = wire.since(start)[0]! >= 0x80;
    return coded === huffmanLength(bytes) < bytes.length ? undefined : true;
  });
  return value;
}

/** The header representations (section 6): the bit pattern of each, and the prefix bits left for an index. */
const forms = [
  { name: 'Indexed Header Field', pattern: 0x80, bits: 7 },
  { name: 'Literal Header Field with Incremental Indexing', pattern: 0x40, bits: 6 },
  { name: 'Literal Header Field never Indexed', pattern: 0x10, bits: 4 },
  { name: 'Literal Header Field without Indexing', pattern: 0x00, bits: 4 },
] as const;
const [INDEXED, LEARNED, SECRET, PLAIN] = forms;
const KNOWN = ' - Indexed Name';
const NEW = ' - New Name';
const formOf = (representation: string): (typeof forms)[number] =>
  forms.find(({ name }) => representation.startsWith(name)) ?? PLAIN;
const representations = forms.flatMap((form) =>
  form === INDEXED ? [form.name] : [form.name + KNOWN, form.name + NEW],
);

/** A header's representation. With a new name it takes the whole byte; otherwise the remaining bits begin an index. */
const representationKind: Kind<string> = {
  expected: representations.join(', '),
  looksAt: 1,
  read(input) {
    const byte = input.peek() ?? input.unsigned(1);
    // A table size update may only come at the start of a header block.
    if (byte >> 5 === 1) return input.refuse(byte, this.expected);
    const form = forms.find(({ pattern }) => byte >= pattern) ?? PLAIN;
    if (form === INDEXED) return form.name;
    if (byte !== form.pattern) return form.name + KNOWN;
    input.take(1);
    return form.name + NEW;
  },
  accept: (given) => (typeof given === 'string' && representations.includes(given) ? given : undefined),
  write: (output, value) => output.put(value.endsWith(NEW) ? [formOf(value).pattern] : []),
};

/** Headers that change with every message, and so are not indexed, as in nghttp2. */
const changing = new Set<Octets>([
  ':path',
  'age',
  'content-length',
  'etag',
  'if-modified-since',
  'if-none-match',
  'location',
  'set-cookie',
]);

/** The representation that most encoders would choose for a header. */
function usualForm(
  table: HeaderTable,
  name: Octets,
  value: Octets,
): { readonly representation: string; readonly index: number } {
  const { index, whole } = indexOf(table, [name, value]);
  if (whole) return { representation: INDEXED.name, index };
  const form = name === 'authorization' ? SECRET : changing.has(name) ? PLAIN : LEARNED;
  return { representation: form.name + (index > 0 ? KNOWN : NEW), index };
}

/** An index into one side's table. */
function indexKind(table: HeaderTable, { bits, pattern }: (typeof forms)[number]): Kind<number> {
  const number = integer(bits, pattern);
  const expected = `1 … ${FIXED + table.headers.length}`;
  return {
    ...number,
    expected,
    read(input) {
      const index = number.read(input);
      return headerAt(table, index) ? index : input.refuse(index, expected);
    },
    accept: (given) => (headerAt(table, Number(given)) ? number.accept(given) : undefined),
  };
}

function header(wire: Wire, table: HeaderTable): readonly [Header, HeaderTable] {
  // Look at the given fields before writing consumes them.
  const isFree = wire.writing && wire.given('representation') === undefined;
  const usual = isFree
    ? usualForm(table, asOctets(wire.given('name')) ?? '', asOctets(wire.given('value')) ?? '')
    : { representation: '', index: 0 };
  const representation = wire.chosen('representation', representationKind, () => usual.representation);
  const form = formOf(representation);
  const after = (one: Header): readonly [Header, HeaderTable] => [
    one,
    form === LEARNED ? withHeader(table, one) : table,
  ];
  if (representation.endsWith(NEW)) return after([textOf(wire, 'name'), textOf(wire, 'value')]);
  const start = wire.position;
  const [name, value] = headerAt(
    table,
    wire.chosen('index', indexKind(table, form), () => usual.index),
  ) ?? ['', ''];
  wire.derived('name', () => name, start);
  if (form !== INDEXED) return after([name, textOf(wire, 'value')]);
  wire.derived('value', () => value, start);
  return after([name, value]);
}

/** A header list up to the end of the enclosing block. @returns the headers, and the updated table */
export function headerList(
  wire: Wire,
  before: HeaderTable,
): { readonly headers: readonly Header[]; readonly table: HeaderTable } {
  let table = before;
  const headers: Header[] = [];
  while ((wire.peek() ?? 0) >> 5 === 1 || wire.given('header_table_size_update') !== undefined) {
    const maximum = wire.group('header_table_size_update', () => wire.field('header_table_size', integer(5, 0x20)));
    table = resized(table, table.headers, maximum);
  }
  wire.repeat('header', () => {
    const [one, after] = wire.group('header', () => header(wire, table));
    headers.push(one);
    table = after;
  });
  return { headers, table };
}
