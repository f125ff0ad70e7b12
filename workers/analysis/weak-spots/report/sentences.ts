/** Weak spots in words. All results are plain text. */
import type { Finding } from '../../../core/contract/effect.ts';
import type { Baseline, ExpectedShare, Failure, Fix, Spot, WeakSpots } from '../../../core/contract/weak-spots.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import { translator, type InEachLanguage } from '../../../core/model/presentation/language.ts';
import { countBad, countDelayed } from '../../../core/model/work/counts.ts';
import { FEW_UNITS, isSameGroup, isUnserved } from '../../runs/effect/effect.ts';
import { countHarmed, formatTime, nameHarm, nameUnit, nameWork } from '../../runs/effect/words.ts';
import { failsCheck, sortOut } from './ranking.ts';
import { listRows } from './rows.ts';
import { costOf, countFailed, findCost, findMostHarmed, listShown, missingOf, riseOf } from './shares.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';
import { maxBy } from '../../../core/util/list.ts';
import { formatReliability, formatShare } from '../../../core/util/share.ts';

export type Language = keyof InEachLanguage;

export const wordsIn = (language: Language) => translator<keyof typeof en>({ en, zh }, language);

/** A quicker recovery is not worth a mention. */
const AT_ONCE_MS = 500;

/** What the share of `costOf` consists of: failed, late or missing work, or a mix of these. */
export function nameCost(finding: Finding) {
  const { without, with: changed } = finding;
  if (riseOf(finding) === 0) return 'missing';
  if (formatShare(riseOf(finding)) !== formatShare(costOf(finding))) return 'harmed';
  if (countDelayed(changed) === 0) return 'failed';
  return changed.failed <= without.failed ? 'late' : 'harmed';
}

const isPooled = ({ seeds }: ExpectedShare): boolean => seeds > 1;

export class Sentences {
  readonly #text;
  readonly #language: Language;
  readonly baseline: Baseline;

  constructor(baseline: Baseline, language: Language) {
    this.#text = wordsIn(language);
    this.#language = language;
    this.baseline = baseline;
  }

  get #unit(): string {
    const { unit } = this.baseline;
    return unit === 'time' ? '' : nameUnit(unit)[this.#language];
  }

  /** `db crashes` */
  failure({ fault, kind, name }: Failure): string {
    const named = this.#text(`spots.name.${kind}`, { name });
    return this.#text(`spots.failure.${kind === 'region' && fault === 'crash' ? kind : fault}`, { name: named });
  }

