/** Exported for the page, which lets the user change the followed network while a run plays. */
export { pathVectorSettings } from './settings.ts';
