/** Exports for other families' scenarios that run over TCP. */
export { tcpSettings } from './tcp/settings.ts';
