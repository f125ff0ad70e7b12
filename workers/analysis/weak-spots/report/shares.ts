/** The share of the work that a failure costs, from the findings about its groups. */
import type { Finding } from '../../../core/contract/effect.ts';
import type { Spot } from '../../../core/contract/weak-spots.ts';
import { countBad } from '../../../core/model/work/counts.ts';
import { maxBy } from '../../../core/util/list.ts';
import { badShareOf, isSameGroup, isUnawaited, isUnserved, missingShare } from '../../runs/effect/effect.ts';

/** The rise of a group's bad share. A few bad units count too if the run without the failure has none. */
export function riseOf(finding: Finding): number {
  const { without, with: changed } = finding;
  return isUnserved(finding) || countBad(without) === 0 ? Math.max(0, badShareOf(changed) - badShareOf(without)) : 0;
}

/** A consumer gets no message from a request that has failed, and that request is counted already. */
export function missingOf({ group, without, with: changed }: Finding): number {
  return group.kind === 'background' ? 0 : Math.max(0, missingShare([without, changed]));
}

export const costOf = (finding: Finding): number => missingOf(finding) + (1 - missingOf(finding)) * riseOf(finding);

export const firstOfEachGroup = (findings: readonly Finding[]): Finding[] =>
  findings.filter((each) => findings.find(({ group }) => isSameGroup(group, each.group)) === each);

export const countFailed = (findings: readonly Finding[]): number =>
  firstOfEachGroup(findings).reduce((sum, each) => sum + (each.group.kind === 'endpoint' ? 0 : each.with.failed), 0);

function costTogether(findings: readonly Finding[], kind: 'headline' | 'endpoint'): number {
  const groups = firstOfEachGroup(findings).filter(({ group }) => group.kind === kind);
  const offered = groups.reduce((sum, { without }) => sum + without.offered, 0);
  return groups.reduce((sum, each) => sum + costOf(each) * each.without.offered, 0) / Math.max(1, offered);
}

/** The cost to all clients together, or to a consumer or async callee if that is higher. */
export function failedShareOf(findings: readonly Finding[]): number {
  const behind = firstOfEachGroup(findings).filter(({ group }) => group.kind === 'background');
  return Math.max(costTogether(findings, 'headline'), ...behind.map(costOf));
}

/** The higher of the failed share and the endpoints' cost: clients have only their slowest endpoint's deadline. */
export const shareOf = ({ failedShare, findings }: Spot): number =>
  Math.max(failedShare, costTogether(findings, 'endpoint'));

/** The findings that a spot's row shows: the weightiest harm, and that to the clients if it is another. */
export function listShown({ findings }: Pick<Spot, 'findings'>): Finding[] {
  const harmful = findings.filter((finding) => finding.size > 0 || riseOf(finding) > 0);
  const ofClients = harmful.find(({ group }) => group.kind === 'headline');
  return harmful.filter((finding, at) => at === 0 || finding === ofClients);
}

/** The finding on what a failure costs the group of this name, or by default the first shown group that it costs. */
export function findCost(spot: Spot, name?: string): Finding | undefined {
  const findings = name === undefined ? listShown(spot) : spot.findings.filter(({ group }) => group.name === name);
  return findings.find((finding) => costOf(finding) > 0);
}

/** Of the shown findings, the one with the most bad units. */
export const findMostHarmed = (findings: readonly Finding[]): Finding | undefined =>
  maxBy(listShown({ findings }), (finding) => countBad(finding.with));

/** The rise in the share of work that is lost. Nobody handles a dead letter, so it counts as lost. */
export function lossOf(finding: Finding): number {
  const { group, without, with: changed } = finding;
  if (!isUnawaited(group) || !(isUnserved(finding) || riseOf(finding) > 0)) return 0;
  return changed.failed / changed.judged - without.failed / Math.max(1, without.judged);
}

/** Whether the loss is beyond chance. */
export const isLoss = (finding: Finding): boolean =>
  isUnserved(finding) && (finding.group.hasDeadLetters ? lossOf(finding) > 0 : finding.kind === 'lost');

export function listHarmingAlone({ alone = [] }: Pick<Spot, 'alone'>): string[] {
  return alone.flatMap(({ target, harmed }) => (harmed > 0 ? target : []));
}

export const lostShareOf = ({ findings }: Spot): number => Math.max(0, ...findings.map(lossOf));

export const countLost = ({ findings }: Spot): number =>
  Math.round(Math.max(0, ...findings.map((finding) => lossOf(finding) * finding.with.judged)));

/** The share of the writes that are made twice, or never published. */
function badWritesShareOf({ writesRepeated = 0, writesUnpublished = 0, findings }: Spot): number {
  return Math.min(
    1,
    (writesRepeated + writesUnpublished) / Math.max(1, ...findings.map(({ without }) => without.offered)),
  );
}

/** Lost or repeated work and an outage that lasts each weigh this many times as much as work that fails. */
const GRAVE = 2;
/** An outage that goes on for this long after the repair is as bad as one that lasts. */
const LASTING_MS = 30_000;

/** One figure to compare designs by. */
export function harmOf(spot: Spot): number {
  const slowRecovery = Math.min(1, (spot.recoversAfterMs ?? Infinity) / LASTING_MS);
  // A check reports lost data without a share.
  const lost = lostShareOf(spot) || Number(spot.loss !== null);
  return shareOf(spot) + GRAVE * (lost + badWritesShareOf(spot) + slowRecovery);
}

/** Whether a failure no longer spreads to some group, such as an endpoint that does not need the failed part. */
export function sparesGroup(before: Spot, after: Spot): boolean {
  const spared = after.findings.filter((each) => each.kind === 'none' && costOf(each) === 0);
  return spared.some(({ group }) => before.findings.some((was) => isSameGroup(was.group, group) && costOf(was) > 0.1));
}

/** Two shares of the work that differ by less count as equal. */
export const TOLERANCE = 0.05;

export const isWorse = (before: number, after: number): boolean => after > before + TOLERANCE * (1 + 2 * before);
