import { use, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { isBySlider, type Followed } from '../../../workers/service/contract.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { useLanguage, useText } from '../../base/i18n/text.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { findBranch } from '../../run/state/branches.ts';
import { useRuns, type RunOnPage } from '../../run/state/runs.ts';
import { longNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { Outcome, OutcomeBeside, FollowFooter, FollowHeading } from './Outcome.tsx';
import { useFollowed } from '../follow/useFollowed.ts';
import { KeyStepList } from '../key-steps/KeyStepList.tsx';
import { RunLabel } from '../settings/RunLabel.tsx';
import { ActionList } from './ActionList.tsx';
import { AnswerButtons } from './AnswerButtons.tsx';
import { AnswerFigures } from './AnswerFigures.tsx';
import { AnswerText } from './AnswerText.tsx';
import { Change, DroppedFaults } from './Change.tsx';
import { Comparing } from './Comparing.tsx';
import { Hint } from './Hint.tsx';
import { PartsAlone } from './PartsAlone.tsx';
import { SuggestionButton } from './SuggestionButton.tsx';
import { useActionAnswer, useAnswerInStrip, useBranchAnswer, valueOf, type Asked } from './useBranchAnswer.ts';
import './answer.css';

type Props = {
  readonly session: Session;
  /** Shows the run with the earlier settings beside this one. Only for a run opened by the settings dialog. */
  readonly compareSettings?: (() => void) | undefined;
};

/** The scenario's question and its button; after an action, that action's effect. */
export function AnswerCard({ session: focused, compareSettings }: Props): ReactNode {
  const text = useText();
  const runs = useRuns(focused);
  const asked = useBranchAnswer(runs);
  useAnswerInStrip(asked, runs[0]!.session);
  const followed = useFollowed(focused);
  const { suggestion, text: words } = useStore(runs[0]!.session.store, ({ info }) => info.scenario);
  const question = words[useLanguage()].try;
  const acted = asked.actedIn.includes(focused) ? focused : asked.actedIn[0];
  const isUnchanged = followed === null && hasNoChange(asked);
  return (
    <section
      className={classes('answercard', { asks: question !== '', unchanged: isUnchanged })}
      aria-label={text('answer.title')}
      aria-busy={(followed === null ? asked.answer : followed) === undefined}
      // The card takes the focus from a button that disappears when pressed.
      tabIndex={-1}
    >
      {followed ? (
        <FollowHeading session={focused} followed={followed} />
      ) : (
        <Heading asked={asked} question={question} />
      )}
      {hasNoChange(asked) ? null : <Actions runs={runs} asked={asked} followed={followed} acted={acted} />}
      {runs.length === 1 || acted ? <DroppedFaults session={acted ?? asked.session} /> : null}
      {suggestion && isUnchanged ? <SuggestionButton runs={runs} suggestion={suggestion} /> : null}
      {followed === null && asked.actedIn.length > 0 ? (
        <AnswerInEach runs={runs} actedIn={asked.actedIn} />
      ) : (
        <Story session={focused} followed={followed} runs={runs} asked={asked} compareSettings={compareSettings} />
      )}
    </section>
  );
}

const hasNoChange = ({ actedIn, answer }: Asked): boolean => actedIn.length === 0 && valueOf(answer) === null;

/** The scenario's question, or a general heading if the answer is about another action, or else a hint. */
function Heading({ asked, question }: { readonly asked: Asked; readonly question: string }): ReactNode {
  const text = useText();
  if (hasNoChange(asked) && question === '') return <Hint session={asked.session} />;
  const answer = valueOf(asked.answer);
  const { branches, branch, info } = asked.session.store.getState();
  const { suggestion } = info.scenario;
  // The same action at another moment may not be what the question is about.
  const missesQuestion = answer && (!answer.isSuggested || (suggestion?.answer !== undefined && !answer.written));
  // The question may state the values that a slider is leaving.
  const isMoved = isBySlider(findBranch(branches, branch)?.edit) && !answer?.written;
  const isGeneral = asked.actedIn.length > 0 || question === '' || missesQuestion || isMoved;
  return <h2>{keepUnits(isGeneral ? text('answer.question') : question)}</h2>;
}

type AskedProps = { readonly runs: readonly RunOnPage[]; readonly asked: Asked };
type StoryProps = AskedProps & { readonly followed: Followed | null | undefined };

/** The change that is answered, in the list of the user's earlier and later actions. */
function Actions({ runs, asked, followed, acted }: StoryProps & { readonly acted: Session | undefined }): ReactNode {
  const { session, isOfPair } = asked;
  const answer = valueOf(asked.answer);
  const change = acted ? { session: acted, answer: null, isOfPair: false } : { session, answer, isOfPair };
  // Runs that end in the same action are compared for their settings, under all their actions.
  const comparesSettings = use(CompareContext).pair?.lastDone().length !== 1 && change.isOfPair;
  const hidesEarlier = comparesSettings || answer?.isSuggested === true;
  return (
    <ActionList session={change.session} hidesEarlier={hidesEarlier} sentAt={followed?.sentBy?.at}>
      <Change runs={runs} {...change} />
    </ActionList>
  );
}

/** The steps and outcome of the followed request or message. */
function drawFollowed({
  session,
  followed,
  runs,
}: Pick<StoryProps & Props, 'session' | 'runs'> & {
  readonly followed: Exclude<StoryProps['followed'], null>;
}): ReactNode {
  const beside = runs.find((run) => run.session !== session);
  return (
    <KeyStepList
      session={session}
      actedAt={followed?.unit.since ?? 0}
      answers={[]}
      followed={followed}
      footer={followed && <FollowFooter session={session} followed={followed} />}
    >
      {followed ? (
        <Outcome session={session} followed={followed} />
      ) : (
        <Paragraph session={session} answer={undefined} />
      )}
      {followed?.sentBy && beside ? (
        <OutcomeBeside session={session} followed={followed} beside={beside.session} />
      ) : null}
    </KeyStepList>
  );
}

/** The story of the followed request or message, or else the steps and answer of the last action. */
function Story({ session: focused, followed, runs, asked, compareSettings }: StoryProps & Props): ReactNode {
  // A call, so that the list keeps its place in the tree, and with it the focus.
  if (followed !== null) return drawFollowed({ session: focused, followed, runs });
  const { session, answer, isOfPair } = asked;
  const value = valueOf(answer);
  const { suggestion } = runs[0]!.session.store.getState().info.scenario;
  // A run that the settings dialog has opened has no Undo, which would lead back to the scenario's button.
  const offersSuggestion = suggestion && !value?.isSuggested && value?.without === null && !isOfPair;
  const footer = value && (
    <>
      <AnswerFigures runs={isOfPair ? runs : []} answer={value} />
      {value.written || isOfPair ? null : <PartsAlone session={session} answer={value} />}
      <AnswerButtons session={session} answer={value} compareSettings={compareSettings} />
      {offersSuggestion ? <SuggestionButton runs={runs} suggestion={suggestion} /> : null}
    </>
  );
  return (
    <KeyStepList
      session={session}
      actedAt={value === null ? null : (value?.from ?? 0)}
      answers={runs.map((run) => (run.session === session ? value : undefined))}
      followed={null}
      footer={footer}
    >
      <AnsweredRun asked={asked} />
      <Paragraph session={session} answer={answer} />
      {answer === undefined ? <Comparing session={session} /> : null}
    </KeyStepList>
  );
}

/** The general sentences about two runs speak of B, and of A as the run without the change. */
function AnsweredRun({ asked: { session, answer, isOfPair } }: { readonly asked: Asked }): ReactNode {
  return isOfPair && valueOf(answer)?.written === null ? <RunLabel session={session} /> : null;
}

type InEachProps = { readonly runs: readonly RunOnPage[]; readonly actedIn: readonly Session[] };

/** The key steps of an action in side-by-side runs, with a separate answer for each run in `actedIn`. */
function AnswerInEach({ runs, actedIn }: InEachProps): ReactNode {
  const actedAt = useStore(actedIn[0]!.store, ({ branches, branch }) => findBranch(branches, branch)?.forkTime ?? 0);
  const answers = [useActionAnswer(runs[0]!.session, actedIn), useActionAnswer(runs.at(-1)!.session, actedIn)];
  const inEach = runs.map((run, at) => ({ ...run, answer: answers[at], value: valueOf(answers[at]) }));
  const actedRuns = inEach.filter(({ session }) => actedIn.includes(session));
  const last = actedRuns.at(-1);
  // Both sentences come before the tables, so that the whole answer fits a screen.
  const footer = (
    <>
      {actedRuns.map(({ session, letter, value }) => (
        <div key={letter} className="answerinrun">
          <RunLabel session={session} />
          {value ? <AnswerFigures runs={[]} answer={value} /> : null}
        </div>
      ))}
      {last?.value ? <AnswerButtons session={last.session} answer={last.value} compareSettings={undefined} /> : null}
    </>
  );
  return (
    <KeyStepList
      session={actedIn[0]!}
      isAlone={actedIn.length === 1}
      actedAt={actedAt}
      answers={inEach.map(({ value }) => value)}
      followed={null}
      footer={footer}
    >
      {actedRuns.map(({ session, letter, answer }) => (
        <div key={letter} className="answerinrun" aria-busy={answer === undefined}>
          <RunLabel session={session} />
          <Paragraph session={session} answer={answer} />
        </div>
      ))}
      {actedRuns.some(({ answer }) => answer === undefined) ? <Comparing session={actedIn[0]!} /> : null}
    </KeyStepList>
  );
}

function Paragraph({ session, answer }: Pick<Asked, 'session' | 'answer'>): ReactNode {
  const names = useMemo(() => longNames(session), [session]);
  return (
    <NamesContext value={names}>
      <p className={valueOf(answer) ? 'answer' : 'hint'} aria-live="polite">
        <Sentence answer={answer} />
      </p>
    </NamesContext>
  );
}

function Sentence({ answer }: Pick<Asked, 'answer'>): ReactNode {
  const text = useText();
  if (!answer) return text('answer.working');
  if (!answer.ok) return text(runtimeKey(answer.problem.key), answer.problem.args);
  if (!answer.value) return null;
  const { from, shownAt, stoppedAt } = answer.value;
  // Without its label, the end of the run would be taken for the moment on the stage.
  const isAboutLater = shownAt.time !== from;
  return (
    <>
      {isAboutLater ? (
        <span className="hint">{text(stoppedAt === null ? 'answer.final' : 'answer.partial')}</span>
      ) : null}
      <AnswerText answer={answer.value} />
    </>
  );
}
