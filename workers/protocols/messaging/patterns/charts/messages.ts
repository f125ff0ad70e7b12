/** The numbered messages at each sender and receiver. A message is recorded as lost until it arrives. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { MessageCell, MessageRow, Transmission } from '../../../../core/model/presentation/messages.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { emptyTable, tableGet, tableRemove, tableSet, tableValues, type Table } from '../../../../core/util/table.ts';
import { MessageRows, type RowName } from '../../../shared/charts/message-rows.ts';
import { configOf, isEventOf, stateOf, downedBy, type ProcessEvent } from '../../../shared/folds/access.ts';
import { notesIn, notesOf } from '../../../shared/folds/notes.ts';
import { messageKey, type MessageId } from '../../../shared/streams/message-id.ts';
import { isForgetful, isSubscriber, listUnhandled } from '../headline.ts';
import { receiversOf } from '../next-hops.ts';
import { patterns } from '../protocol.ts';
import type { Data, Message, State } from '../state.ts';
import { endedBy, originalOf, takenIn, tallied, type Tally } from '../tally.ts';

/** The packets in flight. */
type Flying = Table<MessageId & { readonly isAck: boolean; readonly to: NodeId }>;
type Value = { readonly tally: Tally; readonly rows: readonly MessageRow[]; readonly flying: Flying };

const LOST: MessageCell = { state: 'lost' };
const DONE: MessageCell = { state: 'done' };
const DONE_WITH_TRAIL: MessageCell = { state: 'done', trail: [] };
const GIVEN_UP: MessageCell = { state: 'removed', reason: 'abandoned' };
const TRAIL_MAX = 12;

type Stream = Omit<MessageId, 'number'>;
const senderOf = ({ origin, topic }: Stream): RowName => ({ origin, topic, holder: origin, role: 'sends' });
const receiver = ({ origin, topic }: Stream, holder: NodeId): RowName => ({ origin, topic, holder, role: 'receives' });

function recordSending(rows: MessageRows, event: TapeEvent, worldView: WorldView): void {
  for (const { node, topic, number } of notesOf(event, ['patterns.send', 'patterns.reply'])) {
    const stream = { origin: node, topic };
    const config = configOf(patterns, worldView, node)!;
    const everyone = config.pattern === 'broadcast' ? worldView.nodes : [];
    const peers = everyone.filter((peer) => configOf(patterns, worldView, peer));
    rows.set(senderOf(stream), number, config.pattern === 'point-to-point' ? DONE_WITH_TRAIL : DONE);
    for (const to of receiversOf({ id: node, config, peers }, topic)) rows.set(receiver(stream, to), number, LOST);
  }
  for (const id of notesOf(event, 'patterns.lost')) {
    if (id.node === id.origin && rows.get(senderOf(id), id.number)) rows.set(senderOf(id), id.number, GIVEN_UP);
  }
}

/** @param isAgain whether the tally has counted a duplicate, which a folded cell cannot tell */
function recordArrival(rows: MessageRows, event: ProcessEvent<Message>, data: Data, isAgain: boolean): void {
  const { number } = originalOf(data);
  const row = receiver(originalOf(data), event.node);
  const state = rows.get(row, number)?.state;
  if (!state) return;
  const keys = notesIn(event).map(({ key }) => key);
  if (keys.includes('patterns.known')) rows.set(row, number, ({ dropped = 0 }) => ({ dropped: dropped + 1 }));
  if (keys.includes('patterns.full')) rows.set(row, number, { reason: 'full' });
  if (!keys.some((key) => takenIn.has(key))) return;
  if (state === 'folded' ? isAgain : state === 'done') {
    return rows.set(row, number, ({ again = 0 }) => ({ again: again + 1 }));
  }
  rows.set(row, number, DONE, LOST);
  const lacksQuestion = data.re !== null && rows.get(receiver(data.re, event.node), data.re.number)?.state === 'lost';
  if (keys.includes('patterns.hold')) rows.set(row, number, { remark: 'held' });
  else if (lacksQuestion) rows.set(row, number, { remark: 'early' });
  else if (rows.hasLater(row, number, (cell) => cell.state === 'done' && cell.remark !== 'held')) {
    rows.set(row, number, { overtaken: 1 });
  }
}

function recordCrash(rows: MessageRows, event: TapeEvent, worldView: WorldView): void {
  for (const node of downedBy(event).filter((each) => isForgetful(worldView, each))) {
    for (const id of listUnhandled(worldView, node)) {
      rows.set(receiver(id, node), id.number, ({ again }) => (again ? {} : { ...LOST, reason: 'crash' }));
    }
  }
}

