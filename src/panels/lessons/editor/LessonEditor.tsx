import { use, useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Address } from '../../../../workers/core/model/intervention.ts';
import { STEPS_MAX, type Lesson, type LessonStep } from '../../../../workers/core/model/presentation/lesson.ts';
import type { PlannedStep } from '../../../../workers/service/contract.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { Icon } from '../../../base/ui/icons.tsx';
import { OpenMenuContext } from '../../../base/ui/open-menu.ts';
import { randomId } from '../../../base/util/random-id.ts';
import { noProgress, type LessonState } from '../../../run/state/lesson.ts';
import type { Session } from '../../../run/state/types.ts';
import { withAuthorsRun } from '../../../run/state/view-state.ts';
import { indexFor, newStep, stepKinds, swapped, type StepKind } from './draft.ts';
import { LineField, playheadAddress } from './fields.tsx';
import { StepItem } from './StepItem.tsx';
import { useVocabulary } from './vocabulary.ts';
import '../lessons.css';
import './editor.css';

const icons = { note: 'pen', question: 'about', task: 'flag' } as const;

/** Without a key moment ahead, a new question plays on for this fraction of the horizon. */
const REVEAL_SHARE = 0.05;

/** Edits a lesson's steps, beside the stage. The author's interventions become part of the lesson's run. */
export function LessonEditor({ session }: { readonly session: Session }): ReactNode {
  const state = useStore(session.store, ({ lesson }) => lesson);
  return state && typeof state.content === 'object' ? (
    <Editor session={session} state={state} lesson={state.content} />
  ) : null;
}

/** The steps' positions in the current branch. Editing a text does not recompute them. */
function usePlan({ simulator, store }: Session, lesson: Lesson): readonly PlannedStep[] {
  const branch = useStore(store, (state) => state.branch);
  const shape = JSON.stringify([branch, lesson.steps], (key, value: unknown) =>
    key === 'says' || key === 'explains' ? undefined : value,
  );
  const [planned, setPlanned] = useState({ shape: '', plan: [] as readonly PlannedStep[] });
  const plan = useEffectEvent(() =>
    simulator.planLesson(store.getState().info.run, branch, withAuthorsRun(lesson, store.getState())),
  );
  useEffect(() => {
    let left = false;
    plan()
      .then(
        (result) =>
          left || (result.ok ? setPlanned({ shape, plan: result.value }) : store.setState({ problem: result.problem })),
      )
      // A crash of the worker is reported elsewhere.
      .catch(() => {});
    return () => {
      left = true;
    };
  }, [shape, store]);
  return planned.shape === shape ? planned.plan : [];
}

/** The default point for showing an answer: just after the run's next key moment. */
function revealAfter({ store, player }: Session, { time }: Address): Address {
  const { index, info } = store.getState();
  const next = index?.moments.find(({ event }) => event > player.playhead.event)?.time;
  return {
    time: next === undefined ? time + Math.ceil(info.scenario.horizon * REVEAL_SHARE) : next + 1,
    done: 0,
    order: 0,
  };
}

type Props = { readonly session: Session; readonly state: LessonState; readonly lesson: Lesson };

