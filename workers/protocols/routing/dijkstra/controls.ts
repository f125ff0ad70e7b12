/** The settings are exported so that the page can offer to make any node the source. */
export { dijkstraSettings } from './settings.ts';
