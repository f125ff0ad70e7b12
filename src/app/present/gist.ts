/** Chooses the one or two facts of a general answer that Present has room for. Pure. */
import {
  formatFigure,
  type ComparedFigure,
  type RunDifference,
  type Statement,
} from '../../../workers/core/model/presentation/answer.ts';

export type Gist = Pick<RunDifference, 'sentences' | 'figures'>;

/** The ends of the names of the figures that follow those of harm, in this order. */
const LESSER = ['delayMeanMs', 'outageMs', 'doneInTime', 'pending'];
/** A smaller change, as a share of the larger value, may be chance. */
const NOTABLE = 0.1;

const hasChanged = ({ name, without, with: now }: ComparedFigure): boolean =>
  without !== null && now !== null && formatFigure(name, without) !== formatFigure(name, now);

function weightOf({ name, without, with: now }: ComparedFigure): number {
  const share = Math.abs(Number(now) - Number(without)) / Math.max(Number(now), Number(without));
  return (share >= NOTABLE ? 10 : 0) - LESSER.findIndex((end) => name.endsWith(end));
}

const rankFigures = ({ figures }: Gist): ComparedFigure[] =>
  figures.filter(hasChanged).sort((a, b) => weightOf(b) - weightOf(a));

/** A check or an ignored setting matters more than any figure. */
const isUrgent = ({ about }: Statement): boolean => about === 'check' || about === 'setting';

const isUnchanged = ({ about }: Statement): boolean => about === 'unchanged';

const failsEitherWay = (statement: Statement): boolean => isUnchanged(statement) && 'violation' in statement.args;

/** The protocol's result. After a slider, it has to name its value before. */
const findResult = ({ sentences }: Gist, isOfSlider: boolean): Statement | undefined =>
  sentences.find(({ about, args }) => about === 'result' && (!isOfSlider || 'before' in args));

/** One gist for each answer. Two runs have one fact each, the same figure if possible. */
export function chooseGists(answers: readonly Gist[], isOfSlider: boolean): Gist[] {
  const room = answers.length > 1 ? 1 : 2;
  const ranked = answers.map(rankFigures);
  const common = ranked[0]?.find(({ name }) => ranked.every((own) => own.some((each) => each.name === name)));
  return answers.map((answer, at) => {
    const urgent = answer.sentences.find(isUrgent);
    const lead = urgent ?? (room === 1 && common ? undefined : findResult(answer, isOfSlider));
    const figures = ranked[at]!.toSorted((a, b) => Number(b.name === common?.name) - Number(a.name === common?.name));
    if (lead) return { sentences: [lead], figures: figures.slice(0, room - 1) };
    if (figures.length > 0) return { sentences: [], figures: figures.slice(0, room) };
    const rest = answer.sentences.filter((each, place) => place === 0 || isUnchanged(each));
    return { sentences: room === 1 && rest.some(failsEitherWay) ? rest.filter(failsEitherWay) : rest, figures: [] };
  });
}
