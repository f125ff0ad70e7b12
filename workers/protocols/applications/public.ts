/** Exports for other families' scenarios that run a replicated database. */
export { replicationSettings } from './replication/settings.ts';
export { hasApplied } from './replication/log.ts';
export type { LogPosition } from './replication/state.ts';
