/** Exported for the page, which labels and groups these settings, and offers some of them while a run plays. */
export { balanceSettings } from './settings.ts';
