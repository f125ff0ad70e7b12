import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import {
  CONDITIONS_MAX,
  type Attempt,
  type Permission,
  type Task,
} from '../../../../workers/core/model/presentation/lesson.ts';
import { parseDuration, writeDuration } from '../../../../workers/core/model/time.ts';
import type { PlannedStep, Verdict } from '../../../../workers/service/contract.ts';
import { useText, type Translate } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { TypedField, type ParseResult } from '../../../base/ui/TypedField.tsx';
import type { Session } from '../../../run/state/types.ts';
import { hasCode } from '../../../stage/useIsSheet.ts';
import { actionName, problemText } from '../Words.tsx';
import { Conditions } from './Conditions.tsx';
import { Adder, NumberField, Select } from './fields.tsx';
import type { Vocabulary } from './vocabulary.ts';

const actions = [
  'cut',
  'restore',
  'crash',
  'stop',
  'restart',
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
  const { deadline, ...open } = task;
  const readDeadline = (typed: string): ParseResult<Task> => {
    if (typed.trim() === '') return { value: open };
    const time = parseDuration(typed.trim());
    return time === null ? { problem: text('lesson.editor.duration') } : { value: { ...task, deadline: time } };
  };
  return (
    <>
      <fieldset>
        <legend>{text('lesson.editor.goal')}</legend>
        <Conditions facts={task.goal} vocabulary={vocabulary} change={(goal) => change({ ...task, goal })} />
      </fieldset>
      <Permissions {...props} />
      <span className="editnumber">
        <span aria-hidden="true">{text('lesson.editor.deadline')}</span>
        <TypedField
          name={text('lesson.editor.deadline')}
          shown={deadline === undefined ? '' : writeDuration(deadline)}
          read={readDeadline}
          change={change}
        />
      </span>
      {planned && !planned.problem ? <Trial session={session} task={task} planned={planned} /> : null}
    </>
  );
}

function Permissions({ session, task, vocabulary, change }: Props): ReactNode {
  const text = useText();
  const isCode = useStore(session.store, hasCode);
  const { allow = [], ...unlimited } = task;
  const setAllow = (now: readonly Permission[]): void => change(now.length > 0 ? { ...task, allow: now } : unlimited);
  const setting = vocabulary.settings.find(([name]) => !allow.some((each) => 'name' in each && each.name === name));
  const offers: readonly Permission[] = [
    ...actions.map((action) => ({ kind: 'action', action }) as const),
    ...(setting ? [{ kind: 'setting', name: setting[0] } as const] : []),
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
            vocabulary={vocabulary}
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

type PermissionProps = Pick<Props, 'vocabulary'> & {
  readonly permission: Permission;
  readonly change: (permission: Permission) => void;
};

function PermissionFields({ permission, vocabulary, change }: PermissionProps): ReactNode {
  const text = useText();
  if (permission.kind === 'code') return <span className="grow">{nameOf(permission, text)}</span>;
  const { max, ...unlimited } = permission;
  return (
    <div className="editrow grow">
      {permission.kind === 'setting' ? (
        <Select
          label={nameOf(permission, text)}
          value={permission.name}
          options={vocabulary.settings}
          change={(name) => change({ ...permission, name })}
        />
      ) : (
        <span className="grow">{nameOf(permission, text)}</span>
      )}
      <NumberField
        label={text('lesson.editor.to')}
        value={max}
        isWhole={permission.kind === 'action'}
        change={(now) => change(now === undefined ? unlimited : { ...permission, max: now })}
      />
    </div>
  );
}

type Verdicts = { readonly task: Task; readonly unaided: Verdict; readonly solved: Verdict };

function trialText({ task, unaided, solved }: Verdicts, hasSolution: boolean, text: Translate): string {
  if (unaided.done) return text('lesson.editor.trial.trivial');
  if (solved.done) return text('lesson.editor.trial.solved');
  if (hasSolution) return `${text('lesson.editor.trial.failed')} ${problemText(solved.why)}`;
  const needsPreview = task.allow?.some(({ kind }) => kind !== 'action');
  return text(needsPreview ? 'lesson.editor.trial.preview' : 'lesson.editor.trial.open');
}

/** Tells the author whether the task needs the learner at all, and whether the author's own run solves it. */
function Trial({
  session,
  task,
  planned,
}: Pick<Props, 'session' | 'task'> & { readonly planned: PlannedStep }): ReactNode {
  const text = useText();
  const [verdicts, setVerdicts] = useState<Verdicts>();
  useEffect(() => {
    let left = false;
    const { info, branch } = session.store.getState();
    const judge = (attempt: Attempt) => session.simulator.judgeTask(info.run, branch, task, planned, attempt);
    const solution = { interventions: planned.solution ?? [], ...(task.solution && { set: task.solution }) };
    Promise.all([judge({ interventions: [] }), judge(solution)])
      .then(([unaided, solved]) => left || setVerdicts({ task, unaided, solved }))
      // A worker that died has been told of elsewhere.
      .catch(() => {});
    return () => {
      left = true;
    };
  }, [session, task, planned]);
  return (
    <output className="edittrial" data-warns={Boolean(verdicts?.unaided.done)}>
      {verdicts?.task === task ? trialText(verdicts, (planned.solution?.length ?? 0) > 0, text) : null}
    </output>
  );
}
