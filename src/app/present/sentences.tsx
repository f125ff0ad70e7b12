/** What Present says where no author's sentence applies: a key step, a measured answer, or the event on the stage. */
import type { ReactNode } from 'react';
import type { KeyStep } from '../../../workers/service/contract.ts';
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
import { useRuns } from '../../run/state/runs.ts';
import { longNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import type { Outcome } from './useOutcome.ts';
import { usePlayheadTest } from './usePlayheadTest.ts';
import { useStore } from 'zustand';
import { describeChange } from '../../panels/answer/Change.tsx';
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

export function OutcomeSentence({ session, outcome }: Props & { readonly outcome: Outcome }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { followed, answers } = outcome;
  // Without its label, the end of the run would be taken for the moment on the stage.
  const isEarly = usePlayheadTest(session, ({ time }) => time < outcome.shownAt);
  const reasons = followed?.reasons.map((reason) => keyStepText(reason, longNames(session))) ?? [];
  return (
    <>
      <Cause session={session} outcome={outcome} />
      {outcome.isPending ? text('answer.working') : null}
      {isEarly && !outcome.isPending ? <span className="muted">{text('answer.final')}</span> : null}
      {followed ? keepUnits([followed.verdict[language], ...reasons].join(language === 'en' ? ' ' : '')) : null}
      {answers.map(({ session: run, letter, answer }) => (
        <NamesContext key={letter} value={longNames(run)}>
          <RunLetter letter={letter} />
          {answer?.ok === false ? text(runtimeKey(answer.problem.key), answer.problem.args) : null}
          {answer?.ok && answer.value ? <AnswerText answer={answer.value} /> : null}
        </NamesContext>
      ))}
    </>
  );
}

/** What an outcome answers: the question that its author has written it for, or else what is compared. */
function Cause({ session, outcome }: Props & { readonly outcome: Outcome }): ReactNode {
  const text = useText();
  const language = useLanguage();
  const { session: changed = session, answer } = outcome.answers[0] ?? {};
  const branch = useStore(changed.store, (state) => state.branch);
  const question = changed.store.getState().info.scenario.text[language].try;
  const value = valueOf(answer);
  const own = branch === 0 ? '' : describeChange(changed, branch, value);
  const change = outcome.isOfPair ? text('answer.against', { a: 'A', b: 'B' }) : own;
  return <small>{keepUnits(value?.written ? question : change)}</small>;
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