  /** `88% of requests wait over 1 s`. A share that chance may explain, or that is of few units, is given as a count. */
  #harms(finding: Finding, { findings }: Spot): string[] {
    const [text, { kind, size, group, without, with: changed }] = [this.#text, finding];
    const words = { work: nameWork(group, findings)[this.#language], harm: nameHarm(finding)[this.#language] };
    const missing = kind === 'missing' ? size : missingOf(finding);
    const [before, now] = [formatTime(without.delayMeanMs ?? 0), formatTime(changed.delayMeanMs ?? 0)];
    const isShare = isUnserved(finding) && changed.judged >= FEW_UNITS;
    return [
      isShare && text('spots.effect.share', { ...words, share: formatShare(size) }),
      !isShare &&
        riseOf(finding) > 0 &&
        text('spots.effect.count', { ...words, count: countHarmed(finding, 'with'), all: changed.judged }),
      missing > 0 && text('spots.effect.missing', { ...words, share: formatShare(missing) }),
      kind === 'slower' && size > 0 && text('spots.effect.delay', { ...words, before, now }),
    ].filter((harm) => harm !== false);
  }

  #work(spot: Spot): string[] {
    const [{ findings, failedShare, addedDelayMs }, { unit, forMs }] = [spot, this.baseline];
    if (findings.length === 0 && failedShare > 0) {
      const slots = { time: formatTime(failedShare * forMs), share: formatShare(failedShare), unit: this.#unit };
      return [this.#text(unit === 'time' ? 'spots.effect.time' : 'spots.effect.failed', slots)];
    }
    // The saved results of 1.0.0 have no findings.
    if (findings.length === 0 && addedDelayMs > 0) {
      return [this.#text('spots.effect.p99', { time: formatTime(addedDelayMs) })];
    }
    return listShown(spot).flatMap((finding) => this.#harms(finding, spot));
  }

  /** A failure's effects, the gravest first. */
  #effects(spot: Spot): string[] {
    const {
      failedShare,
      outageMs,
      groups,
      violation,
      loss,
      growingQueue,
      writesRepeated = 0,
      writesUnpublished = 0,
    } = spot;
    const text = this.#text;
    const outage = { groups: groups.join(', '), time: formatTime(outageMs) };
    return [
      violation !== null && text('spots.effect.violation', { check: violation }),
      ...this.#work(spot),
      loss !== null && text('spots.effect.loss', { check: loss }),
      writesRepeated > 0 && text('spots.effect.repeated', { count: writesRepeated }),
      writesUnpublished > 0 && text('spots.effect.unpublished', { count: writesUnpublished }),
      growingQueue !== null && text('spots.effect.queue', { part: growingQueue }),
      failedShare === 0 &&
        outageMs > 0 &&
        text(groups.length > 0 ? 'spots.effect.groups' : 'spots.effect.outage', outage),
    ].filter((effect) => effect !== false);
  }

  #withoutHarm({ tested, findings, reactsAfterMs, saturated, isPreliminary }: Spot): string {
    if (isPreliminary) return this.#text('spots.effect.preliminary', { time: formatTime(this.baseline.forMs) });
    if (saturated) return this.#text('spots.effect.saturated', { node: saturated });
    if (reactsAfterMs) return this.#text('spots.effect.short', { time: formatTime(reactsAfterMs) });
    const few = findings.find(({ kind }) => kind === 'not-tested');
    if (tested || !few) return this.#text(tested ? 'spots.effect.none' : 'spots.effect.unreached');
    return this.#text('spots.effect.few', { work: nameWork(few.group, findings)[this.#language] });
  }

  /** How long after the repair the run was watched. */
  #watched({ untilMs, forMs = this.baseline.forMs }: Spot): string {
    return formatFigure('Ms', untilMs - this.baseline.fromMs - forMs);
  }

  /** `470 requests harmed in all, with 18 s of outage` */
  #extent({ harmed: count, findings, outageMs, failedShare, forMs = this.baseline.forMs }: Spot): string[] {
    const most = findMostHarmed(findings);
    if (!most || !count || failedShare === 0) return [];
    const slots = {
      work: nameWork(most.group, findings)[this.#language],
      count: formatFigure('', count),
      time: formatTime(outageMs),
      length: formatTime(forMs),
    };
    return [
      this.#text(outageMs > 0 ? 'spots.effect.extent' : 'spots.effect.scattered', slots),
      ...(forMs > this.baseline.forMs ? [this.#text('spots.effect.length', slots)] : []),
    ];
  }

  #recovery(spot: Spot): string[] {
    const { recoversAfterMs, mendsItself, outageMs } = spot;
    if (recoversAfterMs === null) return [this.#text('spots.effect.lasts', { time: this.#watched(spot) })];
    if (recoversAfterMs >= AT_ONCE_MS) {
      return [this.#text('spots.effect.recovers', { time: formatTime(recoversAfterMs) })];
    }
    return mendsItself && outageMs > 0 ? [this.#text('spots.effect.mends')] : [];
  }

  /** Says what `reliability` is judged by, since `run` counts late work as done, and what further seeds have shown. */
  missed(expectations: readonly string[], { shares = [] }: Spot): string {
    const isOfReliability = (missed: string) => parseExpectation(missed)?.figure === 'reliability';
    const described = expectations.map((missed) => {
      const pooled = shares.filter(isPooled).find(({ text }) => text === missed);
      if (!pooled) return isOfReliability(missed) ? this.#text('spots.effect.on-time', { missed }) : missed;
      const { value, count, seeds } = pooled;
      const unit = nameUnit(pooled.unit)[this.#language];
      return this.#text('spots.effect.pooled', { missed, share: formatReliability(value, 2), count, unit, seeds });
    });
    return this.#text('spots.effect.missed', { missed: described.join(', ') });
  }

  /** The share of each shown group's work that a failure costs, and what a fix leaves of it. */
  shares(spot: Spot, fix?: Fix): string {
    const change = (before: number, after: number) => (fix ? [before, after] : [before]).map(formatShare).join(' → ');
    const shown = listShown(spot).filter((finding) => costOf(finding) > 0);
    const hasGroups = shown.some(({ group }) => spot.findings.some((other) => !isSameGroup(group, other.group)));
    // The saved fixes of 1.1.0 have no findings.
    if (!hasGroups || (fix && !fix.findings)) return change(spot.failedShare, fix?.failedShare ?? 0);
    const shares = shown.map((finding) => {
      const after = fix?.findings?.find(({ group }) => isSameGroup(group, finding.group));
      const work = nameWork(finding.group, spot.findings)[this.#language];
      return this.#text('spots.share', { share: change(costOf(finding), after ? costOf(after) : 0), work });
    });
    return shares.join(this.#text('spots.effect.separator'));
  }

  /** `92% of requests fail; recovers 2 s after the repair` */
  effect(spot: Spot): string {
    const missed = spot.missed.filter((each) => !this.baseline.missed.includes(each));
    const parts = [
      ...this.#effects(spot),
      ...this.#extent(spot),
      ...this.#recovery(spot),
      ...(missed.length > 0 ? [this.missed(missed, spot)] : []),
    ];
    return parts.join(this.#text('spots.effect.separator')) || this.#withoutHarm(spot);
  }

  /**
   * The figure that labels a node or a link; empty if there is none.
   * @param part the clients or consumers whose card it labels
   */
  figure(spot: Spot, part?: string): string {
    const { failedShare, addedDelayMs } = spot;
    const { unit, forMs } = this.baseline;
    if (unit === 'time' && failedShare > 0) return formatTime(failedShare * forMs);
    if (addedDelayMs > 0 && failedShare < 0.01) return `p99 +${formatTime(addedDelayMs)}`;
    const shown = findCost(spot, part) ?? findCost(spot);
    const cost = shown ? nameCost(shown) : 'failed';
    const share = formatShare(shown ? costOf(shown) : failedShare);
    return failedShare > 0 ? this.#text(`spots.figure.${cost}`, { share }) : '';
  }

  /** `92% → 0%`, with the lost work and the recovery where those change. */
  gain(before: Spot, after: Fix): string {
    const recovery = ({ recoversAfterMs: ms }: Fix | Spot) =>
      ms === null ? this.#text('spots.gain.never') : formatTime(ms);
    const [earlier = 0, later = 0] = [before, after].map(({ recoversAfterMs }) => recoversAfterMs ?? Infinity);
    const change = this.shares(before, after);
    const repeated = [before, after].map(({ writesRepeated = 0 }) => writesRepeated);
    const unpublished = [before, after].map(({ writesUnpublished = 0 }) => writesUnpublished);
    const failed = [countFailed(before.findings), countFailed(after.findings ?? [])] as const;
    const hasLoss = Math.max(...after.lostShares) > 0;
    return [
      hasLoss ? this.#text('spots.gain.bad', { change }) : change,
      hasLoss && this.#text('spots.gain.lost', { change: after.lostShares.map(formatShare).join(' → ') }),
      failed[1] > failed[0] && this.#text('spots.gain.failed', { change: failed.join(' → ') }),
      repeated.some(Boolean) && this.#text('spots.gain.repeated', { change: repeated.join(' → ') }),
      unpublished.some(Boolean) && this.#text('spots.gain.unpublished', { change: unpublished.join(' → ') }),
      Math.abs(earlier - later) > 2 * AT_ONCE_MS &&
        this.#text('spots.gain.recovery', { change: `${recovery(before)} → ${recovery(after)}` }),
    ]
      .filter(Boolean)
      .join(this.#text('spots.effect.separator'));
  }

  /** The result in one sentence, and a warning if the check passes only because it does not look at failed work. */
  verdict(spots: WeakSpots['spots']): string {
    const verdict = this.#worst(spots);
    const isUncovered = !spots.some(failsCheck) && spots.some((spot) => spot.escapesExpectations && !spot.accepted);
    return isUncovered ? this.#text('spots.verdict.uncovered', { verdict }) : verdict;
  }

  #worst(spots: WeakSpots['spots']): string {
    const [text, { outage }] = [this.#text, this.baseline];
    if (outage) {
      const state = text(`spots.state.${outage.state}`);
      return text(outage.bottleneck ? 'spots.verdict.bottleneck' : 'spots.verdict.outage', {
        state,
        part: outage.bottleneck ?? '',
      });
    }
    const worst = listRows(spots)[0]?.worst;
    const { accepted, untested } = sortOut(spots);
    if (!worst && untested.length > 0) {
      return text('spots.verdict.untested', { count: untested.length, all: spots.length });
    }
    if (!worst) return text(accepted.length > 0 ? 'spots.verdict.accepted' : 'spots.verdict.none');
    if (worst.recoversAfterMs === null) {
      return text('spots.verdict.lasts', { failure: this.failure(worst), time: this.#watched(worst) });
    }
    const [effect = this.effect(worst)] = this.#effects(worst);
    // The effect is that during the failure, and most of the harm may come after the repair.
    const during = findMostHarmed(worst.findings)?.with;
    const later = during && (worst.harmed ?? 0) > 2 * countBad(during) ? this.#extent(worst).slice(0, 1) : [];
    const effects = [effect, ...later].join(text('spots.effect.separator'));
    return text('spots.verdict.worst', { failure: this.failure(worst), effect: effects });
  }

  /** The spots that are accepted or without harm, under their headings. */
  folded(spots: WeakSpots['spots']): (readonly [heading: string, spots: readonly Spot[]])[] {
    const sorted = sortOut(spots);
    const kinds = (['accepted', 'untested', 'harmless'] as const).filter((kind) => sorted[kind].length > 0);
    return kinds.map((kind) => [this.#text(`spots.${kind}`, { count: sorted[kind].length }), sorted[kind]]);
  }

  /** The share that rests on the fewest of the units that it needs. A check that fails anyway needs no more of them. */
  #leastCount(spots: WeakSpots['spots']): string | false {
    const shares = spots.flatMap((spot) => (spot.accepted ? [] : (spot.shares ?? [])));
    const least = maxBy(shares, ({ count, needed }) => -count / needed);
    if (!least || (spots.some(failsCheck) && !shares.some(isPooled))) return false;
    return this.#text('spots.note.count', { ...least, unit: nameUnit(least.unit)[this.#language] });
  }

  /** Notes on the method, and caveats about the result. */
  notes(spots: WeakSpots['spots']): string[] {
    const [text, { unit, fromMs, forMs, offered, eventsLeftOut, missed, outage }] = [this.#text, this.baseline];
    const longest = Math.max(...spots.map((spot) => spot.forMs ?? 0));
    const method = [
      text('spots.note.method', { from: formatFigure('Ms', fromMs), duration: formatFigure('Ms', forMs) }),
      longest > forMs && text('spots.note.longer', { duration: formatFigure('Ms', longest) }),
      spots.some(({ alike }) => alike.length > 0) && text('spots.note.alike'),
      unit === 'time' && text('spots.note.time'),
      unit !== 'time' && offered < FEW_UNITS && text('spots.note.few', { count: offered, unit: this.#unit }),
      this.#leastCount(spots),
    ];
    return [
      ...(outage ? [] : method),
      sortOut(spots).untested.length > 0 && text('spots.note.untested'),
      this.baseline.isWarmed && text('spots.note.warm'),
      this.baseline.isLoadExtended && text('spots.note.load'),
      eventsLeftOut > 0 && text('spots.note.events'),
      missed.length > 0 && text('spots.note.missed', { missed: missed.join(', ') }),
    ].filter((note) => note !== false);
  }
}
