/** The words with which answers, weak spots and comparisons tell a finding. */
import type { Finding, WorkGroup } from '../../../core/contract/effect.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import { translator, type InEachLanguage } from '../../../core/model/presentation/language.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { countBad, countDelayed, type UnitOutcome } from '../../../core/model/work/counts.ts';
import { isUnawaited, losesFailed } from './effect.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

type Text = ReturnType<typeof translator<keyof typeof en>>;

function inEachLanguage(write: (text: Text) => string): InEachLanguage {
  return { en: write(translator({ en, zh }, 'en')), zh: write(translator({ en, zh }, 'zh')) };
}

export const formatDelay = (time: Nanoseconds): string => formatFigure('Ms', time / MILLISECOND);

export const formatTime = (milliseconds: number): string => formatFigure('Ms', Number(milliseconds.toPrecision(2)));

export function nameUnit(unit: WorkGroup['unit'], count = Infinity): InEachLanguage {
  const names = inEachLanguage((text) => text(`effect.unit.${unit}`));
  return count === 1 ? { ...names, en: names.en.replace(/ies$/, 'y').replace(/(?<=ch)es$|s$/, '') } : names;
}

/** `messages to billing`. @param findings those of all groups: a run's only group needs no name */
export function nameWork(group: WorkGroup, findings: readonly Finding[]): InEachLanguage {
  const isNamed = group.name !== '' && findings.some((other) => other.group.name !== group.name);
  const key = group.isCallee || isUnawaited(group) ? 'effect.to' : 'effect.from';
  return inEachLanguage((text) => {
    const unit = text(`effect.unit.${group.unit}`);
    return isNamed ? text(key, { unit, group: group.name }) : unit;
  });
}

/** `are late`: what is said of so many units with an outcome. */
export function nameOutcome(group: WorkGroup, outcome: Exclude<UnitOutcome, 'onTime'>, count: number): InEachLanguage {
  const failed = group.unit === 'probes' ? 'lost' : losesFailed(group) ? 'dropped' : 'failed';
  const key = `effect.${outcome === 'failed' ? failed : outcome}` as const;
  return inEachLanguage((text) => text(count === 1 ? `${key}.one` : key));
}

/** `Requests on time`: the label of a table's row. */
export function nameRow(figure: UnitOutcome | 'delayMeanMs', work: InEachLanguage): InEachLanguage {
  const { en: row } = inEachLanguage((text) => text(`effect.row.${figure}`, { work: work.en }));
  const { zh: inChinese } = inEachLanguage((text) => text(`effect.row.${figure}`, { work: work.zh }));
  return { en: row.charAt(0).toUpperCase() + row.slice(1), zh: inChinese };
}

/** `fail or wait over 1 s`: what becomes of the units that `countHarmed` counts. */
export function nameHarm({ kind, group, lateAfterMs, hasBacklog, without, with: now }: Finding): InEachLanguage {
  // Messages are not “lost”: the metrics count those that are skipped or refused apart from lost ones.
  const failed = losesFailed(group) ? 'dropped' : 'failed';
  const hasLate = kind !== 'lost' && countDelayed(without) + countDelayed(now) > 0;
  return inEachLanguage((text) => {
    const fail = text(`effect.${group.unit === 'probes' ? 'lost' : failed}`);
    const wait = text(hasBacklog ? 'effect.wait.backlog' : 'effect.wait', { time: formatFigure('Ms', lateAfterMs) });
    if (!hasLate) return fail;
    return without.failed + now.failed > 0 ? text('effect.either', { fail, wait }) : wait;
  });
}

export function countHarmed(finding: Finding, run: 'without' | 'with'): number {
  return finding.kind === 'lost' ? finding[run].failed : countBad(finding[run]);
}
