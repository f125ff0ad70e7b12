/** Exported for the page: some of these settings label a run, and may be changed while it plays. */
export { distanceVectorSettings } from './settings.ts';
