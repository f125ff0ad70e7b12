/** The effect of a design on each group, over several seeds. */
import type { Finding, RunRecord } from '../../../core/contract/effect.ts';
import type { Measurement } from '../../../core/contract/sweep.ts';
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { countUnits, findEffect, findGroup, joinGroups } from '../../runs/effect/effect.ts';
import { noUnits } from '../../runs/effect/units.ts';
import { countHarmed, nameHarm, nameWork } from '../../runs/effect/words.ts';
import { compareFigure, isClear, type Difference, type RunPair } from './comparison.ts';

export type GroupDifference = Difference & {
  readonly group: string;
  readonly metric: 'badShare' | 'delayMeanMs';
  readonly work: InEachLanguage;
  readonly harm: InEachLanguage;
};

/** A comparison may stop after so many seeds. */
export const SEEDS_FIRST = 3;
/** It does if each interval is at most this fraction of its difference wide. By chance alone that is 1 in 300. */
const WIDTH_DECIDED = 0.5;

function pool(pairs: readonly RunPair[], side: 0 | 1): RunRecord {
  return { failedChecks: [], groups: joinGroups(pairs.flatMap((pair) => pair[side].work?.groups ?? [])) };
}

/** The figure of a finding in one run. */
function readFinding(finding: Finding, { work }: Measurement): number | null {
  if (!work) return null;
  const group = findGroup(work, finding.group) ?? { units: noUnits, overdueAfter: 0 };
  const counts = countUnits(group, Math.round(finding.lateAfterMs * MILLISECOND));
  if (finding.kind === 'slower') return counts.delayMeanMs;
  return countHarmed({ ...finding, with: counts }, 'with') / Math.max(1, counts.judged);
}

/**
 * The findings of all seeds together that also hold from seed to seed, the weightiest first. Two designs may name or load
 * their groups differently, so the number of a group's units is no finding here.
 */
export function listGroupDifferences(pairs: readonly RunPair[]): GroupDifference[] {
  const { findings } = findEffect(pool(pairs, 0), pool(pairs, 1));
  return findings
    .filter(({ kind, size }) => size !== 0 && kind !== 'missing')
    .map((finding): GroupDifference => ({
      group: finding.group.name,
      metric: finding.kind === 'slower' ? 'delayMeanMs' : 'badShare',
      work: nameWork(finding.group, findings),
      harm: nameHarm(finding),
      ...compareFigure(pairs, (run) => readFinding(finding, run)),
    }))
    .filter((each) => isClear(each.metric, each));
}

export function isDecided(pairs: readonly RunPair[]): boolean {
  const found = listGroupDifferences(pairs);
  return (
    found.length > 0 &&
    found.every(({ difference, low, high }) => high! - low! <= WIDTH_DECIDED * Math.abs(difference!))
  );
}
