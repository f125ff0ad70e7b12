/** The four services that nodes can use besides each other. */
import type { Json, JsonObject } from '../../core/util/json.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../core/util/table.ts';
import { canonicalText } from '../../core/util/canonical.ts';
import type { Random } from './workloads/workload.ts';

export interface Service<State extends Json = Json> {
  readonly start: State;
  /** @returns the answer's body without `in_reply_to`; null for a type of request that the service does not know */
  handle(state: State, from: string, body: JsonObject, random: Random): Handled<State> | null;
}

type Handled<State> = { readonly state: State; readonly answer: JsonObject };

/** A key's value. A stored null differs from a missing key. */
type Cell = { readonly value: Json } | null;

/** A request on one key. The cell is the same object if nothing has changed. */
function apply(cell: Cell, body: JsonObject): Handled<Cell> | null {
  const { type, value = null, from, to = null } = body;
  const written = (next: Json): Handled<Cell> => ({
    state: cell && canonicalText(cell.value) === canonicalText(next) ? cell : { value: next },
    answer: { type: type === 'cas' ? 'cas_ok' : 'write_ok' },
  });
  const refused = (code: number, text: string): Handled<Cell> => ({
    state: cell,
    answer: { type: 'error', code, text },
  });
  if (type === 'write') return written(value);
  if (type !== 'read' && type !== 'cas') return null;
  if (!cell) return type === 'cas' && body['create_if_not_exists'] ? written(to) : refused(20, 'key does not exist');
  if (type === 'read') return { state: cell, answer: { type: 'read_ok', value: cell.value } };
  const [found, expected] = [canonicalText(cell.value), canonicalText(from)];
  return found === expected ? written(to) : refused(22, `current value ${found} is not ${expected}`);
}

const linearizable: Service<Table<Cell>> = {
  start: emptyTable(),
  handle(cells, _from, body) {
    const key = canonicalText(body['key']);
    const done = apply(tableGet(cells, key) ?? null, body);
    return done && { state: done.state ? tableSet(cells, key, done.state) : cells, answer: done.answer };
  },
};

const VERSIONS_KEPT = 32;

type Versions = {
  readonly cells: Table<Cell>;
  readonly newest: number;
  /** The cells that the latest writes replaced, oldest first: enough to read any retained version. */
  readonly replaced: readonly { readonly key: string; readonly cell: Cell }[];
  /** By caller, the last version that it saw. */
  readonly seen: Table<number>;
};

function cellAt({ cells, newest, replaced }: Versions, key: string, version: number): Cell {
  const since = replaced.slice(replaced.length - (newest - version)).find((write) => write.key === key);
  return since ? since.cell : (tableGet(cells, key) ?? null);
}

/** A request that changes nothing may see any version since the caller's last. Any other runs on the newest. */
const sequential: Service<Versions> = {
  start: { cells: emptyTable(), newest: 0, replaced: [], seen: emptyTable() },
  handle(state, from, body, random) {
    const key = canonicalText(body['key']);
    const oldest = Math.max(tableGet(state.seen, from) ?? 0, state.newest - state.replaced.length);
    const version = oldest + random(state.newest - oldest + 1);
    const then = cellAt(state, key, version);
    const tried = apply(then, body);
    if (!tried) return null;
    if (tried.state === then) {
      return { state: { ...state, seen: tableSet(state.seen, from, version) }, answer: tried.answer };
    }
    const cell = cellAt(state, key, state.newest);
    const done = apply(cell, body)!;
    const newest = state.newest + 1;
    const cells = tableSet(state.cells, key, done.state);
    const replaced = [...state.replaced, { key, cell }].slice(1 - VERSIONS_KEPT);
    return { state: { cells, newest, replaced, seen: tableSet(state.seen, from, newest) }, answer: done.answer };
  },
};

/** Each request goes to one of two replicas, which never agree. Maelstrom's documents promise more than its source does. */
const lastWriteWins: Service<readonly Table<Cell>[]> = {
  start: [emptyTable(), emptyTable()],
  handle(replicas, from, body, random) {
    const asked = random(replicas.length);
    // Maelstrom's lww-kv ignores this field.
    const done = linearizable.handle(replicas[asked]!, from, { ...body, create_if_not_exists: false }, random);
    return done && { state: replicas.with(asked, done.state), answer: done.answer };
  },
};

const timestamps: Service<number> = {
  start: 0,
  handle: (ts, _from, { type }) => (type === 'ts' ? { state: ts + 1, answer: { type: 'ts_ok', ts } } : null),
};

export const SERVICES = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'] as const;
export type ServiceName = (typeof SERVICES)[number];

export const services: { readonly [name in ServiceName]: Service } = {
  'lin-kv': linearizable,
  'seq-kv': sequential,
  'lww-kv': lastWriteWins,
  'lin-tso': timestamps,
};
