import { isNote } from '../../../core/model/note.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { AccountDraft } from '../../../core/model/work/account.ts';
import { splitNames } from '../../../core/util/names.ts';
import { isEventOf, stateOf, type ProcessEvent } from '../../shared/folds/access.ts';
import { HANDOVER_MAX, keyOf, processInputs, timedByNotes } from '../../shared/folds/headline.ts';
import type { ConnectionEnded } from '../../shared/layers/socket.ts';
import { zookeeper } from './protocol.ts';
import type { Message, Request } from './state.ts';

const LOCK_NOTES = new Set(['lock', 'wait', 'pause', 'resume', 'close'].map((note) => `zookeeper.${note}`));

/** A crashed or paused client keeps the lock until its session expires. That is an outage for the waiting clients. */
function followLock(work: AccountDraft, worldView: WorldView): void {
  const steps = worldView.nodes.flatMap((node) => {
    const state = stateOf(zookeeper, worldView, node);
    return state?.role === 'client' && !state.paused ? [state.work.step] : [];
  });
  const isHeld = steps.includes('holds') || steps.includes('releases');
  if (!isHeld && steps.includes('waits')) work.agree('lock', null, HANDOVER_MAX);
  else if (isHeld || (work.agreement && !steps.includes('looks'))) work.agree('lock', 'passed on');
}

/**
 * Each write to the storage has its own connection, which outlives the one to ZooKeeper. Writes are counted in the
 * storage's group: among a client's requests, taking the lock would look like the recovery of a dead storage.
 */
function followWrites(work: AccountDraft, { node, input, effects }: ProcessEvent<Message, Request>): void {
  const writeOn = (connection: number): string => keyOf(node, 'write', connection);
  if (input.kind === 'receive' && input.message.kind === 'Written') {
    if (input.message.accepted) work.deliver(writeOn(input.message.connection));
    else work.fail(writeOn(input.message.connection));
  }
  if (input.kind === 'told') work.fail(writeOn((input.data as ConnectionEnded).connection));
  for (const effect of effects) {
    if (effect.kind !== 'send' || effect.message.kind !== 'Write') continue;
    work.request(writeOn(effect.message.connection), effect.to);
  }
}

/**
 * The live metrics count the clients' requests, except pings. Those pending when a connection ends have failed. A
 * disconnected client sends no requests, so reconnecting counts as one. Each client is a group, because a waiting
 * client sends nothing more, and the others' answers would hide it.
 */
export const zookeeperHeadline = timedByNotes({
  unit: 'requests',
  isCallee: ({ processes }, group) => processes.some(({ config }) => config['storage'] === group),
  notes: {
    'zookeeper.disconnected'(work, { node }) {
      const reconnect = keyOf(node, 'connect');
      for (const key of work.openKeys(node)) {
        if (key !== reconnect && splitNames(key)[1] !== 'write') work.fail(key);
      }
      work.request(reconnect, node);
    },
    'zookeeper.connected': (work, { node }) => work.deliver(keyOf(node, 'connect')),
    'zookeeper.session-over': (work, { node }) => work.fail(keyOf(node, 'connect')),
    'zookeeper.close': (work, { node }) => work.fail(keyOf(node, 'connect')),
  },
  on: processInputs,
  observe(work, { event, worldView }) {
    const changesLock = event.effects.some((effect) => isNote(effect) && LOCK_NOTES.has(effect.key));
    if (changesLock || event.process === null) followLock(work, worldView);
    if (!isEventOf(zookeeper, event)) return;
    followWrites(work, event);
    const { node, input, effects } = event;
    if (input.kind === 'receive' && input.message.kind === 'Response') work.deliver(keyOf(node, input.message.xid));
    for (const effect of effects) {
      if (effect.kind !== 'send' || effect.message.kind !== 'Request') continue;
      if (effect.message.operation.type !== 'ping') work.request(keyOf(node, effect.message.xid), node);
    }
  },
});
