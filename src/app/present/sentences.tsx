/** What Present says where no author's sentence applies: a key step, a measured answer, or the event on the stage. */
import type { ReactNode } from 'react';
import type { KeyStep } from '../../../workers/service/contract.ts';
import { formatFigure, type ComparedFigure } from '../../../workers/core/model/presentation/answer.ts';
import { formatMoment } from '../../base/i18n/format.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { AnswerText } from '../../panels/answer/AnswerText.tsx';
import { describe } from '../../panels/caption/describe.ts';
import { sceneOf } from '../../panels/caption/scene.ts';
import { useTopic, withoutStep } from '../../panels/caption/useTopic.ts';
import { keyStepText } from '../../panels/key-steps/key-step-text.ts';
import { findBranch } from '../../run/state/branches.ts';
import { useRuns } from '../../run/state/runs.ts';
import { longNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { chooseGists } from './gist.ts';
import { wasSlid, type Outcome } from './useOutcome.ts';
import { usePlayheadTest } from './usePlayheadTest.ts';
import { useStore } from 'zustand';
import { figureLabel } from '../../panels/answer/AnswerFigures.tsx';
import { useChangeLabel } from '../../panels/answer/Change.tsx';
import { valueOf } from '../../panels/answer/useBranchAnswer.ts';

type Props = { readonly session: Session };

function RunLetter({ letter }: { readonly letter: string | null | undefined }): ReactNode {
  return letter ? (
    <>
      <b className="runlabel" data-run={letter}>
        <i>{letter}</i>
      </b>{' '}
    </>
  ) : null;
}

export function KeyStepSentence({ session, step }: Props & { readonly step: KeyStep }): ReactNode {
  useText();
  const names = longNames(useRuns(session).find(({ letter }) => letter === step.run)?.session ?? session);
  return (
    <>
      <RunLetter letter={step.run} />
      {keepUnits(keyStepText(step.sentence, names))}{' '}
      {step.inRunB ? (
        <KeyStepSentence session={session} step={step.inRunB} />
      ) : (
        <small>{keepUnits(keyStepText(step.reason, names))}</small>
      )}
    </>
  );
}

/** What was changed, and the one or two measured facts that matter most. */
export function OutcomeSentence({ session, outcome }: Props & { readonly outcome: Outcome }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { followed, answers, isPending } = outcome;
  const end = Math.max(outcome.shownAt, ...answers.map(({ answer }) => valueOf(answer)?.shownAt.time ?? 0));
  // Without its label, the end of the run would be taken for the moment on the stage.
  const isElsewhere = usePlayheadTest(session, ({ time }) => time !== end);
  const [reason] = followed?.reasons ?? [];
  return (
    <>
      <Cause session={session} outcome={outcome} />
      {isPending ? <span className="muted">{text('answer.working')}</span> : null}
      {isElsewhere && !isPending && end > 0 ? (
        <span className="muted">{keepUnits(text('present.result', { time: formatMoment(end) }))}</span>
      ) : null}
      {followed ? keepUnits(followed.verdict[language]) : null}
      {reason ? <small>{keepUnits(keyStepText(reason, longNames(session)))}</small> : null}
      {isPending ? null : <Facts answers={answers} />}
    </>
  );
}

function Facts({ answers }: Pick<Outcome, 'answers'>): ReactNode {
  const text = useText();
  const language = useLanguage();
  const gists = chooseGists(
    answers.map(({ answer }) => valueOf(answer) ?? { sentences: [], figures: [] }),
    answers.every(({ session }) => wasSlid(session)),
  );
  const isNamedInA = (figure: ComparedFigure): boolean =>
    !valueOf(answers[0]!.answer)?.written &&
    gists[0]!.figures.some((each) => each !== figure && each.name === figure.name);
  const describeFigure = (figure: ComparedFigure): string =>
    text(isNamedInA(figure) ? 'present.same-figure' : 'present.figure', {
      name: figureLabel(figure, language),
      was: formatFigure(figure.name, figure.without!),
      now: formatFigure(figure.name, figure.with!),
    });
  return answers.map(({ session, letter, answer }, at) => {
    const value = valueOf(answer);
    const { sentences, figures } = gists[at]!;
    return (
      <NamesContext key={letter} value={longNames(session)}>
        <RunLetter letter={letter} />
        {answer?.ok === false ? text(runtimeKey(answer.problem.key), answer.problem.args) : null}
        {value ? <AnswerText answer={{ ...value, sentences }} /> : null}
        {value?.written ? ' ' : keepUnits(figures.map(describeFigure).join(''))}
      </NamesContext>
    );
  });
}

/** What an outcome answers: the question that its author has written it for, or else what is compared. */
function Cause({ session, outcome }: Props & { readonly outcome: Outcome }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { session: changed = session, answer } = outcome.answers[0] ?? {};
  const { branch, info } = changed.store.getState();
  const value = valueOf(answer);
  const own = useChangeLabel(changed, value);
  if (value?.written) {
    const drag = wasSlid(changed) && own ? text('present.change', { change: own }) : '';
    return <small>{keepUnits(drag + info.scenario.text[language].try)}</small>;
  }
  const change = outcome.isOfPair ? text('answer.against', { a: 'A', b: 'B' }) : branch !== 0 && own;
  return change ? <b>{keepUnits(text('present.change', { change }))}</b> : null;
}

/** Says why the steps begin again. An action needs no such words, since it is a step itself. */
export function RunAgain({ session }: Props): ReactNode {
  const text = useText();
  const runs = useRuns(session).map((run) => run.session);
  const changed = runs.find(({ store }) => store.getState().branch !== 0) ?? session;
  const edit = useStore(changed.store, ({ branches, branch }) => findBranch(branches, branch)?.edit);
  const change = useChangeLabel(changed);
  return edit && edit.kind !== 'add' && change ? <b>{keepUnits(text('present.again', { change }))}</b> : null;
}

/** The event under the playhead. While the run plays, each sentence stays long enough to be read. */
export function EventSentence({ session }: Props): ReactNode {
  const topic = useTopic(session);
  const letter = useRuns(session).find((run) => run.session === session)?.letter;
  if (!topic) return null;
  const { key, args } = topic.event
    ? describe(topic.event, sceneOf(session, topic.chunk, topic.frame)).sentence
    : withoutStep(topic);
  return (
    <>
      <RunLetter letter={letter} />
      <Text id={key} args={args} />
    </>
  );
}
