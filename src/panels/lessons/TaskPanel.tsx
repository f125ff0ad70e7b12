import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { RunPoint, PlannedStep } from '../../../workers/service/contract.ts';
import type { Permission, Task } from '../../../workers/core/model/presentation/lesson.ts';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { useText, type Translate } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { actionsOn } from '../../run/actions/actions.ts';
import { actionText } from '../../run/interventions/sentences.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { slidersOf } from '../../run/settings/sliders.ts';
import type { Session } from '../../run/state/types.ts';
import { changedValues, formValuesOf } from '../settings/form-values.ts';
import { describeParameter } from '../settings/groups.ts';
import { fullLabelOf } from '../settings/labels.ts';
import { ParameterField } from '../settings/ParameterField.tsx';
import { Keys } from '../timeline/Transport.tsx';
import { attemptIn } from './branches.ts';
import { lessonController } from './controller.ts';
import { actionName, verdictText, Words } from './Words.tsx';
import '../settings/settings.css';

/** The duration of the playback to a task's goal (ms). */
const PASSING = 2_400;

type Props = { readonly session: Session; readonly task: Task; readonly planned: PlannedStep };

/** A task: the actions that the learner may take, and whether the goal is reached. */
export function TaskPanel({ session, task, planned, wasDone }: Props & { readonly wasDone: boolean }): ReactNode {
  const text = useText();
  const controller = lessonController(session);
  const { verdict, isJudging } = useStore(controller.store);
  const done = isJudging ? null : verdict?.done;
  const hasSolution = task.solution !== undefined || (planned.solution?.length ?? 0) > 0;
  const row = useRef<HTMLDivElement>(null);
  const isShown = useGoalShown(session, done ?? null);
  const { info, lesson } = session.store.getState();
  // Only the course's tasks are known to be solvable within the ranges of the sliders.
  const sliders = typeof lesson?.content === 'string' ? slidersOf(info.scenario) : [];
  const fields = (planned.settings ?? []).filter(({ name }) => !sliders.some(({ setting }) => setting === name));
  return (
    <>
      {fields.length > 0 ? (
        <Settings
          session={session}
          task={task}
          planned={planned}
          fields={fields}
          onJudged={() => bringIntoView(row.current)}
        />
      ) : null}
      <div ref={row} className="lessonrow lessontask">
        <Status session={session} task={task} planned={planned} wasDone={wasDone} isShown={isShown} />
        {done ? null : <Tools session={session} allow={task.allow} />}
        {verdict ? (
          <button type="button" className="btn" onClick={() => void controller.restart()}>
            {text('lesson.again')}
          </button>
        ) : null}
        {hasSolution && !done ? (
          <button type="button" className="btn" onClick={() => void controller.showSolution()}>
            {text('lesson.show')}
          </button>
        ) : null}
        {/* A message can be acted on only while it is under way. */}
        {!done && actionsIn(task.allow).some((kind) => MESSAGE_ACTIONS.includes(kind)) ? (
          <Keys session={session} />
        ) : null}
      </div>
    </>
  );
}

