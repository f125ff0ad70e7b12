/**
 * From when a message is there to be sent to the end of each receiver's work, with the waits at the sender and in the
 * receiver's queue. Each subscriber is a group, so that the quick ones cannot hide a slow one.
 */
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Headline } from '../../../core/model/headline.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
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
import { keyOf, longestSetting } from '../../shared/folds/headline.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { messageKey, numberKey } from '../../shared/streams/message-id.ts';
import { receiversOf, topicAt } from './next-hops.ts';
import { patterns } from './protocol.ts';
import { patternsSettings } from './settings.ts';
import type { Message, Request, State } from './state.ts';
import { originalOf, tallied, type Tally } from './tally.ts';

/** A message that its sender may not send yet. It has no name so far, and is counted under `keys`. */
type Unsent = { readonly since: Nanoseconds; readonly keys: readonly string[] };

/** `unsent`: by sender, and by the place in its workload. */
type Memory = { readonly tally: Tally; readonly unsent: Table<Table<Unsent>> };

const messageIn = (args: NoteArgs, origin: 'node' | 'origin'): string =>
  messageKey({ origin: String(args[origin]), topic: String(args['topic']), number: Number(args['number']) });

const isPublished = (worldView: WorldView, node: NodeId): boolean =>
  configOf(patterns, worldView, node)?.pattern === 'publish-subscribe';

/** The key under which a receiver's copy of a message is counted. */
const keyAt = (worldView: WorldView, receiver: NodeId, message: string): string =>
  isPublished(worldView, receiver) ? keyOf(message, receiver) : message;

export const patternsHeadline: Headline<Memory> = {
  unit: 'messages',
  needs: longestSetting('patterns', patternsSettings, 'handling'),
  on: [...tallied.on, 'start', 'told'],
  initial: { tally: tallied.initial, unsent: emptyTable() },
  observe(work, { event, worldView }, before) {
    const tally = tallied.step(before.tally, event);
    const unsent = isEventOf(patterns, event) ? followSender(work, event, worldView, before.unsent) : before.unsent;
    for (const { key, args } of notesIn(event)) {
      if (key === 'patterns.lost') loseRest(work, worldView, tally, messageIn(args, 'origin'));
      else if (key === 'patterns.handled') work.deliver(keyAt(worldView, event.node!, messageIn(args, 'origin')));
    }
    for (const effect of event.effects) {
      if (effect.kind === 'node' && !effect.up) loseQueue(work, worldView, effect.node);
    }
    tableDifferences(before.tally.open, tally.open, (key, _was, is) => {
      const isFinal = is && configOf(patterns, worldView, is.origin)?.delivery === 'at-most-once';
      if (isFinal) loseRest(work, worldView, tally, key);
    });
    return { tally, unsent };
  },
};

/** Offers what a node sends or has to hold back in this event. */
function followSender(
  work: AccountDraft,
  event: ProcessEvent<Message, Request>,
  worldView: WorldView,
  all: Memory['unsent'],
): Memory['unsent'] {
  const { node, time } = event;
  const config = configOf(patterns, worldView, node)!;
  const { due = 0, begun = 0 } = stateOf(patterns, worldView, node) ?? {};
  const before = tableGet(all, node) ?? emptyTable<Unsent>();
  let unsent = before;
  for (const { key, args } of notesIn(event)) {
    if (key !== 'patterns.send' && key !== 'patterns.reply') continue;
    const oldest = key === 'patterns.send' ? tableFirst(unsent) : undefined;
    if (oldest) unsent = tableRemove(unsent, oldest.key);
    for (const each of oldest?.value.keys ?? []) work.passOn(each);
    offer(work, worldView, node, messageIn(args, 'node'), String(args['topic']), oldest?.value.since ?? time);
  }
  // A restart has forgotten the workload.
  if (due === begun && unsent.size > 0) {
    for (const key of tableValues(unsent).flatMap(({ keys }) => keys)) work.fail(key);
    unsent = emptyTable();
  }
  if (due - begun > unsent.size) {
    const keys = offer(work, worldView, node, keyOf('unsent', node, due), topicAt(config, due - 1), time);
    unsent = tableSet(unsent, numberKey(due), { since: time, keys });
  }
  return unsent === before ? all : tableSet(all, node, unsent);
}

/** Counts a message once for each receiver. @returns its keys in the account */
function offer(
  work: AccountDraft,
  worldView: WorldView,
  id: NodeId,
  key: string,
  topic: string,
  since: Nanoseconds,
): readonly string[] {
  const config = configOf(patterns, worldView, id)!;
  const peers =
    config.pattern === 'broadcast' ? worldView.nodes.filter((node) => configOf(patterns, worldView, node)) : [];
  const receivers = receiversOf({ id, config, peers }, topic);
  if (!isPublished(worldView, id)) {
    work.send(key, receivers.length, '', since);
    return [key];
  }
  for (const receiver of receivers) work.send(keyOf(key, receiver), 1, receiver, since);
  return receivers.map((receiver) => keyOf(key, receiver));
}

/** Those who have not got a message will not get it, once none of its packets is left. */
function loseRest(work: AccountDraft, worldView: WorldView, tally: Tally, key: string): void {
  const open = tableGet(tally.open, key);
  if (open?.packets !== 0) return;
  if (!isPublished(worldView, open.origin)) return work.lose(key, open.receivers - open.got.length);
  const { receivers } = configOf(patterns, worldView, open.origin)!;
  for (const receiver of receivers) if (!open.got.includes(receiver)) work.lose(keyOf(key, receiver));
}

/** Under "at most once", a receiver that goes down forgets what it has not handled. */
function loseQueue(work: AccountDraft, worldView: WorldView, node: NodeId): void {
  const state = worldView.disk(node, patterns.name) as State | undefined;
  if (!state || configOf(patterns, worldView, node)?.delivery !== 'at-most-once') return;
  const jobs = [...tableValues(state.held), ...tableValues(state.line), ...(state.working ? [state.working.job] : [])];
  for (const { data } of jobs) work.lose(keyAt(worldView, node, messageKey(originalOf(data))), 1);
}