function Editor({ session, state, lesson }: Props): ReactNode {
  const text = useText();
  const { store, player } = session;
  const { steps } = lesson;
  const current = state.progress.step;
  const plan = usePlan(session, lesson);
  const vocabulary = useVocabulary(session);
  const [removed, setRemoved] = useState<{ readonly step: LessonStep; readonly index: number } | null>(null);
  // A step keeps its key while it moves, so that the focus stays on the button that moves it.
  const [keys, setKeys] = useState<readonly string[]>(() => steps.map(() => randomId()));
  const pane = useRef<HTMLElement>(null);
  const focusPane = (): void => pane.current?.focus({ preventScroll: true });
  useEffect(focusPane, []);

  const write = (changes: Partial<Lesson>, step = current): void =>
    store.setState({ lesson: { content: { ...lesson, ...changes }, progress: { ...state.progress, step } } });
  const insert = (step: LessonStep, index: number): void => {
    setKeys(keys.toSpliced(index, 0, randomId()));
    setRemoved(null);
    write({ steps: steps.toSpliced(index, 0, step) }, index);
  };
  const add = async (kind: StepKind): Promise<void> => {
    const at = await playheadAddress(session);
    if (at) insert(newStep(kind, at, revealAfter(session, at)), indexFor(steps, at));
  };
  const open = (index: number): void => {
    const planned = plan[index];
    player.pause();
    if (planned) player.seekEvent(planned.event, planned.at.time);
    write({}, index);
  };
  const move = (index: number, to: number): void => {
    if (!steps[to]) return;
    setKeys(swapped(keys, index, to));
    write({ steps: swapped(steps, index, to) }, to);
  };
  const remove = (index: number): void => {
    setRemoved({ step: steps[index]!, index });
    setKeys(keys.toSpliced(index, 1));
    write({ steps: steps.toSpliced(index, 1) }, steps.length);
    focusPane();
  };
  return (
    <section ref={pane} className="lessoneditor" tabIndex={-1} aria-label={text('lesson.editor')}>
      <header className="editrow">
        <LineField label={text('lesson.editor.title')} value={lesson.title} change={(title) => write({ title })} />
        <IconButton
          icon="close"
          name={text('lesson.editor.close')}
          onClick={() => store.setState({ lesson: { ...state, closed: true } })}
        />
      </header>
      <div className="editsteps">
        {steps.length === 0 ? <p className="lessonnote">{text('lesson.editor.begin')}</p> : null}
        <ol>
          {steps.map((step, index) => (
            <StepItem
              key={keys[index]}
              session={session}
              step={step}
              index={index}
              count={steps.length}
              planned={plan[index]}
              vocabulary={vocabulary}
              isOpen={index === current}
              open={() => open(index)}
              change={(now) => write({ steps: steps.with(index, now) })}
              move={(by) => move(index, index + by)}
              remove={() => remove(index)}
            />
          ))}
        </ol>
        {removed ? (
          <button
            type="button"
            className="btn ghost"
            onClick={() => insert(removed.step, Math.min(removed.index, steps.length))}
          >
            <Icon name="undo" />
            {text('lesson.editor.restore')}
          </button>
        ) : null}
      </div>
      <footer>
        <fieldset className="editrow" aria-label={text('lesson.editor.add')}>
          <span className="editadd" aria-hidden="true">
            {text('lesson.editor.add')}
          </span>
          {stepKinds.map((kind) => (
            <button
              key={kind}
              type="button"
              className="btn grow"
              disabled={steps.length >= STEPS_MAX}
              onClick={() => void add(kind)}
            >
              <Icon name={icons[kind]} size={14} />
              {text(`lesson.editor.${kind}`)}
            </button>
          ))}
        </fieldset>
        {steps.length > 0 ? <Finish session={session} lesson={lesson} /> : null}
      </footer>
    </section>
  );
}

function Finish({ session: { store }, lesson }: Pick<Props, 'session' | 'lesson'>): ReactNode {
  const text = useText();
  const openMenu = use(OpenMenuContext);
  const preview = (): void =>
    store.setState((state) => ({
      lesson: { content: withAuthorsRun(lesson, state), progress: { ...noProgress, mode: 'preview' } },
      selection: null,
      // A learner's page opens without the drawer.
      drawer: 'closed',
    }));
  return (
    <div className="editrow">
      <button type="button" className="btn grow" onClick={preview}>
        <Icon name="play" size={14} />
        {text('lesson.editor.preview')}
      </button>
      <button type="button" className="btn primary grow" onClick={() => openMenu('share')}>
        <Icon name="share" size={14} />
        {text('lesson.editor.share')}
      </button>
    </div>
  );
}
