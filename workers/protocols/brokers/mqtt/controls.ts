/** The page has names for these settings; some may be changed while a run plays. */
export { mqttSettings } from './settings.ts';
