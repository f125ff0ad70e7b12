import { use, type ReactNode } from 'react';
import type { Json } from '../../../workers/core/util/json.ts';
import { NamesContext, plainNames, type DisplayNames } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';

/** Items of a list that are shown at once. */
const ITEMS = 50;

/** Fields that hold user or program data, which may equal a node's id by chance. */
const PAYLOADS: ReadonlySet<string> = new Set(['body', 'command', 'data', 'key', 'payload', 'text', 'value']);

const namesIn = (field: string, names: DisplayNames): DisplayNames => (PAYLOADS.has(field) ? plainNames : names);

type Props = {
  readonly value: Json;
  readonly without?: string;
  /** A remark to show between a field's name and its value. */
  readonly note?: (field: string) => string | null;
};

/** Shows any JSON as fields: the fallback for a message without its protocol's own view. `without`: omitted keys. */
export function JsonFields({ value, without, note }: Props): ReactNode {
  const text = useText();
  const names = use(NamesContext);
  const entries = entriesOf(value)?.filter(([name]) => name !== without);
  if (!entries) return <p className="mono">{shown(value, plainNames)}</p>;
  return (
    <dl className="pairs">
      {entries.slice(0, ITEMS).map(([name, inner]) =>
        isPlain(inner) ? (
          <div key={name}>
            <dt>{name}</dt>
            {note ? <dd className="note">{note(name)}</dd> : null}
            <dd className="value">{shown(inner, namesIn(name, names))}</dd>
          </div>
        ) : (
          <div key={name} className="inner">
            <dt>{name}</dt>
            <dd>
              <details open={entriesOf(inner)!.length <= 8}>
                <summary>
                  {text(Array.isArray(inner) ? 'inspector.items' : 'inspector.fields', {
                    count: entriesOf(inner)!.length,
                  })}
                </summary>
                <NamesContext value={namesIn(name, names)}>
                  <JsonFields value={inner} />
                </NamesContext>
              </details>
            </dd>
          </div>
        ),
      )}
      {entries.length > ITEMS ? (
        <div>
          <dt>…</dt>
          <dd className="value">{text('inspector.more-items', { count: entries.length - ITEMS })}</dd>
        </div>
      ) : null}
    </dl>
  );
}

function entriesOf(value: Json): readonly (readonly [string, Json])[] | null {
  if (value === null || typeof value !== 'object') return null;
  return Array.isArray(value)
    ? value.map((item: Json, index) => [String(index), item] as const)
    : Object.entries(value);
}

/** Short enough for one line: a value, or a small list or record of values. */
function isPlain(value: Json): boolean {
  const entries = entriesOf(value);
  return (
    entries === null || (JSON.stringify(value).length <= 32 && entries.every(([, inner]) => entriesOf(inner) === null))
  );
}

/** A node's id is shown as the node's label. */
function shown(value: Json, names: DisplayNames): string {
  if (value === null) return '–';
  if (typeof value === 'string') return names.node(value);
  if (typeof value !== 'object') return String(value);
  const entries = entriesOf(value)!;
  return Array.isArray(value)
    ? entries.map(([, inner]) => shown(inner, names)).join(', ') || '[]'
    : entries.map(([name, inner]) => `${name} ${shown(inner, namesIn(name, names))}`).join(', ') || '{}';
}
