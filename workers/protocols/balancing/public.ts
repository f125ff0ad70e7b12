/** What the scenarios of other families need to run a load balancer, or services. */
export { serviceSettings } from './balance/service/settings.ts';
export { unweighted, withoutSlowStart } from './policies/policy.ts';
export { balanceScenario } from './scenarios/build.ts';
