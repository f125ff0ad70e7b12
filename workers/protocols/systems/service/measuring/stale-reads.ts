/** Counts the reads that a server of a replicated database begins while it lacks a confirmed write to their key. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Metric, WorldView } from '../../../../core/model/invariant.ts';
import { isNote, type Notes } from '../../../../core/model/note.ts';
import { numberMapGet, numberMapValues } from '../../../../core/util/number-map.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { hasApplied, type LogPosition } from '../../../shared/layers/database-log.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import { service } from '../protocol.ts';
import type { Instance } from '../state.ts';

/** `written` has the last confirmed write by database and key. A key belongs to one shard. */
type Reads = { readonly all: number; readonly stale: number; readonly written: Table<LogPosition> };

function replicatedAt(worldView: WorldView, node: string): Instance | null {
  const state = configOf(service, worldView, node)?.replication ? stateOf(service, worldView, node) : undefined;
  return state?.role === 'database' ? state : null;
}

function seeWrite(reads: Reads, instance: Instance, { number, timeline, index }: Notes['replication.confirm']): Reads {
  const key = numberMapGet(instance.calling, number)?.job.scope.key;
  if (key === undefined) return reads;
  return { ...reads, written: tableSet(reads.written, `${instance.part} ${key}`, { timeline, length: index }) };
}

function seeWork(reads: Reads, instance: Instance, node: string, parent: string, worldView: WorldView): Reads {
  const job = numberMapValues(instance.busy).findLast((each) => each.job.scope.parent === parent)?.job;
  if (job?.source.kind !== 'call' || job.scope.write || job.step > 0) return reads;
  const last = tableGet(reads.written, `${instance.part} ${job.scope.key}`);
  return { ...reads, all: reads.all + 1, stale: reads.stale + Number(last ? !hasApplied(worldView, node, last) : 0) };
}

function see(before: Reads, { node, effects }: TapeEvent, worldView: WorldView): Reads {
  const instance = node === null ? null : replicatedAt(worldView, node);
  if (node === null || !instance) return before;
  return effects.reduce((reads, effect) => {
    if (isNote(effect, 'replication.confirm')) return seeWrite(reads, instance, effect.args);
    return isNote(effect, 'service.work') ? seeWork(reads, instance, node, effect.args.parent, worldView) : reads;
  }, before);
}

export const staleReads: Metric<Reads> = {
  name: 'staleReads',
  concerns: ({ processes }) =>
    processes.some(({ protocol, config }) => protocol === service.name && config['replication']),
  on: ['replication.confirm', 'service.work'],
  initial: { all: 0, stale: 0, written: emptyTable() },
  step: see,
  read: ({ all, stale }) => (all === 0 ? null : stale),
};
