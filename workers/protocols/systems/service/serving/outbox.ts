/**
 * A transactional outbox with a polling publisher (Richardson, "Microservices Patterns", 3.3.7). The database stores a
 * write's messages with it, as rows. The request publishes them at its steps, and a row is deleted once the broker has
 * confirmed it. Every instance polls for the rows that are left over, so each message is published at least once.
 */
import { SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { numberMapGet, numberMapSet } from '../../../../core/util/number-map.ts';
import { emptyTable, tableGet, tableKeys, tableRemove, tableSet, tableValues } from '../../../../core/util/table.ts';
import type { Publish } from '../../../shared/layers/application.ts';
import { listOutboxRows } from '../calling/calls.ts';
import { isToDatabase } from '../endpoints.ts';
import { remember } from '../ids.ts';
import { listJobs } from '../held-jobs.ts';
import type { Announcement, Call, Instance, Outbox, OutboxMessage, Process, Stored } from '../state.ts';
import { spanOf } from '../trace.ts';

const POLL_INTERVAL = SECOND;
/** The rows of an instance that has been silent for this long go to another. */
const LEASE = 3 * POLL_INTERVAL;
/** By this time after a fault, a poll has found the rows that it has left over. */
export const OUTBOX_SETTLING = LEASE + 2 * POLL_INTERVAL;
const ROWS_A_POLL = 500;

export const emptyOutbox: Outbox = { rows: emptyTable(), heardAt: emptyTable() };

/** At a database: commits messages, which `owner` is to publish. */
export function storeRows(self: Process, instance: Instance, owner: NodeId, messages: readonly Announcement[]): void {
  const { rows, heardAt } = instance.outbox;
  instance.outbox = {
    rows: messages.reduce((table, message) => tableSet(table, message.id, { message, owner }), rows),
    heardAt: tableSet(heardAt, owner, self.monotonic),
  };
  remember(self, instance);
}

/** At a database: gives an instance those rows of its part that nobody is about to publish. */
function answerPoll(self: Process, instance: Instance, from: NodeId, part: string, held: ReadonlySet<string>): void {
  const { rows, heardAt } = instance.outbox;
  const isSilent = (owner: NodeId): boolean =>
    self.monotonic - (tableGet(heardAt, owner) ?? instance.bootedAt) >= LEASE;
  const messages = tableValues(rows)
    .filter(({ message, owner }) => message.part === part && (owner === from || isSilent(owner)))
    .map(({ message }) => message)
    .filter(({ id, job }) => !held.has(id) && !held.has(job))
    .slice(0, ROWS_A_POLL);
  instance.outbox = { rows, heardAt: tableSet(heardAt, from, self.monotonic) };
  if (messages.length === 0) return;
  storeRows(self, instance, from, messages);
  self.sendInBackground(from, { kind: 'OutboxRows', messages });
}

export function receiveOutboxMessage(self: Process, instance: Instance, from: NodeId, message: OutboxMessage): void {
  if (message.kind === 'OutboxPoll') return answerPoll(self, instance, from, message.part, new Set(message.held));
  if (message.kind === 'OutboxRows') return relayRows(self, instance, from, message.messages);
  instance.outbox = { ...instance.outbox, rows: tableRemove(instance.outbox.rows, message.id) };
  remember(self, instance);
}

/** Rows stay with the server that took the write, so each server is asked. */
export function pollOutbox(self: Process, instance: Instance): void {
  self.setTimer('outbox', POLL_INTERVAL, true);
  if (instance.phase !== 'ready' || instance.isStopping) return;
  const { calls, part } = self.config;
  const held = [...new Set(listJobs(instance).map(({ id }) => spanOf(self.id, id))), ...tableKeys(instance.relaying)];
  for (const server of new Set(calls.filter(isToDatabase).flatMap(({ nodes }) => nodes))) {
    self.sendInBackground(server, { kind: 'OutboxPoll', part, held });
  }
}

function relayRows(self: Process, instance: Instance, server: NodeId, messages: readonly Announcement[]): void {
  const fresh = messages.filter(({ id }) => !tableGet(instance.relaying, id));
  if (fresh.length > 0) self.note('service.relay', { node: self.id, from: server, count: fresh.length });
  for (const message of fresh) publishRow(self, instance, { message, server });
}

/** A database has confirmed a call, so the call's job knows of its rows. */
export function learnOfRows(self: Process, instance: Instance, call: Call, server: NodeId): void {
  const messages = listOutboxRows(self, call);
  const calling = messages && numberMapGet(instance.calling, call.job);
  if (!calling) return;
  const stored = [...(calling.job.stored ?? []), ...messages.map((message) => ({ message, server }))];
  instance.calling = numberMapSet(instance.calling, call.job, { ...calling, job: { ...calling.job, stored } });
}

export function publishRow(self: Process, instance: Instance, { message, server }: Stored): void {
  const { id, broker, to, key, trace, parent } = message;
  if (tableGet(instance.relaying, id)) return;
  instance.relaying = tableSet(instance.relaying, id, server);
  self.tell(broker, { kind: 'publish', to, key, trace, parent, ref: id } satisfies Publish);
}

/** A row that the broker has not taken waits for the next poll. */
export function endRelay(self: Process, instance: Instance, id: string, isTaken: boolean): void {
  const server = tableGet(instance.relaying, id)!;
  instance.relaying = tableRemove(instance.relaying, id);
  if (isTaken) self.sendInBackground(server, { kind: 'OutboxDelete', id });
}
