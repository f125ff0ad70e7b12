/** Values as text, as Node's `console` prints them but on one line, and as JSON for the inspector. */
const DEPTH_MAX = 4;
const ITEMS_MAX = 100;
const { stringify } = JSON;

/** Runs no getter, so that looking changes nothing. */
function entriesOf(value: object): (readonly [string, unknown])[] {
  return Object.keys(value).flatMap((key) => {
    const descriptor = Object.getOwnPropertyDescriptor(value, key)!;
    return 'value' in descriptor ? [[key, descriptor.value] as const] : [];
  });
}

function shortened<Item, Shown>(items: readonly Item[], show: (item: Item) => Shown): (Shown | string)[] {
  const shown = items.slice(0, ITEMS_MAX).map(show);
  return items.length > ITEMS_MAX ? [...shown, `… ${items.length - ITEMS_MAX} more`] : shown;
}

function inspectObject(value: object, show: (inner: unknown) => string): string {
  const braced = (parts: readonly string[]): string => (parts.length > 0 ? `{ ${parts.join(', ')} }` : '{}');
  if (Array.isArray(value)) return value.length > 0 ? `[ ${shortened(value, show).join(', ')} ]` : '[]';
  if (value instanceof Set) return `Set(${value.size}) ${braced(shortened([...value], show))}`;
  if (value instanceof Map) {
    return `Map(${value.size}) ${braced(shortened([...value], ([key, inner]) => `${show(key)} => ${show(inner)}`))}`;
  }
  const name = Object.getPrototypeOf(value)?.constructor?.name ?? 'Object';
  const fields = shortened(
    entriesOf(value),
    ([key, inner]) => `${/^[a-z_$][\w$]*$/i.test(key) ? key : `'${key}'`}: ${show(inner)}`,
  );
  return (name === 'Object' ? '' : `${name} `) + braced(fields);
}

/** Without the calls of the sandbox itself. */
function withStack({ name, message, stack = '' }: Error): string {
  return `${name}: ${message}\n${stack.replace(/^.*\((native|node:internal.*)\)\n?/gm, '')}`.trimEnd();
}

export function inspect(value: unknown, path: readonly unknown[] = []): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return `[Function: ${value.name || '(anonymous)'}]`;
  if (typeof value !== 'object' || value === null || value instanceof RegExp) return String(value);
  if (value instanceof Error) return withStack(value);
  if (value instanceof Date) return value.toJSON();
  if (path.includes(value)) return '[Circular]';
  if (path.length > DEPTH_MAX) return Array.isArray(value) ? '[Array]' : '[Object]';
  return inspectObject(value, (inner) => inspect(inner, [...path, value]));
}

/** For the log, where many nodes print every message: JSON is ten times faster, but loses sets, maps and errors. */
export function inspectQuickly(value: unknown): string {
  if (typeof value === 'number') return String(value);
  if (typeof value !== 'object' || value instanceof Error) return inspect(value);
  try {
    const json = stringify(value);
    return json.includes('{}') ? inspect(value) : json;
  } catch {
    return inspect(value);
  }
}

/** A plain loop, which in QuickJS takes a third of the time of `map` and `join`. */
function spaced(values: readonly unknown[], show: (value: unknown) => string): string {
  let text = '';
  for (let at = 0; at < values.length; at++) {
    const value = values[at];
    text += (at > 0 ? ' ' : '') + (typeof value === 'string' ? value : show(value));
  }
  return text;
}

/** `util.format` */
export function format(args: readonly unknown[], show: (value: unknown) => string = inspect): string {
  const first = args[0];
  if (args.length === 1 && typeof first === 'string') return first;
  if (typeof first !== 'string' || !first.includes('%')) return spaced(args, show);
  const rest = args.slice(1);
  const filled = first.replace(/%([sdifjoOc%])/g, (directive, letter: string) => {
    if (letter === '%') return '%';
    if (rest.length === 0) return directive;
    const value = rest.shift();
    if (letter === 'j') return stringify(value);
    if (letter === 'c') return '';
    if (letter === 'i') return String(Math.trunc(Number(value)));
    if (letter === 'd' || letter === 'f') return String(Number(value));
    return letter === 's' && typeof value === 'string' ? value : show(value);
  });
  return spaced([filled, ...rest], show);
}

/** A variable for the inspector: sets as lists, maps as objects, and without functions. */
export function toJson(value: unknown, path: readonly unknown[] = []): unknown {
  if (typeof value === 'function') return undefined;
  if (value === undefined || value === null) return null;
  if (typeof value === 'string') return value.length > 200 ? `${value.slice(0, 200)}…` : value;
  if (typeof value === 'boolean' || Number.isFinite(value)) return value;
  if (typeof value !== 'object' || value instanceof Date || value instanceof RegExp) return inspect(value);
  if (path.includes(value) || path.length > DEPTH_MAX) return '…';
  const show = (inner: unknown): unknown => toJson(inner, [...path, value]);
  if (Array.isArray(value) || value instanceof Set) return shortened([...value], show);
  const entries: (readonly [unknown, unknown])[] = value instanceof Map ? [...value] : entriesOf(value);
  const fields = shortened(
    entries,
    ([key, inner]) => [typeof key === 'string' ? key : inspect(key), show(inner)] as const,
  );
  return Object.fromEntries(fields.map((field) => (typeof field === 'string' ? ['…', field.slice(2)] : field)));
}
