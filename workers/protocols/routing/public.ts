/** What the scenarios of other families need to run over Link-State routing. */
export { linkStateSettings } from './link-state/settings.ts';
