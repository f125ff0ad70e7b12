/** What the scenarios of other families need to run a load balancer, or services. */
export { withoutSlowStart } from './balance/balancer/available.ts';
export { serviceSettings } from './balance/service/settings.ts';
export { unweighted } from './policies/policies.ts';
export { balanceScenario } from './scenarios/build.ts';
