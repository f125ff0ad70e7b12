/** The exports with which the scenarios of other families run over Link-State routing. */
export { linkStateSettings } from './link-state/settings.ts';
