/** What a file says of a node or a link. A list of numbers is the text of it: `[8.54, 47.37]`. */
export type Attribute = string | number | boolean;

const none: ReadonlyMap<string, Attribute> = new Map();

/**
 * The attributes of one element, above the defaults that all of its kind share: many keys cost each element nothing.
 */
export class Attributes {
  readonly own: ReadonlyMap<string, Attribute>;
  readonly defaults: ReadonlyMap<string, Attribute>;

  constructor(own: ReadonlyMap<string, Attribute>, defaults: ReadonlyMap<string, Attribute> = none) {
    this.own = own;
    this.defaults = defaults;
  }

  get(name: string): Attribute | undefined {
    return this.own.get(name) ?? this.defaults.get(name);
  }
}

/** The number that an attribute is, also where a file declares its numbers as text; null where it is none. */
export function numberOf(value: Attribute | undefined): number | null {
  if (typeof value === 'number') return Number.isFinite(value) ? value : null;
  if (typeof value !== 'string' || !/^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/.test(value.trim())) return null;
  const number = Number(value);
  return Number.isFinite(number) ? number : null;
}

/** A word for true, as files have it: `true`, `"true"`, `1`. */
export function isTrue(value: unknown): boolean {
  return value === true || value === 1 || (typeof value === 'string' && /^(true|1|yes)$/i.test(value.trim()));
}

/** What `Label`, `d:label` and `node_label` have in common with `label`: a name without prefix, case and marks. */
export function plainName(name: string): string {
  return name
    .replace(/^.*:/, '')
    .toLowerCase()
    .replace(/[\s_.-]/g, '');
}

/** Attributes under their plain names. Of `Label` and `label` the one counts that is plain already. */
export function plainly(attributes: ReadonlyMap<string, Attribute>): ReadonlyMap<string, Attribute> {
  const plain = new Map<string, Attribute>();
  for (const [name, value] of attributes) {
    const key = plainName(name);
    if (name === key || !plain.has(key)) plain.set(key, value);
  }
  return plain;
}
