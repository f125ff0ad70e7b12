/**
 * From the time a message is due to the end of each receiver's work, with the waits at the sender and in the receiver's
 * queue. Each subscriber is a group, so that the quick ones cannot hide a slow one.
 */
import type { Headline } from '../../../core/model/headline.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { joinNames } from '../../../core/util/names.ts';
import {
  emptyTable,
  tableDifferences,
  tableFirst,
  tableGet,
  tableRemove,
  tableSet,
  tableValues,
  type Table,
} from '../../../core/util/table.ts';
import { configOf, isEventOf, stateOf, type ProcessEvent } from '../../shared/folds/access.ts';
import { keyOf, roundTripWith } from '../../shared/folds/headline.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { KEY_SEPARATOR, type MessageId, messageKey, numberKey } from '../../shared/streams/message-id.ts';
import { receiversOf, topicAt } from './next-hops.ts';
import { patterns } from './protocol.ts';
import { patternsSettings } from './settings.ts';
import type { Message, Request, State } from './state.ts';
import { originalOf, takenIn, tallied, type Tally } from './tally.ts';

/** The keys of a message that its sender may not send yet, and that has no name so far: one for each receiver. */
type Unsent = readonly string[];

/** `unsent`: by sender, and by the place in its workload. A message that is `givenUp` is lost with its last packet. */
type Memory = { readonly tally: Tally; readonly unsent: Table<Table<Unsent>>; readonly givenUp: Table<true> };

const messageIn = ({ topic, number }: Pick<MessageId, 'topic' | 'number'>, origin: string): string =>
  messageKey({ origin, topic, number });

const copyKey = (message: string, receiver: NodeId): string => joinNames([message, receiver], KEY_SEPARATOR);

export const isForgetful = (worldView: WorldView, node: NodeId): boolean =>
  configOf(patterns, worldView, node)?.delivery === 'at-most-once';

export const patternsHeadline: Headline<Memory> = {
  unit: 'messages',
  fansOut: ({ processes }) =>
    processes.some(({ config }) => config['pattern'] === 'broadcast' || config['pattern'] === 'publish-subscribe'),
  needs: roundTripWith('patterns', patternsSettings, 'handling'),
  on: [...tallied.on, 'start', 'told'],
  initial: { tally: tallied.initial, unsent: emptyTable(), givenUp: emptyTable() },
  observe(work, { event, worldView }, before) {
    const tally = tallied.step(before.tally, event);
    let unsent = isEventOf(patterns, event) ? followSender(work, event, worldView, before.unsent) : before.unsent;
    let { givenUp } = before;
    for (const { key, args } of notesIn(event)) {
      if (key === 'patterns.lost') {
        const message = messageIn(args, args.origin);
        if (tableGet(tally.open, message)?.packets) givenUp = tableSet(givenUp, message, true);
        loseRest(work, worldView, tally, message);
      } else if (key === 'patterns.handled') work.deliver(copyKey(messageIn(args, args.origin), event.node!));
    }
    for (const effect of event.effects) {
      if (effect.kind !== 'node' || effect.up || !isForgetful(worldView, effect.node)) continue;
      for (const id of listUnhandled(worldView, effect.node)) work.lose(copyKey(messageKey(id), effect.node));
      failAll(work, tableGet(unsent, effect.node) ?? emptyTable());
      unsent = tableRemove(unsent, effect.node);
    }
    const { input, node } = event;
    if (input.kind === 'drop') loseCopy(work, worldView, before.tally, input);
    if (input.kind === 'receive' && node && !notesIn(event).some(({ key }) => takenIn.has(key))) {
      loseCopy(work, worldView, before.tally, { packet: input.packet, to: node });
    }
    tableDifferences(before.tally.open, tally.open, (key, _was, is) => {
      if (is && (isForgetful(worldView, is.origin) || tableGet(givenUp, key))) loseRest(work, worldView, tally, key);
      if (!is?.packets) givenUp = tableRemove(givenUp, key);
    });
    return { tally, unsent, givenUp };
  },
};

