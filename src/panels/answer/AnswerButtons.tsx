import { use, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { listDropped, type BranchAnswer } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { actionText } from '../../run/interventions/sentences.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import { branchOf, scenarioOf } from '../../run/session/counterparts.ts';
import { controlsOf } from '../../run/settings/catalogue.ts';
import { parameterOfControl } from '../../run/settings/settings.ts';
import { listLastAction } from '../../run/state/last-action.ts';
import { findBranch } from '../../run/state/branches.ts';
import { longNames } from '../../run/state/session-names.ts';
import type { Session, SessionState } from '../../run/state/types.ts';
import { MeasureButton, needsRouting } from './MeasureButton.tsx';
import { settingLabel } from './suggestion-label.ts';
import { FollowButton } from '../follow/FollowButton.tsx';

type Props = {
  readonly session: Session;
  readonly answer: BranchAnswer;
  /** Shows the run with the earlier settings beside this one. Only for a run opened by the settings dialog. */
  readonly compareSettings: (() => void) | undefined;
};

type Repair = Extract<Intervention, { kind: 'restore' | 'heal' | 'restart' | 'resume' }>;

function repairOf(action: Intervention): Repair | null {
  if (action.kind === 'cut') return { kind: 'restore', link: action.link };
  if (action.kind === 'partition') return { kind: 'heal', links: action.cuts.map(({ link }) => link) };
  if (action.kind === 'pause') return { kind: 'resume', node: action.node };
  return action.kind === 'crash' || action.kind === 'stop' ? { kind: 'restart', node: action.node } : null;
}

const targetOf = ({ kind: _kind, ...target }: Intervention) => target;

/** Whether a repair still applies. A scenario's event may have made it already, or have crashed the paused node. */
function isNeeded(repair: Repair, { index }: SessionState, until: number): boolean {
  const past = (index?.marks ?? []).filter(({ time }) => time <= until).flatMap((mark) => mark.do ?? []);
  const lastOnTarget = past.findLast((action) => isSameJson(targetOf(repairOf(action) ?? action), targetOf(repair)));
  return !lastOnTarget || repairOf(lastOnTarget)?.kind === repair.kind;
}

/** A button that repairs the last fault. Shown once the user has caused a fault, as long as a repair is needed. */
export function RepairButton({ session }: Pick<Props, 'session'>): ReactNode {
  const text = useText();
  const followed = useStore(session.store, (state) => state.followed);
  if (!followed?.isOwn) return null;
  const state = session.store.getState();
  const edit = findBranch(state.branches, state.branch)?.edit;
  // The card is about the last action, also where a later event of the scenario is followed.
  const isOfLastAction = edit?.kind === 'add' && edit.do.kind !== 'request' && edit.at.time <= followed.fault.time;
  const faults = isOfLastAction ? listLastAction(state).map((each) => each.do) : [followed.action];
  const repairs = faults
    .flatMap((each) => repairOf(each) ?? [])
    .filter((each) => isNeeded(each, state, followed.fault.time));
  const [repair] = repairs;
  if (!repair) return null;
  // The repair of an earlier fault names its target, which the card does not.
  const label = isOfLastAction
    ? text(`answer.repair.${repair.kind}`, { count: repairs.length })
    : actionText(repair, longNames(session));
  return (
    <button
      type="button"
      className="btn"
      onClick={() => void session.actTogether(repairs.map((each) => ({ do: each }))).then(() => session.player.play())}
    >
      <Icon name="heal" />
      {label}
    </button>
  );
}

/** Opens the run without the action to the left of this one, or closes it again. */
function BesideButton({ session, answer: { without }, compareSettings }: Props): ReactNode {
  const text = useText();
  const { session: open, pair, compareBranch, separate } = use(CompareContext);
  const compare = async (): Promise<void> => {
    if (without === null) return compareSettings?.();
    const { branches, branch } = session.store.getState();
    const dropped = listDropped(findBranch(branches, branch)!);
    const { time } = session.player.playhead;
    session.switchBranch(without);
    for (const { id } of dropped) await session.edit({ kind: 'remove', id });
    await compareBranch(branch);
    // At the instant of the action, the run without it stands before that action, and would keep the other run there.
    if (open?.pair && session.player.playhead.time === time) session.player.seekTime(time);
    // The change stays, also if the second run did not open.
    if (open && !open.pair && !open.closed) session.switchBranch(branch);
  };
  const keepChanged = (): void => {
    pair?.focus(pair.runs[1]);
    separate();
  };
  const needsBothRuns = pair?.runs[0].store.getState().info.scenario.suggestion?.compares;
  const hasNoOtherRun = !pair && without === null && !compareSettings;
  if (needsBothRuns || hasNoOtherRun) return null;
  return (
    <button type="button" className="btn" onClick={pair ? keepChanged : () => void compare()}>
      <Icon name="beside" />
      {text(pair ? 'answer.single' : 'answer.beside')}
    </button>
  );
}

/** Makes the choice with which an ignored setting takes effect, if that choice can be made during a run. */
function NeededSettingButton({ session, answer }: Pick<Props, 'session' | 'answer'>): ReactNode {
  const { edit } = branchOf(session);
  const needs = answer.sentences[0]?.args['needs'];
  if (typeof needs !== 'string' || edit?.kind !== 'add' || edit.do.kind !== 'configure') return null;
  const scenario = scenarioOf(session);
  const { of: _of, ...ignored } = edit.do;
  const [setting = '', choice = ''] = needs.split(': ');
  const control = controlsOf(scenario, ignored.process).find((each) => each.setting === setting);
  const parameter = control && parameterOfControl(scenario, ignored.process, control);
  if (!parameter?.choices?.includes(choice)) return null;
  // At the playhead, which may stand earlier, the choice would replace the ignored setting.
  const at = { ...edit.at, order: edit.at.order + 1 };
  const choose = (): void => void session.edit({ kind: 'add', at, do: { ...ignored, set: { [setting]: choice } } });
  return (
    <button type="button" className="btn primary suggestion" onClick={choose}>
      <span>{settingLabel(scenario, parameter.name, choice)}</span>
    </button>
  );
}

const EXAMPLES = { failed: 'failed', overdue: 'overdue', late: 'harmed' } as const;

/** Follows a unit with the outcome that has become more frequent. It need not be one that the action has harmed. */
function FollowWorse({ session, answer: { worse, from, until } }: Pick<Props, 'session' | 'answer'>): ReactNode {
  const canFollow = useStore(session.store, ({ requestOffers }) => requestOffers?.canFollow);
  if (!worse || !canFollow) return null;
  const query = { example: EXAMPLES[worse.outcome], from, to: until };
  return <FollowButton session={session} query={query} unit={worse.unit} />;
}

export function AnswerButtons(props: Props): ReactNode {
  const { session, answer } = props;
  const isUnmeasured = useStore(session.store, needsRouting);
  const { pair } = use(CompareContext);
  return (
    <div className="answerbuttons">
      <NeededSettingButton session={session} answer={answer} />
      <BesideButton {...props} />
      {pair ? null : <FollowWorse session={session} answer={answer} />}
      {isUnmeasured && !pair ? <MeasureButton session={session} /> : <RepairButton session={session} />}
    </div>
  );
}
