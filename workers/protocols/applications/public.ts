/** Exports for other families' scenarios that run a replicated database. */
export { replicationSettings } from './replication/settings.ts';
