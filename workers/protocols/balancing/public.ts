/** What the scenarios of other families need to run a load balancer. */
export { balanceScenario } from './scenarios/build.ts';
