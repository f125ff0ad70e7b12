/**
 * Changes a module that Go has built, so that it can run within the synchronous kernel.
 *
 * - Waiting. Go keeps its stacks in linear memory, and can enter every function at every call, to switch goroutines.
 *   So the host may leave a call that would block by an exception, and go on later through the added function `resume`.
 * - An end to endless loops. Each function and each round of a loop takes one from the added global `fuel`.
 * - A limit of memory.
 */
import { InputError } from '../../../text/input-error.ts';

export const GO_MEMORY_MAX = 256 * 1024 * 1024;

const SECTION = { custom: 0, type: 1, import: 2, function: 3, memory: 5, global: 6, export: 7, code: 10 };
const [LOOP, END, GLOBAL_GET, GLOBAL_SET, I32_CONST, I32_SUB, I32, NO_RESULT] = [
  3, 0xb, 0x23, 0x24, 0x41, 0x6b, 0x7f, 0x40,
];
/** Go's first global. */
const STACK_POINTER = 0;

type Bytes = Uint8Array | readonly number[];

const notGo = (): InputError => new InputError('node.module-not-go');

class Reader {
  at = 0;
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get hasMore(): boolean {
    return this.at < this.bytes.length;
  }

  /** LEB128 */
  number(): number {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.bytes[this.at++]!;
      value += (byte & 127) * factor;
      if (!(byte & 128)) return value;
    }
  }

  /** Bytes that follow their length. */
  sized(): Uint8Array {
    const length = this.number();
    return this.bytes.subarray(this.at, (this.at += length));
  }
}

const leb = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)]);

function joined(parts: readonly Bytes[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

const sized = (bytes: Bytes): Uint8Array => joined([leb(bytes.length), bytes]);

/** How many numbers follow the instructions 0xfc 0 to 0xfc 11: saturating conversions and bulk memory. */
const PREFIXED = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1];

/** How many numbers follow each of the other instructions that Go uses. */
const OPERANDS = Array.from({ length: 0xc5 }, (_, opcode) => {
  const within = (first: number, last: number): boolean => opcode >= first && opcode <= last;
  if (opcode === 0x11 || within(0x28, 0x3e)) return 2;
  if (within(2, 4) || within(0xc, 0xd) || opcode === 0x10 || within(0x20, 0x24) || within(0x3f, 0x42)) return 1;
  return within(6, 0xa) || within(0x12, 0x19) || within(0x1c, 0x27) ? undefined : 0;
});

function skipOperands(reader: Reader, opcode: number): void {
  // The constants f32 and f64, and `br_table`.
  if (opcode === 0x43 || opcode === 0x44) reader.at += opcode === 0x43 ? 4 : 8;
  const count = opcode === 0xe ? reader.number() + 1 : opcode === 0xfc ? PREFIXED[reader.number()] : OPERANDS[opcode];
  if (count === undefined) throw notGo();
  for (let index = 0; index < count; index++) reader.number();
}

function metered(body: Uint8Array, meter: Bytes): Uint8Array {
  const reader = new Reader(body);
  for (let locals = 2 * reader.number(); locals > 0; locals--) reader.number();
  const cuts = [reader.at];
  while (reader.hasMore) {
    const opcode = body[reader.at++]!;
    skipOperands(reader, opcode);
    if (opcode === LOOP) cuts.push(reader.at);
  }
  const parts = cuts.flatMap((cut, index) => [body.subarray(cuts[index - 1] ?? 0, cut), meter]);
  return sized(joined([...parts, body.subarray(cuts.at(-1))]));
}

/** Calls the return address below the stack pointer, for ever: its function (4 bytes), at its block (2 bytes). */
function resumeBody(): Uint8Array {
  const address = [GLOBAL_GET, STACK_POINTER, I32_CONST, 8, I32_SUB];
  const [loadBlock, loadFunction] = [
    [0x2f, 1, 0],
    [0x28, 1, 2],
  ];
  const [callIndirect, drop, again] = [[0x11, 0, 0], [0x1a], [0xc, 0]];
  const call = [address, loadBlock, address, loadFunction, callIndirect, drop].flat();
  return Uint8Array.from([0, LOOP, NO_RESULT, ...call, ...again, END, END]);
}

function sectionsOf(module: Uint8Array): Map<number, Uint8Array> {
  const sections = new Map<number, Uint8Array>();
  const decoder = new TextDecoder();
  let isGo = false;
  for (const reader = new Reader(module.subarray(8)); reader.hasMore;) {
    const [id, content] = [reader.number(), reader.sized()];
    if (id !== SECTION.custom) sections.set(id, content);
    else isGo ||= /^.producers.*Go cmd\/compile/s.test(decoder.decode(content.subarray(0, 200)));
  }
  if (!isGo || Object.values(SECTION).some((id) => id !== SECTION.custom && !sections.has(id))) throw notGo();
  return sections;
}

/**
 * @param module a valid module, which therefore cannot name what is added here
 * @throws InputError if Go has not built it
 */
export function instrument(module: Uint8Array): Uint8Array<ArrayBuffer> {
  const sections = sectionsOf(module);
  const countOf = (id: number): number => new Reader(sections.get(id)!).number();
  /** @returns the index of the entry */
  function append(id: number, ...entry: Bytes[]): number {
    const reader = new Reader(sections.get(id)!);
    const count = reader.number();
    sections.set(id, joined([leb(count + 1), reader.bytes.subarray(reader.at), ...entry]));
    return count;
  }

  const fuel = leb(append(SECTION.global, [I32, 1, I32_CONST, 1, END]));
  const trapIfZero = [0x45, 4, NO_RESULT, 0, END];
  const meter = Uint8Array.from(
    [GLOBAL_GET, fuel, I32_CONST, 1, I32_SUB, GLOBAL_SET, fuel, GLOBAL_GET, fuel, trapIfZero].flat(),
  );

  const code = new Reader(sections.get(SECTION.code)!);
  const bodies = Array.from({ length: code.number() }, () => metered(code.sized(), meter));
  sections.set(SECTION.code, joined([leb(bodies.length + 1), ...bodies, metered(resumeBody(), meter)]));
  const resume = countOf(SECTION.import) + append(SECTION.function, leb(append(SECTION.type, [0x60, 0, 0])));

  const named = (name: string): Uint8Array => sized(new TextEncoder().encode(name));
  append(SECTION.export, named('resume'), [0], leb(resume));
  append(SECTION.export, named('fuel'), [3], fuel);
  append(SECTION.export, named('stackPointer'), [3, STACK_POINTER]);

  const memory = new Reader(sections.get(SECTION.memory)!.subarray(2));
  sections.set(SECTION.memory, joined([[1, 1], leb(memory.number()), leb(GO_MEMORY_MAX / 65_536)]));
  return joined([module.subarray(0, 8), ...[...sections].flatMap(([id, content]) => [[id], sized(content)])]);
}
