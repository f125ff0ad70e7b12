/** The page has names for these settings; some may be changed while a run plays. */
export { kafkaSettings } from './settings.ts';

/** People know them by their identifiers, so these label their fields too. */
export const knownByIdentifiers = true;
