/** What the scenarios of other families need to run a load balancer, or services. */
export { serviceSettings } from './balance/service/settings.ts';
export { balanceScenario } from './scenarios/build.ts';