/** Counts as offered work the messages that a node sends or holds back in this event. */
function followSender(
  work: AccountDraft,
  event: ProcessEvent<Message, Request>,
  worldView: WorldView,
  all: Memory['unsent'],
): Memory['unsent'] {
  const { node } = event;
  const { due = 0, begun = 0 } = stateOf(patterns, worldView, node) ?? {};
  const before = tableGet(all, node) ?? emptyTable<Unsent>();
  let unsent = before;
  for (const { key, args } of notesIn(event)) {
    if (key !== 'patterns.send' && key !== 'patterns.reply') continue;
    const oldest = key === 'patterns.send' ? tableFirst(unsent) : undefined;
    if (oldest) unsent = tableRemove(unsent, oldest.key);
    offer(work, copiesOf(worldView, node, messageIn(args, args.node), args.topic), oldest?.value);
  }
  // A sender that has lost its disk has forgotten its workload.
  if (due === begun && unsent.size > 0) {
    failAll(work, unsent);
    unsent = emptyTable();
  }
  if (due - begun > unsent.size) {
    const topic = topicAt(configOf(patterns, worldView, node)!, due - 1);
    const copies = copiesOf(worldView, node, keyOf('unsent', node, due), topic);
    offer(work, copies);
    unsent = tableSet(
      unsent,
      numberKey(due),
      copies.map(({ key }) => key),
    );
  }
  return unsent === before ? all : tableSet(all, node, unsent);
}

type Copy = { readonly key: string; readonly group: string };

/** The units of work that a message counts as: one for each receiver. `id` is its sender. */
function copiesOf(worldView: WorldView, id: NodeId, message: string, topic: string): readonly Copy[] {
  const config = configOf(patterns, worldView, id)!;
  const peers =
    config.pattern === 'broadcast' ? worldView.nodes.filter((node) => configOf(patterns, worldView, node)) : [];
  return receiversOf({ id, config, peers }, topic).map((receiver) => ({
    key: copyKey(message, receiver),
    group: config.pattern === 'publish-subscribe' ? receiver : '',
  }));
}

/** @param waited the keys under which the copies have waited at their sender */
function offer(work: AccountDraft, copies: readonly Copy[], waited: Unsent = []): void {
  for (const [at, { key, group }] of copies.entries()) {
    if (at < waited.length) work.rename(waited[at]!, key);
    else work.send(key, 1, group);
  }
  for (const key of waited.slice(copies.length)) work.withdraw(key);
}

function failAll(work: AccountDraft, unsent: Table<Unsent>): void {
  for (const key of tableValues(unsent).flat()) work.fail(key);
}

/** Whether a node receives in publish-subscribe. Such a node passes no message on. */
export function isSubscriber(worldView: WorldView, node: NodeId): boolean {
  const config = configOf(patterns, worldView, node);
  return config?.pattern === 'publish-subscribe' && config.receivers.includes(node);
}

/** A subscriber's copy is lost on a link or at its full queue, even while that of another subscriber is still on its way. */
function loseCopy(work: AccountDraft, worldView: WorldView, tally: Tally, drop: { packet: string; to: NodeId }): void {
  const key = tableGet(tally.packets, drop.packet) ?? '';
  const open = tableGet(tally.open, key);
  if (!open || open.got.includes(drop.to)) return;
  if (isForgetful(worldView, open.origin) && isSubscriber(worldView, drop.to)) work.lose(copyKey(key, drop.to));
}

/** Once a message has no packet left, the receivers that lack it have lost it. */
function loseRest(work: AccountDraft, worldView: WorldView, tally: Tally, key: string): void {
  const open = tableGet(tally.open, key);
  if (open?.packets !== 0) return;
  for (const node of worldView.nodes) if (!open.got.includes(node)) work.lose(copyKey(key, node));
}

/** What a receiver that has just gone down had not handled. Under "at most once", it is lost. */
export function listUnhandled(worldView: WorldView, node: NodeId): MessageId[] {
  const state = worldView.disk(node, patterns.name) as State | undefined;
  if (!state) return [];
  const jobs = [...tableValues(state.held), ...tableValues(state.line), ...(state.working ? [state.working.job] : [])];
  return jobs.map(({ data }) => originalOf(data));
}
