/** What the scenarios of other families need to run over TCP. */
export { tcpSettings } from './tcp/settings.ts';
