/** Follows each dual write from its database to its broker, and counts those whose message nobody will publish. */
import type { NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import type { Metric, WorldView } from '../../../../core/model/invariant.ts';
import { isNote, type Notes } from '../../../../core/model/note.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { getOrInsert } from '../../../../core/util/map.ts';
import {
  emptyTable,
  tableGet,
  tableKeysWhere,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../../../core/util/table.ts';
import { configOf, isEventOf } from '../../../shared/folds/access.ts';
import type { BrokerCall, Publish } from '../../../shared/layers/application.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { isToDatabase, listEndpoints } from '../endpoints.ts';
import { service } from '../protocol.ts';
import { serviceSettings } from '../settings.ts';
import type { Announcement, Config, Disk } from '../state.ts';
import { findCall, listJobsAt, listServed } from './reading.ts';

/** A message that no broker has yet. All attempts of a request share it, so a retry that publishes makes up for it. */
type Due = {
  readonly part: string;
  readonly trace: string;
  /** The instance of the last attempt, and its write. */
  readonly node: NodeId;
  readonly write: string;
  readonly hasUndo: boolean;
  /** The servers that have confirmed the write, each with the id that its row has in an outbox. */
  readonly stored: readonly { readonly server: NodeId; readonly id: string }[];
  /** The instance whose broker client has the message. */
  readonly holder: NodeId | null;
};

/** `attempts` are by span, and `copies` by the broker's name for a message. `relayed` has the keys of `due`. */
export type DualWrites = {
  readonly due: Table<Due>;
  readonly attempts: Table<readonly Announcement[]>;
  readonly copies: Table<string>;
  readonly relayed: Table<true>;
  readonly twice: number;
};

const keyOf = ({ trace, part, broker, to }: Pick<Announcement, 'trace' | 'part' | 'broker' | 'to'>): string =>
  `${trace} ${part} ${broker} ${to}`;

function withHolder(writes: DualWrites, key: string, holder: NodeId | null): DualWrites {
  const due = tableGet(writes.due, key);
  return due ? { ...writes, due: tableSet(writes.due, key, { ...due, holder }) } : writes;
}

function seeCall(writes: DualWrites, args: Notes['service.call'], config: Config, worldView: WorldView): DualWrites {
  const call = findCall(worldView, args);
  const announcements = call?.scope.write && call.scope.announcements;
  if (!announcements || !isToDatabase(config.calls[call.target]!)) return writes;
  const { node, trace, span } = args;
  const hasUndo = config.calls[call.target]!.undo !== undefined;
  const write = { part: config.part, trace, node, write: `${trace} ${config.part} ${call.target}`, hasUndo };
  const due = announcements
    .map(keyOf)
    .reduce(
      (all, key) => tableSet(all, key, { stored: [], holder: null, ...tableGet(all, key), ...write }),
      writes.due,
    );
  return { ...writes, due, attempts: tableSet(writes.attempts, span, announcements) };
}

function seeStored(writes: DualWrites, server: NodeId, span: string): DualWrites {
  const announcements = tableGet(writes.attempts, span);
  if (!announcements) return writes;
  let { due } = writes;
  for (const message of announcements) {
    const was = tableGet(due, keyOf(message));
    if (was) due = tableSet(due, keyOf(message), { ...was, stored: [...was.stored, { server, id: message.id }] });
  }
  return { ...writes, due, attempts: tableRemove(writes.attempts, span) };
}

/** A write that a saga has undone needs no message. An outbox publishes it all the same. */
function seeUndone(writes: DualWrites, trace: string, config: Config): DualWrites {
  const undone = listEndpoints(config)
    .flatMap(({ steps }) => steps)
    .flatMap(({ publish: to, broker = config.broker }) => (to ? keyOf({ trace, part: config.part, broker, to }) : []))
    .filter((key) => !config.outbox && tableGet(writes.due, key)?.hasUndo);
  return { ...writes, due: undone.reduce((due, key) => tableRemove(due, key), writes.due) };
}

function seeService(before: DualWrites, event: TapeEvent, node: NodeId, worldView: WorldView): DualWrites {
  const config = configOf(service, worldView, node)!;
  let writes = before;
  let isRelay = false;
  for (const span of listServed(event, worldView)) writes = seeStored(writes, node, span);
  if (config.broker === '') return writes;
  for (const effect of event.effects) {
    if (isNote(effect, 'service.relay')) isRelay = true;
    else if (isNote(effect, 'service.call')) writes = seeCall(writes, effect.args, config, worldView);
    else if (isNote(effect, 'service.saga') && effect.args.form === 'undone') {
      writes = seeUndone(writes, effect.args.trace, config);
    } else if (effect.kind === 'tell' && (effect.data as BrokerCall).kind === 'publish') {
      const key = keyOf({ ...(effect.data as Publish), part: config.part, broker: effect.layer });
      writes = withHolder(isRelay ? { ...writes, relayed: tableSet(writes.relayed, key, true) } : writes, key, node);
    }
  }
  return writes;
}

/** The client takes a message from its service, or refuses it at once. */
function seeHandOver(writes: DualWrites, event: TapeEvent, node: NodeId, worldView: WorldView): DualWrites {
  const { input, process, effects } = event;
  if (input.kind !== 'told' || input.layer !== service.name || (input.data as BrokerCall).kind !== 'publish') {
    return writes;
  }
  const { part } = configOf(service, worldView, node)!;
  const key = keyOf({ ...(input.data as Publish), part, broker: process! });
  if (!tableGet(writes.due, key) && !tableGet(writes.relayed, key)) return writes;
  const taken = effects.find((effect) => isNote(effect, 'broker.publish'));
  if (!taken) return withHolder(writes, key, null);
  const copies = tableSet(writes.copies, `${process} ${node} ${taken.args.number}`, key);
  return withHolder({ ...writes, copies }, key, node);
}

const ARRIVALS = ['broker.store', 'broker.deliver', 'broker.confirm'] as const;
const DROPS = ['broker.lose', 'rabbitmq.unconfirmed'] as const;
const OUTCOMES = new Set<string>([...ARRIVALS, ...DROPS]);

/** What a broker loses after it has taken it is counted in its own metrics. */
function seeOutcome(writes: DualWrites, { process }: TapeEvent, note: string, args: NoteArgs): DualWrites {
  const { node, origin = node, number, form } = args as Partial<Notes['broker.lose']>;
  const copy = `${process} ${origin} ${number}`;
  const key = tableGet(writes.copies, copy);
  if (key === undefined) return writes;
  // A copy that its client has given up may be on its way.
  if (DROPS.some((drop) => drop === note) && (origin === node || form === 'refused')) {
    return withHolder(writes, key, null);
  }
  const twice = writes.twice + Number(!tableGet(writes.due, key) && tableGet(writes.relayed, key) === true);
  return { ...writes, due: tableRemove(writes.due, key), copies: tableRemove(writes.copies, copy), twice };
}

function see(before: DualWrites, event: TapeEvent, worldView: WorldView): DualWrites {
  const { node, effects } = event;
  let writes = before;
  if (node !== null) writes = (isEventOf(service, event) ? seeService : seeHandOver)(writes, event, node, worldView);
  for (const effect of effects) {
    if (isNote(effect) && OUTCOMES.has(effect.key)) writes = seeOutcome(writes, event, effect.key, effect.args);
    if (effect.kind !== 'node' && effect.kind !== 'removed-node') continue;
    // A restart ends what the client had, too.
    const held = tableKeysWhere(writes.due, ({ holder }) => holder === effect.node);
    writes = held.reduce((all, key) => withHolder(all, key, null), writes);
  }
  return writes;
}

/** The stored writes whose request has ended without its message: those that an outbox keeps, or the others. */
function listLeft({ due }: DualWrites, worldView: WorldView, isKept: boolean): Due[] {
  const traces = new Map<NodeId, ReadonlySet<string>>();
  const isAtWork = ({ node, trace, holder }: Due): boolean =>
    (holder !== null && worldView.isUp(holder)) ||
    getOrInsert(traces, node, () => new Set(listJobsAt(worldView, node).map(({ scope }) => scope.trace))).has(trace);
  const hasRow = ({ server, id }: Due['stored'][number]): boolean =>
    tableGet((worldView.disk(server, service.name) as Disk | undefined)?.rows ?? emptyTable(), id) !== undefined;
  const left = tableValues(due)
    .filter((each) => each.stored.length > 0 && !isAtWork(each))
    .filter(({ stored }) => stored.some(hasRow) === isKept);
  return [...new Map(left.map((each) => [each.write, each])).values()];
}

/** The parts that have stored a write and never published it. */
export function listUnpublishing(writes: DualWrites, worldView: WorldView): string[] {
  return [...new Set(listLeft(writes, worldView, false).map(({ part }) => part))];
}

const anyService =
  (test: (config: Config) => boolean) =>
  (scenario: Scenario): boolean =>
    [...configsOf(scenario, service.name, serviceSettings).values()].some(test);

const dualWrites = {
  on: [
    'service.call',
    'service.return',
    'service.answer',
    'service.refuse',
    'service.work',
    'service.saga',
    'service.relay',
    'broker.publish',
    'rabbitmq.unconnected',
    ...ARRIVALS,
    ...DROPS,
    'intervention',
  ],
  initial: { due: emptyTable(), attempts: emptyTable(), copies: emptyTable(), relayed: emptyTable(), twice: 0 },
  step: see,
} satisfies Omit<Metric<DualWrites>, 'name' | 'read'>;

const hasOutbox = anyService(({ outbox }) => outbox);

export const dualWriteMetrics: readonly Metric<DualWrites>[] = [
  {
    ...dualWrites,
    name: 'writesUnpublished',
    concerns: anyService(({ publishes, calls }) => publishes.length > 0 && calls.some(isToDatabase)),
    read: (writes, worldView) => listLeft(writes, worldView, false).length,
  },
  {
    ...dualWrites,
    name: 'writesInOutbox',
    concerns: hasOutbox,
    read: (writes, worldView) => listLeft(writes, worldView, true).length,
  },
  { ...dualWrites, name: 'messagesPublishedAgain', concerns: hasOutbox, read: ({ twice }) => twice },
];
