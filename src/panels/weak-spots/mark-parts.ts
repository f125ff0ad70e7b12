/** The marks in a system's diagram: each part's worst failure, or the open failure with its path to the users. */
import { findWorst, findWorstAt, severityOf, sortOut } from '../../../workers/analysis/weak-spots/report/ranking.ts';
import { rowOf } from '../../../workers/analysis/weak-spots/report/rows.ts';
import type { Language, Sentences } from '../../../workers/analysis/weak-spots/report/sentences.ts';
import { findCost } from '../../../workers/analysis/weak-spots/report/shares.ts';
import type { Spot } from '../../../workers/service/contract.ts';
import { translate } from '../../base/i18n/text.ts';
import { isOnPath, type Mark, type Marks } from '../../stage/editor/system/marks.ts';

export function findWorstOfPart(spots: readonly Spot[], part: string, nodes: readonly string[]): Spot | undefined {
  const ofWhole = spots.filter(({ kind, target }) => kind === 'part' && target === part);
  const own = [findWorstAt(spots, 'node', nodes) ?? [], ofWhole].flat();
  return findWorst(own) ?? own[0];
}

function noteOn(part: string, spots: readonly Spot[]): string | undefined {
  const { harmful, accepted, untested } = sortOut(spots.filter((spot) => rowOf(spot) === part));
  if (harmful.length > 0 || accepted.length + untested.length === 0) return undefined;
  return translate(accepted.length > 0 ? 'design.note.accepted' : 'design.note.untested');
}

export function markParts(
  spots: readonly Spot[],
  open: Spot | undefined,
  sentences: Sentences,
  language: Language,
): Marks {
  const risks = spots.filter(({ accepted }) => !accepted);
  const path = open?.cause?.path ?? [];
  const failed = open && open.kind !== 'link' ? open.parts : [];
  const markOf = (spot: Spot | undefined): Mark =>
    spot ? { severity: severityOf(spot), figure: sentences.figure(spot) } : {};
  return {
    path,
    failed,
    ofPart(part, nodes) {
      const spot = findWorstOfPart(risks, part, nodes);
      const worst = { ...markOf(spot), note: noteOn(part, spots) };
      // Without its condition, a figure would read as the part's own at the playhead.
      const condition = spot && worst.figure && translate('design.note.if', { failure: sentences.failure(spot) });
      if (!open) return { ...worst, note: condition || worst.note };
      if (failed.includes(part) && (open.kind === 'part' || nodes.includes(open.target))) {
        const isOne = open.kind !== 'part' && nodes.length > 1;
        const fault = translate(`design.fault.${open.fault}`);
        return { severity: 3, figure: isOne ? translate('design.one-instance', { fault }) : fault };
      }
      if (part === path[0] || findCost(open, part)) return { severity: 2, figure: sentences.figure(open, part) };
      return path.includes(part) ? { severity: 1 } : { ...worst, figure: '' };
    },
    ofCall({ from, to }, links) {
      if (!open) return { ...markOf(findWorstAt(risks, 'link', links)), figure: '' };
      return open.cause && isOnPath(path.slice(-2), from, to) ? { figure: open.cause.label[language] } : {};
    },
  };
}
