/** What the scenarios of other families need to run a replicated database. */
export { replicationSettings } from './replication/settings.ts';
