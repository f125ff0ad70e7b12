/**
 * A set of rows of whole numbers, counted in the order in which they were added. Millions of them lie side by side in
 * typed arrays, which the garbage collector need not walk.
 */
export class Rows {
  size = 0;
  #numbers: Int32Array = new Int32Array(1024);
  /** Where each row begins in `#numbers`, and where the last one ends. */
  #starts: Int32Array = new Int32Array(1024);
  /** A hash table with linear probing, at most half full. A slot is two numbers: a row's hash, and its index + 1. */
  #slots = new Int32Array(2048);

  at(index: number): number[] {
    const row: number[] = [];
    for (let at = this.#starts[index]!; at < this.#starts[index + 1]!; at++) row.push(this.#numbers[at]!);
    return row;
  }

  /** Whether the row at this index is this one. */
  is(index: number, row: readonly number[]): boolean {
    const start = this.#starts[index]!;
    if (this.#starts[index + 1]! - start !== row.length) return false;
    const numbers = this.#numbers;
    for (let at = 0; at < row.length; at++) if (numbers[start + at] !== row[at]) return false;
    return true;
  }

  /** @returns whether it is new */
  add(row: readonly number[]): boolean {
    const hash = hashOf(row);
    const slots = this.#slots;
    let slot = slotOf(slots, 2 * hash);
    for (; slots[slot + 1] !== 0; slot = slotOf(slots, slot + 2)) {
      if (slots[slot] === hash && this.is(slots[slot + 1]! - 1, row)) return false;
    }
    const start = this.#starts[this.size++]!;
    slots[slot] = hash;
    slots[slot + 1] = this.size;
    const numbers = (this.#numbers = withRoom(this.#numbers, start + row.length));
    for (let at = 0; at < row.length; at++) numbers[start + at] = row[at]!;
    this.#starts = withRoom(this.#starts, this.size + 1);
    this.#starts[this.size] = start + row.length;
    if (4 * this.size > slots.length) this.#grow();
    return true;
  }

  #grow(): void {
    const before = this.#slots;
    const slots = new Int32Array(2 * before.length);
    for (let from = 0; from < before.length; from += 2) {
      if (before[from + 1] === 0) continue;
      let slot = slotOf(slots, 2 * before[from]!);
      while (slots[slot + 1] !== 0) slot = slotOf(slots, slot + 2);
      slots[slot] = before[from]!;
      slots[slot + 1] = before[from + 1]!;
    }
    this.#slots = slots;
  }
}

function slotOf(slots: Int32Array, place: number): number {
  return place & (slots.length - 1);
}

/** Each multiplication carries bits upwards, and each shift brings them back to the low ones, which choose the slot. */
function hashOf(row: readonly number[]): number {
  let hash = row.length;
  for (let at = 0; at < row.length; at++) {
    hash = Math.imul(hash ^ row[at]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

function withRoom(numbers: Int32Array, length: number): Int32Array {
  if (length <= numbers.length) return numbers;
  const larger = new Int32Array(Math.ceil(1.5 * length));
  larger.set(numbers);
  return larger;
}
