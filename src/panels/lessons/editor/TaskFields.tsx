import { useCallback, type ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  CONDITIONS_MAX,
  type Attempt,
  type Permission,
  type Task,
} from '../../../../workers/core/model/presentation/lesson.ts';
import type { PlannedStep, Verdict } from '../../../../workers/service/contract.ts';
import { useText, type Translate } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { useAsync } from '../../../run/state/useAsync.ts';
import type { Session } from '../../../run/state/types.ts';
import { hasCode } from '../../../stage/useIsSheet.ts';
import { actionName, problemText } from '../Words.tsx';
import { Conditions } from './Conditions.tsx';
import { allowing } from './draft.ts';
import { Adder, DurationField, NumberField } from './fields.tsx';
import { SettingPermission } from './SettingPermission.tsx';
import { SolutionFields } from './SolutionFields.tsx';
import type { Vocabulary } from './vocabulary.ts';

const actions = [
  'cut',
  'restore',
  'crash',
  'stop',
  'restart',
  'pause',
  'resume',
  'drop',
  'delay',
  'duplicate',
  'request',
  'configure',
] as const;

type Props = {
  readonly session: Session;
  readonly task: Task;
  readonly planned: PlannedStep | undefined;
  readonly vocabulary: Vocabulary;
  readonly change: (task: Task) => void;
};

export function TaskFields(props: Props): ReactNode {
  const { session, task, planned, vocabulary, change } = props;
  const text = useText();
  const { scenario } = useStore(session.store, (state) => state.info);
  const { deadline, ...open } = task;
  // Drop the texts of `missed`, which were written for the previous conditions.
  const { missed: _missed, ...unexplained } = task;
  return (
    <>
      <fieldset>
        <legend>{text('lesson.editor.goal')}</legend>
        <Conditions facts={task.goal} vocabulary={vocabulary} change={(goal) => change({ ...unexplained, goal })} />
      </fieldset>
      <Permissions {...props} />
      <SolutionFields scenario={scenario} settings={vocabulary.settings} task={task} change={change} />
      <DurationField
        label={text('lesson.editor.deadline')}
        value={deadline}
        change={(time) => change(time === undefined ? open : { ...task, deadline: time })}
      />
      {planned && !planned.problem ? <Trial session={session} task={task} planned={planned} /> : null}
    </>
  );
}

function Permissions({ session, task, vocabulary, change }: Props): ReactNode {
  const text = useText();
  const isCode = useStore(session.store, hasCode);
  const { allow = [] } = task;
  const setAllow = (now: readonly Permission[]): void => change(allowing(task, now));
  const settingsBeside = (others: readonly Permission[]) =>
    vocabulary.settings.filter(
      ({ parameter }) => !others.some((each) => 'name' in each && each.name === parameter.name),
    );
  const [setting] = settingsBeside(allow);
  const offers: readonly Permission[] = [
    ...actions.map((action) => ({ kind: 'action', action }) as const),
    ...(setting ? [{ kind: 'setting', name: setting.parameter.name } as const] : []),
    ...(isCode ? [{ kind: 'code' } as const] : []),
  ];
  const unused = offers.filter(
    (offer) => offer.kind === 'setting' || !allow.some((each) => nameOf(each, text) === nameOf(offer, text)),
  );
  return (
    <fieldset>
      <legend>{text(allow.length > 0 ? 'lesson.editor.allow' : 'lesson.editor.allow.any')}</legend>
      {allow.map((permission, index) => (
        <div key={index} className="editrow condition">
          <PermissionFields
            permission={permission}
            settings={settingsBeside(allow.toSpliced(index, 1))}
            change={(now) => setAllow(allow.with(index, now))}
          />
          <IconButton
            icon="close"
            name={text('lesson.editor.allow.remove')}
            onClick={() => setAllow(allow.toSpliced(index, 1))}
          />
        </div>
      ))}
      {allow.length < CONDITIONS_MAX ? (
        <Adder
          label={text('lesson.editor.allow.add')}
          options={unused.map((offer, index) => [String(index), nameOf(offer, text)])}
          add={(index) => setAllow([...allow, unused[Number(index)]!])}
        />
      ) : null}
    </fieldset>
  );
}

function nameOf(permission: Permission, text: Translate): string {
  return permission.kind === 'action' ? actionName(permission.action) : text(`lesson.editor.allow.${permission.kind}`);
}

type PermissionProps = Pick<Vocabulary, 'settings'> & {
  readonly permission: Permission;
  readonly change: (permission: Permission) => void;
};

function PermissionFields({ permission, settings, change }: PermissionProps): ReactNode {
  const text = useText();
  if (permission.kind === 'code') return <span className="grow">{nameOf(permission, text)}</span>;
  if (permission.kind === 'setting') {
    return <SettingPermission permission={permission} settings={settings} change={change} />;
  }
  const { max, ...unlimited } = permission;
  return (
    <div className="editrow grow">
      <span className="grow">{nameOf(permission, text)}</span>
      <NumberField
        label={text('lesson.editor.to')}
        value={max}
        isWhole
        change={(now) => change(now === undefined ? unlimited : { ...permission, max: now })}
      />
    </div>
  );
}

type Verdicts = { readonly task: Task; readonly unaided: Verdict; readonly solved: Verdict };

function trialText({ task, unaided, solved }: Verdicts, hasSolution: boolean, text: Translate): string {
  if (unaided.done) return text('lesson.editor.trial.trivial');
  if (task.solution) {
    if (solved.done) return text('lesson.editor.trial.settings-solved');
    return `${text('lesson.editor.trial.settings-failed')} ${problemText(solved.why)}`;
  }
  if (solved.done) return text('lesson.editor.trial.solved');
  if (hasSolution) return `${text('lesson.editor.trial.failed')} ${problemText(solved.why)}`;
  const needsPreview = task.allow?.some(({ kind }) => kind !== 'action');
  const advice = text(needsPreview ? 'lesson.editor.trial.preview' : 'lesson.editor.trial.open');
  // Show the figure that misses its limit, which helps the author choose the limit.
  return unaided.why.key === 'lesson.not-reached' ? advice : `${problemText(unaided.why)} ${advice}`;
}

/** Tells the author whether the task needs the learner at all, and whether the author's own run solves it. */
function Trial({
  session,
  task,
  planned,
}: Pick<Props, 'session' | 'task'> & { readonly planned: PlannedStep }): ReactNode {
  const text = useText();
  const judgeBoth = useCallback(async (): Promise<Verdicts> => {
    const { info, branch } = session.store.getState();
    const judge = (attempt: Attempt) => session.simulator.judgeTask(info.run, branch, task, planned, attempt);
    const solution = { interventions: planned.solution ?? [], ...(task.solution && { set: task.solution }) };
    return { task, unaided: await judge({ interventions: [] }), solved: await judge(solution) };
  }, [session, task, planned]);
  const verdicts = useAsync(session, judgeBoth);
  return (
    <output className="edittrial" data-warns={Boolean(verdicts?.unaided.done)}>
      {verdicts ? trialText(verdicts, (planned.solution?.length ?? 0) > 0, text) : null}
    </output>
  );
}
