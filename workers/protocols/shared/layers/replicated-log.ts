/** The interface between a replicated log (Raft, Multi-Paxos, Viewstamped Replication) and its state machine. */
import type { Self } from '../../../core/model/protocol.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';

/** A log server's notifications to the state machine, which is another process on the same node. */
export type LogNotification =
  | { readonly kind: 'apply'; readonly index: number; readonly term: number; readonly data: Json }
  /** The proposal has this log index; it is committed if `apply` comes with the same term at this index. */
  | { readonly kind: 'proposed'; readonly ref: string; readonly index: number; readonly term: number }
  /** The proposal goes to another server, or waits for one; `proposed` or `refused` follows. */
  | { readonly kind: 'forwarded'; readonly ref: string }
  /** The proposal is refused because this server is not the leader. `leader` is the leader, if known. */
  | { readonly kind: 'refused'; readonly ref: string; readonly leader: NodeId | null }
  /** The read may be answered from the state now. */
  | { readonly kind: 'readable'; readonly ref: string }
  /** Leadership is lost: entries proposed here and not yet applied may or may not be committed by another leader. */
  | { readonly kind: 'stepped-down'; readonly term: number; readonly leader: NodeId | null }
  | { readonly kind: 'take-snapshot'; readonly index: number }
  | { readonly kind: 'restore'; readonly index: number; readonly data: Json };

/** For a state machine that forwards its commands: the leader or its term has changed. Null: none is known. */
export type LeaderChange = { readonly kind: 'leader'; readonly leader: NodeId | null };

type Server = Pick<Self<{ readonly stateMachine: string }, never, never>, 'config' | 'tell'>;

/** Does nothing where the log has no state machine. */
export function notifyStateMachine(self: Server, notification: LogNotification | LeaderChange): void {
  if (self.config.stateMachine !== '') self.tell(self.config.stateMachine, notification);
}

type LoggedEntry = { readonly kind: string; readonly data: Json };

/** The part of a server's disk that the state machine may read: the log entries up to `lastIndex`, in chunks. */
type LogDisk = {
  readonly log: {
    readonly snapshotIndex: number;
    readonly lastIndex: number;
    readonly chunks: readonly (readonly LoggedEntry[])[];
    readonly tail: readonly LoggedEntry[];
  };
};

/** The commands after an index in the log on a server's disk, committed or not. */
export function commandsOnDisk(disk: Json, after: number): readonly Json[] {
  const { snapshotIndex, lastIndex, chunks, tail } = (disk as LogDisk).log;
  const count = lastIndex - Math.max(after, snapshotIndex);
  if (count <= 0) return [];
  const wholeChunks = count > tail.length ? Math.ceil((count - tail.length) / chunks[0]!.length) : 0;
  const entries = [...chunks.slice(chunks.length - wholeChunks).flat(), ...tail].slice(-count);
  return entries.flatMap((entry) => (entry.kind === 'command' ? [entry.data] : []));
}
