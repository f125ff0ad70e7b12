/** A configuration file as a tree of fields that track reads, so that the unread ones can be reported. */
import { isObject, type Json } from '../../core/util/json.ts';
import type { Omission } from './imported.ts';

/** Other keys are not reported: a secret that is indented too little, or lacks a backslash, is read as a key. */
const NAME = /^[a-zA-Z_.][\w./ -]{0,100}$/;
/** Items of lists, and these levels of Kubernetes' resources, only make a path long. */
const WRAPPERS = ['', 'spec', 'template', 'metadata'];

export class Field {
  readonly name: string;
  /** Accessing this value does not mark the field as read. */
  readonly value: Json | undefined;
  readonly children: readonly Field[];
  /** An unread field is reported as a whole, unless it was opened: then its unread children are reported. */
  #use: 'none' | 'opened' | 'read' = 'none';
  #exceeded: number | null = null;

  constructor(name: string, value: Json | undefined, children: readonly Field[] = listChildren(value)) {
    this.name = name;
    this.value = value;
    this.children = children;
  }

  static group(fields: readonly Field[]): Field {
    return new Field('', undefined, fields);
  }

  /** The fields at a path, through all items of the lists on the way and at its end. */
  list(...[key, ...rest]: readonly string[]): readonly Field[] {
    if (this.#use === 'none') this.#use = 'opened';
    if (Array.isArray(this.value)) return this.children.flatMap((item) => item.list(...(key ? [key] : []), ...rest));
    return key ? this.children.flatMap((child) => (child.name === key ? child.list(...rest) : [])) : [this];
  }

  /** A field that the file lacks has no value. */
  at(key: string, ...[next, ...rest]: readonly string[]): Field {
    if (this.#use === 'none') this.#use = 'opened';
    const inner = this.children.findLast(({ name }) => name === key) ?? new Field(key, undefined);
    return next === undefined ? inner : inner.at(next, ...rest);
  }

  /** Marks the field and all its children as read. */
  read(): this {
    this.#use = 'read';
    return this;
  }

  /** A value that `parse` does not understand stays unread. */
  parse<Value>(parse: (text: string) => Value | null | undefined): Value | undefined {
    const { value } = this;
    const parsed = value === undefined || typeof value === 'object' ? undefined : (parse(String(value)) ?? undefined);
    if (parsed !== undefined) this.read();
    return parsed;
  }

  text(): string | undefined {
    return this.parse(String);
  }

  /** A number above the maximum is clamped, which `listUnread` reports. */
  count(maximum = Infinity, parse = wholeNumberOf): number | undefined {
    const count = this.parse(parse);
    if (count !== undefined && count > maximum) this.#exceeded = maximum;
    return count && Math.min(count, maximum);
  }

  /** @param harmless matches the dotted paths of the fields that cannot affect a run */
  listUnread(harmless: RegExp, owner = '', outer = ''): readonly Omission[] {
    return this.children.flatMap((child): readonly Omission[] => {
      const own = NAME.test(child.name) ? child.name : '…';
      const path = WRAPPERS.includes(child.name) ? outer : outer === '' ? own : `${outer}.${own}`;
      if (child.#exceeded !== null) return [{ name: `${owner}: ${own}`, maximum: child.#exceeded }];
      if (child.#use === 'read' || harmless.test(path)) return [];
      if (typeof child.value !== 'object') return [{ name: path || own, owner }];
      const inner = child.listUnread(harmless, owner, path);
      return child.#use === 'opened' || path === outer || inner.length === 0 ? inner : [{ name: path, owner }];
    });
  }
}

function listChildren(value: Json | undefined): readonly Field[] {
  if (Array.isArray(value)) return value.map((item: Json) => new Field('', item));
  return isObject(value) ? Object.entries(value).map(([name, inner]) => new Field(name, inner)) : [];
}

/** Null for anything but digits. */
export function wholeNumberOf(text: string | undefined): number | null {
  return text !== undefined && /^\d{1,15}$/.test(text) ? Number(text) : null;
}
