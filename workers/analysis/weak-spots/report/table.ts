/** The cells of a weak spot's row, which the command line, the page and the report share. */
import type { Finding } from '../../../core/contract/effect.ts';
import type { Baseline, Spot } from '../../../core/contract/weak-spots.ts';
import { formatFigure } from '../../../core/model/presentation/answer.ts';
import { formatShare } from '../../../core/util/share.ts';
import { formatTime, nameUnit } from '../../runs/effect/words.ts';
import { nameCost, wordsIn, type Language } from './sentences.ts';
import { costOf, isLoss, listHarmingAlone, listShown, lossOf } from './shares.ts';

export const tableColumns = ['failure', 'who', 'much', 'length', 'condition'] as const;

/** `who` is empty where the harm is nobody's in particular, such as a broken check. */
export type Harm = { readonly who: string; readonly much: string };

export type Cells = {
  readonly harms: readonly Harm[];
  readonly length: string;
  /** The first statement of the reason, and what each part does alone. */
  readonly condition: readonly string[];
};

function describeFinding(finding: Finding, language: Language): Harm {
  const text = wordsIn(language);
  const { group, without, with: changed } = finding;
  const who = group.name || nameUnit(group.unit)[language];
  if (isLoss(finding)) return { who, much: text('spots.figure.lost', { share: formatShare(lossOf(finding)) }) };
  if (costOf(finding) > 0) {
    return { who, much: text(`spots.figure.${nameCost(finding)}`, { share: formatShare(costOf(finding)) }) };
  }
  if (finding.kind === 'missing') {
    return { who, much: text('spots.figure.missing', { share: formatShare(finding.size) }) };
  }
  return { who, much: [without, changed].map(({ delayMeanMs }) => formatTime(delayMeanMs ?? 0)).join(' → ') };
}

/** A cluster with few writes has no findings, and neither have the saved results of 1.0.0. */
function describeWithoutFindings({ failedShare, addedDelayMs }: Spot, { unit }: Baseline, language: Language): Harm[] {
  const text = wordsIn(language);
  const who = nameUnit(unit === 'time' ? 'writes' : unit)[language];
  const share = formatShare(failedShare);
  if (failedShare > 0) return [{ who, much: text(`spots.figure.${unit === 'time' ? unit : 'harmed'}`, { share }) }];
  return addedDelayMs > 0 ? [{ who, much: `p99 +${formatTime(addedDelayMs)}` }] : [];
}

function listHarms(spot: Spot, baseline: Baseline, language: Language): Harm[] {
  const text = wordsIn(language);
  const {
    findings,
    violation,
    loss,
    writesRepeated: count = 0,
    repeatedAt = [],
    writesUnpublished = 0,
    unpublishedAt = [],
    growingQueue,
    groups,
    outageMs,
  } = spot;
  const ofWork =
    findings.length > 0
      ? listShown(spot).map((finding) => describeFinding(finding, language))
      : describeWithoutFindings(spot, baseline, language);
  const harms = [
    violation !== null && { who: '', much: text('spots.figure.violation', { check: violation }) },
    ...ofWork,
    loss !== null && { who: '', much: text('spots.figure.loss') },
    count > 0 && { who: repeatedAt.join(', '), much: text('spots.figure.repeated', { count }) },
    writesUnpublished > 0 && {
      who: unpublishedAt.join(', '),
      much: text('spots.figure.unpublished', { count: writesUnpublished }),
    },
    growingQueue !== null && { who: growingQueue, much: text('spots.figure.queue') },
  ].filter((harm) => harm !== false);
  if (harms.length > 0) return harms;
  if (outageMs > 0) return [{ who: groups.join(', '), much: text('spots.figure.outage') }];
  const missed = spot.missed.filter((each) => !baseline.missed.includes(each));
  return missed.map((each) => ({ who: '', much: text('spots.effect.missed', { missed: each }) }));
}

function describeLength(spot: Spot, baseline: Baseline, language: Language): string {
  const text = wordsIn(language);
  const { recoversAfterMs, outageMs, mendsItself, forMs = baseline.forMs } = spot;
  if (spot.isPreliminary) return text('spots.length.preliminary', { time: formatTime(forMs) });
  if (recoversAfterMs === null) return text('spots.length.lasts');
  if (outageMs === 0) return text('spots.length.none');
  const time = formatTime(outageMs);
  const length = formatTime(forMs);
  return mendsItself && time !== length ? text('spots.length.of', { time, length }) : time;
}

/** `Each part alone harms: mq 109, others 0` */
function describeAlone({ alone, forMs, aloneForMs = forMs }: Spot, language: Language): string[] {
  if (!alone) return [];
  const text = wordsIn(language);
  const within = aloneForMs === forMs ? '' : text('spots.alone.within', { time: formatTime(aloneForMs!) });
  const harming = alone.filter(({ harmed }) => harmed > 0);
  if (harming.length === 0) return [text('spots.alone.none', { within })];
  const counts = harming.map(({ target, harmed }) => `${target} ${formatFigure('', harmed)}`);
  const others = harming.length < alone.length ? [text('spots.alone.others')] : [];
  return [text('spots.alone', { within, counts: [...counts, ...others].join(text('spots.alone.separator')) })];
}

export function describeCells(spot: Spot, baseline: Baseline, language: Language): Cells {
  const { cause } = spot;
  const [statement] = cause?.statements ?? [];
  const harming = listHarmingAlone(spot);
  // Beside the parts that do the harm, a statement about another would be read as its cause.
  const isAside = statement && harming.length > 0 && !harming.includes(statement.part);
  const first = cause && !isAside ? [(statement ?? cause).text[language]] : [];
  return {
    harms: listHarms(spot, baseline, language),
    length: describeLength(spot, baseline, language),
    condition: [...first, ...describeAlone(spot, language)],
  };
}
