import type { Catalog } from '../../../protocols/catalog.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { WorkerPool } from './worker-pool.ts';

/** The environment of a command. */
export type Context = {
  readonly terminal: Terminal;
  readonly catalog: Catalog;
  readonly newWorkerPool: () => Promise<WorkerPool>;
  /**
   * Ctrl+C is caught only from the first call of `signal`, when the runs start. Until then a command reads and plans,
   * mostly synchronously, where Node would not deliver a caught signal, and has no result to save.
   */
  readonly signal: () => AbortSignal | undefined;
};
