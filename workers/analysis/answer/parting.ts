/** Finds where two runs part: the actions that they share, and those that only one has. */
import type { Setup } from '../../core/kernel/world.ts';
import type { Address, AddressedIntervention } from '../../core/model/intervention.ts';
import { wholeTopology } from '../../core/model/members.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { firstDifference } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { splitByPart } from '../runs/alone.ts';

/** The scenario fields that determine a run's events, besides its interventions. */
const RUN_PARTS = ['seed', 'bugs', 'ttl', 'topology', 'processes', 'workload'] as const;

export function isSameRun(a: Scenario, b: Scenario): boolean {
  return RUN_PARTS.every((part) => isSameJson(a[part], b[part]));
}

/** An edit of the source numbers the actions anew, so ids and orders do not count. */
const hasSameEffect = (a: AddressedIntervention, b: AddressedIntervention): boolean =>
  a.at.time === b.at.time && a.at.done === b.at.done && isSameJson(a.do, b.do);

/** The interventions of a run that the other has too. */
export const listShared = (run: Setup, other: Setup, isSame = hasSameEffect): AddressedIntervention[] =>
  run.interventions.filter((each) => other.interventions.some((like) => isSame(each, like)));

/** The address of the first action in which two runs of one design differ; undefined for two designs. */
export function findParting(a: Setup, b: Setup): Address | undefined {
  if (!isSameRun(a.scenario, b.scenario)) return undefined;
  return firstDifference(a.interventions, b.interventions, hasSameEffect)?.address;
}

/** Each part's share of the action that the changed run adds; none unless it only adds one that hits several parts. */
export function listPartsHit(unchanged: Setup, changed: Setup): ReturnType<typeof splitByPart> {
  const { scenario, interventions } = changed;
  const shared = listShared(changed, unchanged);
  if (!findParting(unchanged, changed) || shared.length < unchanged.interventions.length) return [];
  const action = interventions.filter((each) => !shared.includes(each));
  return splitByPart(action, { ...scenario, topology: wholeTopology(scenario, interventions), interventions });
}
