/** The balancer's exports for systems of parts, so that one implementation of each policy serves both families. */
export { serverWeight, updateAvailableServers } from './balance/balancer/available.ts';
export {
  disconnectBalancer,
  expireAtBalancer,
  receiveAtBalancer,
  reconfigureBalancer,
  startBalancer,
  isDrained,
  withJoinedServers,
} from './balance/balancer/balancer.ts';
export { findAtBalancer, rotationNotes } from './balance/balancer/conditions.ts';
export { nextSynAfter } from './balance/balancer/connecting.ts';
export { admitWaiting } from './balance/balancer/forwarding.ts';
export { fieldsOfHead, httpHead, lengthAsText, lengthOfHead, percentEncode, type Head } from './balance/codec.ts';
export { departureWarnings } from './balance/departures.ts';
export { balancerPanels, balancerView } from './balance/panels.ts';
export { balanceMessageSize, headerLength } from './balance/size.ts';
export type {
  BalancerState,
  ForwardedRequest,
  Message,
  PendingRetry,
  RequestContext,
  Status,
  Timer,
} from './balance/state.ts';
