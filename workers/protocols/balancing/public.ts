/** What the scenarios of other families need to run a load balancer. */
export { unweighted, withoutSlowStart } from './policies/policy.ts';
export { failures, programDefaults } from './balance/programs.ts';
export { balancerSettings, balanceSettings } from './balance/settings.ts';
export { balanceScenario } from './scenarios/build.ts';
