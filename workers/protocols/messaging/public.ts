/** What the scenarios of other families need to run over TCP. */
export type { Segment } from './tcp/state.ts';
export { tcpSettings } from './tcp/settings.ts';