/** Plays on to the point where the goal is reached. @returns whether the playhead has arrived there */
function useGoalShown({ player }: Session, goal: RunPoint | null): boolean {
  const [shown, setShown] = useState<RunPoint | null>(null);
  useEffect(() => {
    if (!goal) return undefined;
    const look = (): void => {
      if (player.playhead.event >= goal.event) setShown(goal);
    };
    if (player.playhead.event < goal.event) player.passTo(goal.event, goal.at.time, PASSING);
    const stops = [player.onFrame(look), player.inNextFrame(look)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [player, goal]);
  return goal !== null && shown === goal;
}

type StatusProps = Props & { readonly wasDone: boolean; readonly isShown: boolean };

function Status({ session, task, planned, wasDone, isShown }: StatusProps): ReactNode {
  const text = useText();
  const { verdict, isJudging, solution } = useStore(lessonController(session).store);
  const branch = useStore(session.store, (state) => state.branch);
  if (isJudging) return <output>{text('lesson.judging')}</output>;
  if (verdict?.done === null) {
    const { fact } = verdict.why.args;
    const missed = typeof fact === 'number' && task.missed?.[fact];
    return (
      <output>
        {verdictText(verdict.why, session, planned)}{' '}
        {missed ? <Words session={session} text={missed} slots={verdict.why.args} /> : null}
      </output>
    );
  }
  if (verdict && !isShown) return <output>{text('lesson.watch')}</output>;
  if (verdict && branch === solution) return <output>{text('lesson.shown')}</output>;
  if (!verdict && !wasDone) return <output>{toolsText(task.allow, text)}</output>;
  return (
    <>
      <output data-done>{text('lesson.done')}</output>
      {verdict ? null : <p>{text('lesson.done-earlier')}</p>}
    </>
  );
}

/** The actions offered when a task allows all of them: as many as fit into one line. */
const USUAL_ACTIONS: readonly string[] = ['crash', 'restart', 'cut', 'restore', 'drop', 'delay', 'duplicate'];

/** Only the inspector has a form for these actions. */
const INSPECTOR_ACTIONS: readonly string[] = ['request', 'configure', 'set-link'];

const MESSAGE_ACTIONS: readonly string[] = ['drop', 'delay', 'duplicate', 'hold', 'release'];

/** A task that allows everything needs what its own solution uses. */
export function needsInspector(task: Task | undefined, planned: PlannedStep | undefined): boolean {
  if (!task) return false;
  const used = task.allow ? actionsIn(task.allow) : (planned?.solution ?? []).map((each) => each.do.kind);
  return used.some((kind) => INSPECTOR_ACTIONS.includes(kind));
}

function actionsIn(allow: Task['allow']): readonly string[] {
  return allow?.flatMap((each) => (each.kind === 'action' ? [each.action] : [])) ?? USUAL_ACTIONS;
}

/** On a short screen, buttons and verdicts would appear below the visible area. */
const bringIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' });

/** The task's allowed actions on the selected node, link or packet. */
function Tools({ session, allow }: Pick<Props, 'session'> & { readonly allow: Task['allow'] }): ReactNode {
  const text = useText();
  const frame = useFrame(session);
  const selection = useStore(session.store, (state) => state.selection);
  if (!selection) return null;
  const offered = actionsOn(selection, frame);
  const names = sessionNames(session);
  // Of the ways to crash a node or to cut a link, the plain one comes first.
  return actionsIn(allow)
    .flatMap((kind) => offered.find(({ intervention }) => intervention.kind === kind) ?? [])
    .map(({ id, icon, intervention }) => (
      <button
        key={id}
        ref={bringIntoView}
        type="button"
        className="btn primary"
        onClick={() => void session.act(intervention)}
      >
        <Icon name={icon} size={14} />
        {selection.kind === 'packet' ? text(`act.${id}`) : actionText(intervention, names)}
      </button>
    ));
}

function toolsText(allow: Task['allow'], text: Translate): string {
  if (!allow) return text('lesson.how');
  const tools = allow.flatMap((permission) => {
    if (permission.kind !== 'action') return [];
    const { action, max } = permission;
    return max === undefined ? actionName(action) : text('lesson.tool-max', { tool: actionName(action), max });
  });
  const ofActions = tools.length > 0 ? [text('lesson.how'), text('lesson.tools', { tools })] : [];
  return [...ofActions, ...(allow.some(({ kind }) => kind === 'code') ? [text('lesson.how.code')] : [])].join(' ');
}

/** Lowers the parameter's maximum to the task's limit, so that the field states that limit. */
function limited(parameter: Parameter, allow: readonly Permission[] = []): Parameter {
  const permission = allow.find((each) => each.kind === 'setting' && each.name === parameter.name);
  const max = permission?.kind === 'setting' ? permission.max : undefined;
  return max === undefined || parameter.list
    ? parameter
    : { ...parameter, maximum: Math.min(max, parameter.maximum ?? max) };
}

/** `fields`: the task's settings that have no slider. */
type SettingsProps = Props & { readonly fields: readonly Parameter[]; readonly onJudged: () => void };

function Settings({ session, task, planned, fields, onJudged }: SettingsProps): ReactNode {
  const text = useText();
  const id = useId();
  const { info, branch, lesson } = useStore(session.store);
  const parameters = planned.settings ?? [];
  const current = formValuesOf({ parameters }, attemptIn(session, lesson?.home ?? 0, planned)?.set);
  const [typed, setTyped] = useState({ branch, values: current });
  const values = typed.branch === branch ? typed.values : current;
  const apply = (): void => {
    void lessonController(session)
      .applySettings(changedValues({ parameters }, values))
      .then(() => requestAnimationFrame(onJudged));
  };
  return (
    <form
      className="settings lessonsettings"
      onSubmit={(event) => {
        event.preventDefault();
        apply();
      }}
    >
      {fields.map((parameter) => (
        <ParameterField
          key={parameter.name}
          shown={describeParameter(info.scenario, limited(parameter, task.allow))}
          scenario={info.scenario}
          label={fullLabelOf(info.scenario, parameter)}
          id={`${id}-${parameter.name}`}
          value={values[parameter.name] ?? ''}
          own={null}
          change={(value) => setTyped({ branch, values: { ...values, [parameter.name]: value } })}
          read={(file) => file.text()}
        />
      ))}
      <button type="submit" className="btn primary">
        {text('lesson.apply')}
      </button>
    </form>
  );
}