function recordPackets(rows: MessageRows, event: TapeEvent, before: Flying): Flying {
  let flying = before;
  const hasArrived = event.input.kind === 'receive';
  const changeTrail = (id: MessageId, change: (trail: readonly Transmission[]) => readonly Transmission[]): void =>
    rows.set(senderOf(id), id.number, ({ trail }) => (trail ? { trail: change(trail).slice(-TRAIL_MAX) } : {}));
  for (const packet of endedBy(event)) {
    const id = tableGet(flying, packet);
    const end = ({ kind }: Transmission): Transmission => (hasArrived ? { kind } : { kind, isLost: true });
    if (id) changeTrail(id, (trail) => trail.map((one) => (one.packet === packet ? end(one) : one)));
    flying = tableRemove(flying, packet);
  }
  if (!isEventOf(patterns, event)) return flying;
  const { input, effects } = event;
  if (input.kind === 'receive' && input.message.kind === 'Message' && !tableGet(before, input.packet)) {
    changeTrail(originalOf(input.message), (trail) => [...trail, { kind: 'copy' }]);
  }
  for (const effect of effects) {
    if ((effect.kind !== 'send' && effect.kind !== 'flight') || effect.message.kind === 'Graft') continue;
    const { message, packet } = effect;
    const isAck = message.kind !== 'Message';
    const id = isAck ? message : originalOf(message);
    const kind = isAck ? 'ack' : effect.kind === 'flight' ? 'copy' : message.attempt > 1 ? 'again' : 'message';
    if (rows.get(senderOf(id), id.number)) changeTrail(id, (trail) => [...trail, { kind, packet }]);
    flying = tableSet(flying, packet, { isAck, to: effect.to, origin: id.origin, topic: id.topic, number: id.number });
  }
  return flying;
}

function showState(rows: MessageRows, node: NodeId, state: State, topics: readonly string[]): void {
  for (const { from, name } of tableValues(state.tasks)) {
    if (from === null) rows.set(senderOf(name), name.number, { state: 'unconfirmed' });
  }
  for (const id of [...tableValues(state.line), ...tableValues(state.held)].map(({ data }) => originalOf(data))) {
    rows.set(receiver(id, node), id.number, ({ again }) => (again ? {} : { state: 'queued' }));
  }
  topics.forEach((topic, at) => {
    const among = (count: number): number => Math.ceil((count - at) / topics.length);
    const unsent = among(state.due) - among(state.begun);
    const sent = tableGet(state.numbers, topic) ?? 0;
    if (unsent > 0) rows.append(senderOf({ origin: node, topic }), sent + unsent, 'unsent');
  });
}

/** Shows as `expected`, not as lost, each message that is in flight or that a sender will repeat. */
function showExpected(rows: MessageRows, { tally, flying }: Value, worldView: WorldView): void {
  const repeating = worldView.nodes.filter((node) => !isForgetful(worldView, node));
  const states = repeating.flatMap((node) => stateOf(patterns, worldView, node) ?? []);
  const repeated = states.flatMap(({ underway }) => tableValues(underway).map(({ data }) => originalOf(data)));
  const copies = [...tableValues(flying).filter(({ isAck }) => !isAck), ...repeated.map((id) => ({ ...id, to: '' }))];
  const aimed = copies.map((copy) => ({ ...copy, only: isSubscriber(worldView, copy.to) ? copy.to : '' }));
  for (const copy of new Map(aimed.map((each) => [messageKey(each) + each.only, each])).values()) {
    const { origin, topic, number, only } = copy;
    const got = tableGet(tally.open, messageKey(copy))?.got;
    for (const row of rows.rows) {
      if (row.role !== 'receives' || row.origin !== origin || row.topic !== topic) continue;
      if (only !== '' && only !== row.holder) continue;
      const state = rows.get(row, number)?.state;
      const isLacking = state === 'folded' ? got?.includes(row.holder) === false : state === 'lost';
      if (isLacking) rows.set(row, number, { state: 'expected' }, LOST);
    }
  }
}

export const patternsMessages: ChartFold<Value> = {
  part: 'messages',
  on: [...tallied.on, 'start', 'told'],
  initial: { tally: tallied.initial, rows: [], flying: emptyTable() },
  step(before, event, worldView) {
    const rows = new MessageRows(before.rows);
    const tally = tallied.on.includes(event.input.kind) ? tallied.step(before.tally, event) : before.tally;
    recordSending(rows, event, worldView);
    recordCrash(rows, event, worldView);
    const flying = recordPackets(rows, event, before.flying);
    if (isEventOf(patterns, event) && event.input.kind === 'receive' && event.input.message.kind === 'Message') {
      recordArrival(rows, event, event.input.message, tally.again > before.tally.again);
    }
    // A sequencer's own message does not cross the network.
    for (const args of notesOf(event, 'patterns.handled')) {
      if (args.node === args.origin) rows.set(receiver(args, args.node), args.number, DONE);
    }
    return { tally, rows: rows.rows, flying };
  },
  read(value, _time, worldView) {
    const rows = new MessageRows(value.rows);
    showExpected(rows, value, worldView);
    for (const node of worldView.nodes) {
      const state = stateOf(patterns, worldView, node);
      const { topics = [] } = configOf(patterns, worldView, node) ?? {};
      if (state) showState(rows, node, state, topics.length > 0 ? topics : ['']);
    }
    return rows.reading;
  },
};
