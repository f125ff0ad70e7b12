/** An attribute of a node or a link. A list of numbers is kept as text: `[8.54, 47.37]`. */
export type Attribute = string | number | boolean;

const none: ReadonlyMap<string, Attribute> = new Map();

/** The attributes of one element, layered over the shared defaults of its kind, so defaults take no memory each. */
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

/** An attribute as a number, even if the file declares it as text; null if it is not numeric. */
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

/** A name without prefix, case and punctuation: `Label`, `d:label` and `node_label` all become `label`. */
export function plainName(name: string): string {
  return name
    .replace(/^.*:/, '')
    .toLowerCase()
    .replace(/[\s_.-]/g, '');
}

/** Attributes under their plain names. Between `Label` and `label`, the already plain name wins. */
export function plainly(attributes: ReadonlyMap<string, Attribute>): ReadonlyMap<string, Attribute> {
  const plain = new Map<string, Attribute>();
  for (const [name, value] of attributes) {
    const key = plainName(name);
    if (name === key || !plain.has(key)) plain.set(key, value);
  }
  return plain;
}
