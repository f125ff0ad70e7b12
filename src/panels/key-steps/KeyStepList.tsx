import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { BranchAnswer, KeyStep, KeySteps } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { shortInstant } from '../../base/i18n/format.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useRuns } from '../../run/state/runs.ts';
import { longNames } from '../../run/state/session-names.ts';
import type { KeyStepControls, Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { keepInView } from './keep-in-view.ts';
import { keyStepText } from './key-step-text.ts';
import { useKeySteps } from './useKeySteps.ts';
import './key-steps.css';

type Props = {
  readonly session: Session;
  /** Whether the action has left the run beside as it was. */
  readonly isAlone?: boolean;
  /** The time of the action that the answer is about; 0 while that answer is computed, and null without one. */
  readonly actedAt: Nanoseconds | null;
  /** About A and B. The steps end where these do. */
  readonly answers: readonly (BranchAnswer | null | undefined)[];
  /** Null unless a unit is followed. */
  readonly followed: KeySteps | null | undefined;
  /** The answer, which ends the list. It is there without steps too. */
  readonly children: ReactNode;
  /** What scrolls with the list, below it. */
  readonly footer?: ReactNode;
};

export function KeyStepList({ session, isAlone, actedAt, answers, followed, children, footer }: Props): ReactNode {
  const text = useText();
  const {
    steps = [],
    followsAction,
    controls,
  } = useKeySteps(actedAt, answers, followed, isAlone ? session : undefined) ?? {};
  const current = useStore(session.store, ({ keyStep = -1 }) => keyStep);
  const stepped = useStore(session.store, ({ hasKeyStepped = false }) => hasKeyStepped);
  const driving = useStore(session.store, (now) => now.showsKeyStep === true || now.isPassing === true);
  const isShown = useStore(session.store, ({ showsKeyStep = false }) => showsKeyStep);
  // Between two steps, the caption of a paused run tells of another event.
  const isMarked = useStore(session.store, ({ playing }) => playing) || driving;
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => keepInView(list.current!, current), [current, driving, stepped, steps.length]);
  // On a phone, the picture of a step may have been scrolled away.
  useLayoutEffect(() => {
    if (driving && !session.store.getState().playing) list.current?.closest('.main')?.scrollTo(0, 0);
  }, [session, current, driving]);
  const hasSteps = steps.length > 0;
  const hasAnswer = actedAt !== null;
  const isAtAnswer = current === steps.length;
  return (
    <section
      className={classes('keysteps', { listed: hasSteps, stepped, driving })}
      aria-label={hasSteps ? text('key-steps.title') : undefined}
    >
      {controls && hasSteps ? (
        <Stepper
          title={text(followsAction ? 'key-steps.following' : 'key-steps.title')}
          controls={controls}
          isFirst={current < 0}
          isLast={current >= steps.length - (hasAnswer ? 0 : 1)}
        />
      ) : null}
      <div ref={list} className="keylist">
        <ol>
          {steps.map((step, at) => (
            <li
              key={at}
              className={classes('keystep', {
                past: at < current + Number(!isMarked),
                nearest: at === Math.max(0, current),
              })}
              aria-current={at === current && isMarked ? 'step' : undefined}
            >
              <button type="button" onClick={() => controls?.goTo(at)}>
                <span className="number">{at + 1}</span>
                <Sentence session={session} step={step} isDated={at === current && isMarked && !driving} />
              </button>
            </li>
          ))}
          {hasAnswer ? (
            <li className="keyanswer" aria-current={isAtAnswer ? 'step' : undefined}>
              {hasSteps ? (
                <button
                  type="button"
                  aria-label={text('key-steps.answer')}
                  onClick={() => controls?.goTo(steps.length)}
                >
                  <span className="number">
                    <Icon name="flag" size={13} />
                  </span>
                </button>
              ) : null}
              <div>{children}</div>
            </li>
          ) : null}
        </ol>
        {footer}
      </div>
      <p className="unseen" aria-live="polite">
        {steps[current] ? <Sentence key={current} session={session} step={steps[current]} /> : null}
        {isAtAnswer && isShown ? text('key-steps.at-answer') : null}
      </p>
    </section>
  );
}

type StepperProps = {
  readonly title: string;
  readonly controls: KeyStepControls;
  readonly isFirst: boolean;
  readonly isLast: boolean;
};

/** The buttons are never `disabled`, which would take the focus from them. */
function Stepper({ title, controls, isFirst, isLast }: StepperProps): ReactNode {
  const text = useText();
  const row = useRef<HTMLDivElement>(null);
  const showDetails = (): void => row.current?.closest('.answercard')?.scrollIntoView();
  return (
    <div ref={row} className="keystepper">
      <b>{title}</b>
      <button type="button" className="btn details" onClick={showDetails}>
        {text('key-steps.details')}
        <Icon name="down" />
      </button>
      <button type="button" className="btn" aria-disabled={isFirst} onClick={() => isFirst || controls.step(-1)}>
        {text('key-steps.back')}
      </button>
      <button type="button" className="btn primary" aria-disabled={isLast} onClick={() => controls.step(1)}>
        {text('key-steps.next')}
        <Icon name="right" />
      </button>
    </div>
  );
}

/** `isDated`: the stage shows a later moment than the step, which would otherwise be taken for the present. */
type SentenceProps = { readonly session: Session; readonly step: KeyStep; readonly isDated?: boolean };

function Sentence({ session, step, isDated }: SentenceProps): ReactNode {
  const { run, sentence, reason, last, inRunB } = step;
  const text = useText();
  const names = longNames(useRuns(session).find(({ letter }) => letter === run)?.session ?? session);
  return (
    <span>
      {run ? (
        <b className="runlabel" data-run={run}>
          <i>{run}</i>
        </b>
      ) : null}{' '}
      {keepUnits(keyStepText(sentence, names))}{' '}
      {isDated ? (
        <span className="hint">
          {text(step.first.time === last.time ? 'key-steps.at' : 'key-steps.by', { time: shortInstant(last.time) })}
        </span>
      ) : null}
      <small>{keepUnits(keyStepText(reason, names))}</small>
      {inRunB ? (
        <small>
          <Sentence session={session} step={inRunB} isDated={inRunB.last.time !== last.time} />
        </small>
      ) : null}
    </span>
  );
}
