import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Result, OpenRequest, Simulator } from '../../../workers/service/contract.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { namingControl } from '../../run/settings/catalogue.ts';
import { capital } from '../../base/i18n/format.ts';
import { hasText, useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { limits } from '../../base/util/file-limits.ts';
import { useRuns } from '../../run/state/runs.ts';
import type { Session } from '../../run/state/types.ts';
import { hasActionsToKeep, setByHand } from './live-changes.ts';
import { groupsOf, meaningful, type ParameterSection, type DescribedParameter } from './groups.ts';
import { isNamed, nameOf } from './names.ts';
import { ResetButton, ParameterField } from './ParameterField.tsx';
import { ParameterGroup } from './ParameterGroup.tsx';
import { RuleSwitches } from './RuleSwitches.tsx';
import {
  changedValues,
  isSame,
  misfitOf,
  defaultFormValues,
  editOf,
  editsBeside,
  refusedBy,
  requestOf,
  formValuesOf,
  type FormError,
} from './form-values.ts';
import { useOriginal } from './useOriginal.ts';
import './settings.css';

/** Up to this many settings are shown without folding. */
const UNFOLDED_MAX = 14;

type Props = {
  readonly session: Session;
  /** Navigates to a run that has been validated. */
  readonly open: (request: OpenRequest) => void;
  readonly close: () => void;
};

/**
 * Edits the seed, the scenario's parameters and its protocols' rules, and restarts the run with them. The form starts
 * with the values at the playhead.
 */
export function SettingsDialog({ session, open, close }: Props): ReactNode {
  const text = useText();
  const { scenario, bugs: rules = [] } = useStore(session.store, (state) => state.info);
  const runs = useRuns(session);
  const letter = runs.find((run) => run.session === session)?.letter ?? null;
  const original = useOriginal(scenario);
  const own = defaultFormValues(scenario, original, letter);
  const [off, setOff] = useState(scenario.bugs);
  const [seed, setSeed] = useState(String(scenario.seed));
  const [live] = useState(() => setByHand(session));
  const [typed, setTyped] = useState(() => formValuesOf(scenario, live));
  const [refused, refuse] = useState<FormError | null>(null);
  const all = leadingFirst(groupsOf(scenario), scenario);
  const anewInPair = namingControl(scenario) ? 'parameters.anew.both' : 'parameters.anew.one';
  const request = { ...requestOf(scenario, seed, typed), bugs: off };
  const canEdit =
    runs.some((run) => hasActionsToKeep(run.session)) || (letter !== null && Object.keys(live).length === 0);
  // An edit repeats the live changes at their times, so it sets only what the form has changed.
  const edited = { ...request, set: changedValues(scenario, typed, live) };
  const edit = canEdit ? editOf(scenario, edited) : null;
  const id = useId();
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => show(form.current, refused && `${id}-${refused.parameter}`), [refused, id]);

  const run = async (): Promise<void> => {
    const names = new Map(
      all.flatMap(({ shown }) =>
        shown.map((each) => [each.parameter.name, isNamed(each) ? capital(nameOf(each, text)) : each.parameter.name]),
      ),
    );
    const problem = misfitOf(scenario, typed, names) ?? (await tryToOpen(request, session.simulator));
    if (problem) return refuse(problem);
    close();
    if (edit === 'unchanged') return session.player.seekEvent(-1);
    return edit ? session.edit(edit, editsBeside(scenario, edited)) : open(request);
  };
  const read = async (file: File): Promise<string | null> => {
    const result = await textOf(file, session.simulator);
    refuse(result.ok ? null : refusedBy(result.problem));
    return result.ok ? result.value : null;
  };
  const differs = ({ parameter }: DescribedParameter): boolean => !isSame(parameter, typed, own);
  const groups = all.map((group) => ({
    ...group,
    shown: group.shown.filter((each) => differs(each) || meaningful(each, scenario, typed)),
  }));
  const differing = groups.flatMap(({ shown }) => shown.filter(differs));
  const fields = (shown: readonly DescribedParameter[]): ReactNode =>
    shown.map((each) => {
      const { name } = each.parameter;
      const change = (value: string): void => setTyped((before) => ({ ...before, [name]: value }));
      return (
        <ParameterField
          key={name}
          shown={each}
          scenario={scenario}
          id={`${id}-${name}`}
          value={typed[name] ?? ''}
          own={differs(each) ? (own[name] ?? '') : null}
          change={change}
          read={read}
        />
      );
    });

  return (
    <Dialog
      title={letter === null ? text('parameters.title') : text('parameters.title.of', { run: letter })}
      close={close}
    >
      <form
        ref={form}
        className="settings"
        onSubmit={(event) => {
          event.preventDefault();
          void run();
        }}
      >
        <SeedField id={`${id}-seed`} seed={seed} own={String(original.seed)} change={setSeed} />
        {groups.map((group, at) =>
          group.shown.length === 0 ? null : (
            <ParameterGroup
              key={group.id}
              group={group}
              differing={group.shown.filter(differs).length}
              folded={at > 0 && original.parameters.length > UNFOLDED_MAX && group.id !== null}
            >
              {fields(group.shown)}
            </ParameterGroup>
          ),
        )}
        <RuleSwitches rules={rules} off={off} change={setOff} />
        <div className="settingsfoot">
          {refused ? (
            <ProblemLine problem={hasText(refused.problem.key) ? refused.problem : { key: 'open.failed', args: {} }} />
          ) : null}
          <p className="muted">{text(edit ? 'parameters.anew.kept' : 'parameters.anew')}</p>
          {letter === null ? null : <p className="muted">{text(anewInPair, { run: letter })}</p>}
          <div className="dialogacts">
            {differing.length > 1 ? (
              <button type="button" className="btn" onClick={() => setTyped(own)}>
                {text('parameters.own.all')}
              </button>
            ) : null}
            <button type="submit" className="btn primary">
              {text('parameters.run')}
            </button>
          </div>
        </div>
      </form>
    </Dialog>
  );
}

