/** Counts the writes that a retry, or a message that is handled again, makes a second time. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Metric, WorldView } from '../../../../core/model/invariant.ts';
import { isNote, type Notes } from '../../../../core/model/note.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { configOf, isEventOf } from '../../../shared/folds/access.ts';
import { service } from '../protocol.ts';
import type { Config } from '../state.ts';
import { spanOf } from '../trace.ts';
import { findCall } from './reading.ts';

/** All attempts of a call have one `path`, also across the attempts of its callers. */
type Attempt = { readonly path: string; readonly endpoint: string; readonly writes: boolean; readonly holder?: Holder };

/** The attempt that holds a request's idempotency key. It gives the key up if it fails. */
type Holder = { readonly node: string; readonly span: string; readonly status?: number };

/** `recent` and `older` hold the attempts by their spans, and the writes that are made and the keys by their paths. */
export type Writes = {
  readonly repeated: number;
  readonly parts: readonly string[];
  readonly watched: 'none' | 'writes' | 'all' | null;
  readonly recent: Table<Attempt>;
  readonly older: Table<Attempt>;
};

const REMEMBERED = 50_000;

const recall = ({ recent, older }: Writes, key: string) => tableGet(recent, key) ?? tableGet(older, key);

function remember(before: Writes, key: string, attempt: Attempt): Writes {
  const writes =
    before.recent.size < REMEMBERED ? before : { ...before, recent: emptyTable<Attempt>(), older: before.recent };
  return { ...writes, recent: tableSet(writes.recent, key, attempt) };
}

/** Which calls to watch: none if nothing is ever repeated, all if a read can lead to a write, and else only writes. */
function chooseWatched(worldView: WorldView): Writes['watched'] {
  const configs = worldView.nodes.flatMap((node) => configOf(service, worldView, node) ?? []);
  const calls = configs.flatMap((config) => config.calls);
  const repeats = configs.some(
    ({ retries, hedge, attempts, consumes }) => retries || hedge || attempts > 1 || consumes,
  );
  if (!repeats && !calls.some(({ retries, hedge }) => retries ?? hedge)) return 'none';
  return calls.some(({ write, undo }) => write || undo !== undefined) ? 'all' : 'writes';
}

function isIdempotent({ idempotent, endpoints }: Config, endpoint: string | undefined): boolean {
  return idempotent || (endpoints.find(({ name }) => name === endpoint) ?? endpoints[0])?.idempotent === true;
}

/**
 * At an idempotent part, gives the request's idempotency key to `taker`. Other parts change nothing.
 * @returns null if another attempt holds the key, and has succeeded or is still at work
 */
function takeKey(writes: Writes, path: string, taker: Holder, config: Config, worldView: WorldView): Writes | null {
  const { node, span } = taker;
  const parent = recall(writes, `span ${span}`);
  if (!isIdempotent(config, parent?.endpoint)) return writes;
  const key = `key ${path} ${config.part}`;
  const held = recall(writes, key)?.holder;
  if (held?.node === node && held.span === span) return writes;
  if (held && (held.status === undefined ? worldView.isUp(held.node) : held.status === 200)) return null;
  // A message gets no response. Its retries after a failure keep their span, and a new delivery is recognised.
  const holder = { node, span, ...(!parent && { status: 200 }) };
  return remember(writes, key, { path, endpoint: '', writes: false, holder });
}

function seeCall(writes: Writes, args: Notes['service.call'], worldView: WorldView): Writes {
  const { node, span, trace, endpoint = '', to } = args;
  const call = findCall(worldView, args);
  if (!call || (!call.scope.write && writes.watched === 'writes')) return writes;
  // A cache that passes nothing on only drops a key.
  const callee = configOf(service, worldView, to);
  if (callee?.caches.length && callee.calls.length === 0) return writes;
  const config = configOf(service, worldView, node)!;
  const parent = recall(writes, `span ${args.parent}`);
  const request = parent?.path ?? trace;
  const withKey = takeKey(writes, request, { node, span: args.parent }, config, worldView);
  const pathOfCaller = withKey ? request : `${node} ${call.job}`;
  const round = call.scope.saga === undefined ? '' : (recall(writes, `undone ${request} ${config.part}`)?.path ?? '');
  const path = `${pathOfCaller} ${config.part} ${call.target} ${call.isPinned ? to : ''}${round}`;
  const next = remember(withKey ?? writes, `span ${span}`, { path, endpoint, writes: call.scope.write });
  // A write is made by the last part that it is passed on to.
  return parent?.writes && call.scope.write
    ? remember(next, `span ${args.parent}`, { ...parent, writes: false })
    : next;
}

/** After a saga is undone, the request's next attempt makes its steps anew, and does not repeat them. */
function seeUndone(writes: Writes, { node, job, trace, parent }: Notes['service.saga'], { part }: Config): Writes {
  const request = recall(writes, `span ${parent}`)?.path ?? trace;
  return remember(writes, `undone ${request} ${part}`, { path: spanOf(node, job), endpoint: '', writes: false });
}

function seeAnswer(writes: Writes, { node, span, status }: Required<Holder>, config: Config): Writes {
  const attempt = recall(writes, `span ${span}`);
  if (attempt && isIdempotent(config, attempt.endpoint)) {
    const key = `key ${attempt.path} ${config.part}`;
    const holder = recall(writes, key)?.holder;
    const holds = holder?.node === node && holder.span === span;
    return holds ? remember(writes, key, { ...attempt, holder: { node, span, status } }) : writes;
  }
  if (!attempt?.writes || status !== 200) return writes;
  return recall(writes, attempt.path)
    ? { ...writes, repeated: writes.repeated + 1, parts: [...new Set([...writes.parts, config.part])] }
    : remember(writes, attempt.path, attempt);
}

function see(before: Writes, event: TapeEvent, worldView: WorldView): Writes {
  if (!isEventOf(service, event)) return { ...before, watched: null };
  let writes = before.watched ? before : { ...before, watched: chooseWatched(worldView) };
  if (writes.watched === 'none') return writes;
  for (const effect of event.effects) {
    if (isNote(effect, 'service.call')) writes = seeCall(writes, effect.args, worldView);
    if (isNote(effect, 'service.saga') && effect.args.form === 'undone') {
      writes = seeUndone(writes, effect.args, configOf(service, worldView, event.node)!);
    }
    if (effect.kind !== 'send' || effect.message.kind !== 'Response') continue;
    const { client, request, status } = effect.message;
    const answer = { node: event.node, span: spanOf(client, request), status };
    writes = seeAnswer(writes, answer, configOf(service, worldView, event.node)!);
  }
  return writes;
}

export const writesRepeated: Metric<Writes> = {
  name: 'writesRepeated',
  on: ['service.call', 'service.answer', 'service.refuse', 'service.saga', 'intervention'],
  initial: { repeated: 0, parts: [], watched: null, recent: emptyTable(), older: emptyTable() },
  step: see,
  read: ({ repeated }) => repeated,
};
