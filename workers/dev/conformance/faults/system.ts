/** A real system whose parts are made to fail, and its models. */
import { resolve } from 'node:path';
import type { SingleFault } from '../../../core/model/fault.ts';

export const FOLDER = resolve('workers/dev/conformance/faults');

/** Commands are run by `sh` in the case's folder. The id of each node is its host name. */
export type Program = {
  /** Runs once, before the first start. */
  readonly setUp?: string;
  /** Stays in the foreground. */
  readonly command: string;
  /** It has started once it listens here. */
  readonly port?: number;
};

const POSTGRESQL = 'setpriv --reuid=postgres --regid=postgres --clear-groups $(pg_config --bindir)';

export const postgresql: Program = {
  setUp: `${POSTGRESQL}/initdb --no-sync --auth=trust data && echo 'host all all all trust' > data/pg_hba.conf`,
  command: `${POSTGRESQL}/postgres -D data -F -h db -k '' --log_min_messages=panic --dynamic_shared_memory_type=sysv`,
  port: 5432,
};

/** A request or a message. The times are those of `Date.now`. */
export type Unit = { readonly from: number; readonly to: number; readonly isDone: boolean };

export type System = {
  readonly name: string;
  /** Files `NAME.yaml` in this folder. Each states `overdueAfter`, and has clients `users` with a `timeout`. */
  readonly models: readonly string[];
  /** The node whose port 80 gets `GET /KEY` from the users. */
  readonly entry: string;
  /** The nodes whose work takes ten times as long while the file `NODE.slow` exists. */
  readonly slowable: readonly string[];
  /** Installs the programs. @returns their names and versions */
  install(): string;
  /** By the model's nodes, in the order in which they start. */
  programs(model: string): { readonly [node: string]: Program };
  /** What became of the messages for a consumer, from the files that the programs have written. */
  readMessages?(folder: string): readonly Unit[];
};

/** `nodes` has the node that fails, or both ends of the link that is cut. */
export type Case = {
  readonly model: string;
  readonly seed: number;
  readonly fault: SingleFault;
  readonly nodes: readonly string[];
};

/** As in a row of `weak-spots`. */
export type Result = { readonly failedShare: number; readonly recoversAfterMs: number | null };

export const FAILURE_MS = 5000;