function SeedField({
  id,
  seed,
  own,
  change,
}: {
  readonly id: string;
  readonly seed: string;
  readonly own: string;
  readonly change: (seed: string) => void;
}): ReactNode {
  const text = useText();
  return (
    <div className="params">
      <div className={seed === own ? 'param' : 'param differs'}>
        <label htmlFor={id}>{text('parameters.seed')}</label>
        <small>{text('parameters.seed.what')}</small>
        <input id={id} inputMode="numeric" value={seed} onChange={(event) => change(event.target.value)} />
        {seed === own ? null : <ResetButton own={own} back={() => change(own)} />}
      </div>
    </div>
  );
}

/** A scenario lists its main parameter first, so that parameter's group goes on top, unfolded. */
function leadingFirst(
  groups: readonly ParameterSection[],
  { parameters: [first] }: Scenario,
): readonly ParameterSection[] {
  const leads = ({ shown }: ParameterSection): number => Number(shown.some(({ parameter }) => parameter === first));
  return groups.toSorted((a, b) => leads(b) - leads(a));
}

/** Scrolls a field into view, unfolding its group if necessary. */
function show(form: HTMLElement | null, id: string | null): void {
  const field = id === null ? null : form?.ownerDocument.getElementById(id);
  const group = field?.closest('details');
  if (group) group.open = true;
  field?.focus();
}

/** Reads a file as text. A file that is too large is refused unread. */
async function textOf(file: File, simulator: Pick<Simulator, 'readText'>): Promise<Result<string>> {
  if (file.size > limits.bytes) {
    return { ok: false, problem: { key: 'file.too-large', args: { bytes: file.size, maximum: limits.bytes } } };
  }
  return simulator.readText(new Uint8Array(await file.arrayBuffer()));
}

/** Opens the run as a trial, so that an invalid request does not replace the current run. */
async function tryToOpen(
  request: OpenRequest,
  simulator: Pick<Simulator, 'open' | 'close'>,
): Promise<FormError | null> {
  const result = await simulator.open(request);
  if (!result.ok) return refusedBy(result.problem);
  await simulator.close(result.value.run);
  return null;
}
