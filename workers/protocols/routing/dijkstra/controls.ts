/** Exposes the settings to the page, which uses them to offer a "make this node the source" button. */
export { dijkstraSettings } from './settings.ts';
