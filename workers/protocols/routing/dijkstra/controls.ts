/** The page offers to make any node the source. */
export { dijkstraSettings } from './settings.ts';
