/**
 * These settings have names on the page and stand in groups there, and some of them may be changed while a run plays.
 */
export { balanceSettings } from './settings.ts';
