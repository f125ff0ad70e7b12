/** Weak spots in words. All results are plain text. */
import type { Baseline, Failure, Spot, WeakSpots } from '../../../core/contract/weak-spots.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import { translator, type InEachLanguage } from '../../../core/model/presentation/language.ts';
import { FEW_UNITS, findWorst } from './ranking.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

export type Language = keyof InEachLanguage;

/** A quicker recovery is not worth a mention. */
const AT_ONCE_MS = 500;

export const formatTime = (milliseconds: number): string => formatFigure('Ms', Number(milliseconds.toPrecision(2)));

/** Shows 0% and 100% only for exactly none and all. */
export function formatShare(share: number): string {
  if (share > 0 && share < 0.01) return '<1%';
  return `${Math.min(share < 1 ? 99 : 100, Math.round(100 * share))}%`;
}

export class Sentences {
  readonly #text;
  readonly #baseline: Baseline;

  constructor(baseline: Baseline, language: Language) {
    this.#text = translator<keyof typeof en>({ en, zh }, language);
    this.#baseline = baseline;
  }

  get #unit(): string {
    const { unit } = this.#baseline;
    return unit === 'time' ? '' : this.#text(`spots.unit.${unit}`);
  }

  /** `db crashes` */
  failure({ fault, kind, name }: Failure): string {
    const named = this.#text(`spots.name.${kind}`, { name });
    return this.#text(`spots.failure.${kind === 'region' ? kind : fault}`, { name: named });
  }

  /** A failure's effects, the gravest first. If work fails, delay and outage are not mentioned. */
  #effects(spot: Spot, key: 'spots.effect.failed' | 'spots.effect.share'): string[] {
    const { failedShare, addedDelayMs, outageMs, groups, violation, loss } = spot;
    const [text, { unit, forMs }] = [this.#text, this.#baseline];
    const failed =
      unit === 'time'
        ? text('spots.effect.time', { time: formatTime(failedShare * forMs) })
        : text(key, { share: formatShare(failedShare), unit: this.#unit });
    const outage = { groups: groups.join(', '), time: formatTime(outageMs) };
    return [
      violation !== null && text('spots.effect.violation', { check: violation }),
      failedShare > 0 && failed,
      loss !== null && text('spots.effect.loss', { check: loss }),
      failedShare === 0 &&
        outageMs > 0 &&
        text(groups.length > 0 ? 'spots.effect.groups' : 'spots.effect.outage', outage),
      failedShare < 0.1 && addedDelayMs > 0 && text('spots.effect.delay', { time: formatTime(addedDelayMs) }),
    ].filter((effect) => effect !== false);
  }

  /** How long after the repair the run was watched. */
  #watched({ untilMs }: Spot): string {
    return formatFigure('Ms', untilMs - this.#baseline.fromMs - this.#baseline.forMs);
  }

  #recovery(spot: Spot): string[] {
    const { recoversAfterMs } = spot;
    if (recoversAfterMs === null) return [this.#text('spots.effect.lasts', { time: this.#watched(spot) })];
    return recoversAfterMs < AT_ONCE_MS
      ? []
      : [this.#text('spots.effect.recovers', { time: formatTime(recoversAfterMs) })];
  }

  /** `92% fail or are late; recovers 2 s after the repair` */
  effect(spot: Spot): string {
    const missed = spot.missed.filter((each) => !this.#baseline.missed.includes(each));
    const parts = [
      ...this.#effects(spot, 'spots.effect.share'),
      ...this.#recovery(spot),
      ...(missed.length > 0 ? [this.#text('spots.effect.missed', { missed: missed.join(', ') })] : []),
    ];
    return parts.join(this.#text('spots.effect.separator')) || this.#text('spots.effect.none');
  }

  /** The figure that labels a node or a link; empty if there is none. */
  figure({ failedShare, addedDelayMs }: Spot): string {
    const { unit, forMs } = this.#baseline;
    if (unit === 'time' && failedShare > 0) return formatTime(failedShare * forMs);
    if (addedDelayMs > 0 && failedShare < 0.01) return `+${formatTime(addedDelayMs)}`;
    return failedShare > 0 ? this.#text('spots.figure', { share: formatShare(failedShare) }) : '';
  }

  /** The result in one sentence. */
  verdict(spots: WeakSpots['spots']): string {
    const [text, { outage }] = [this.#text, this.#baseline];
    if (outage) {
      const state = text(`spots.state.${outage.state}`);
      return text(outage.bottleneck ? 'spots.verdict.bottleneck' : 'spots.verdict.outage', {
        state,
        part: outage.bottleneck ?? '',
      });
    }
    const worst = findWorst(spots);
    if (!worst) return text('spots.verdict.none');
    if (worst.recoversAfterMs === null) {
      return text('spots.verdict.lasts', { failure: this.failure(worst), time: this.#watched(worst) });
    }
    const [effect = this.effect(worst)] = this.#effects(worst, 'spots.effect.failed');
    return text('spots.verdict.worst', { failure: this.failure(worst), effect });
  }

  harmless(count: number): string {
    return this.#text('spots.harmless', { count });
  }

  /** Notes on the method, and caveats about the result. */
  notes(spots: WeakSpots['spots']): string[] {
    const [text, { unit, fromMs, forMs, offered, eventsLeftOut, missed, outage }] = [this.#text, this.#baseline];
    const method = [
      text('spots.note.method', { from: formatFigure('Ms', fromMs), duration: formatFigure('Ms', forMs) }),
      spots.some(({ alike }) => alike.length > 0) && text('spots.note.alike'),
      unit === 'time' && text('spots.note.time'),
      unit !== 'time' && offered < FEW_UNITS && text('spots.note.few', { count: offered, unit: this.#unit }),
    ];
    return [
      ...(outage ? [] : method),
      this.#baseline.isLoadExtended && text('spots.note.load'),
      eventsLeftOut > 0 && text('spots.note.events'),
      missed.length > 0 && text('spots.note.missed', { missed: missed.join(', ') }),
    ].filter((note) => note !== false);
  }
}
