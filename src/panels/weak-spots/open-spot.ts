import { isFollowUp } from '../../../workers/core/model/intervention.ts';
import { isSystem } from '../../../workers/core/model/members.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import { shortTrialOf } from '../../../workers/analysis/weak-spots/report/progress.ts';
import { queryHarmed } from '../../../workers/analysis/weak-spots/report/rows.ts';
import type { Spot } from '../../../workers/service/contract.ts';
import { scenarioOfBranch } from '../../run/state/branch-scenario.ts';
import type { Session } from '../../run/state/types.ts';
import { findBranch } from '../../run/state/branches.ts';
import { designCheckOf, inTurn, returnToDesign } from './design-check.ts';
import { addRollingUpdate } from './design-edits.ts';
import { startFollowing } from '../../run/actions/requests.ts';

/** Makes the run of a weak spot a branch of the run on the page. */
async function branchSpot(session: Session, { id, fault, kind, target, forMs }: Spot): Promise<void> {
  const { start, plan } = designCheckOf(session).getState();
  const trial = plan!.trials.find(({ failure }) => failure.id === id)!;
  const { interventions, updated } =
    (forMs === plan!.terms.baseline.forMs && shortTrialOf(trial, plan!.terms)) || trial;
  const own = start!.scenario.interventions;
  const from = plan!.terms.baseline.fromMs * MILLISECOND;
  const added = interventions.slice(own.filter(({ at }) => at.time === 0).length);
  session.player.pause();
  session.switchBranch(start!.branch);
  designCheckOf(session).setState({ opened: 'pending' });
  if (updated) await addRollingUpdate(session, updated, from);
  const state = session.store.getState();
  const present = updated ? scenarioOfBranch(state, state.branch).interventions : own;
  const later = present.filter((each) => each.at.time > 0 && !isFollowUp(each));
  for (const each of later) await session.edit({ kind: 'remove', id: each.id });
  // The failure comes last, because the answer is about the last edit, and the playhead goes there.
  const inOrder = added.toSorted((a, b) => Number(a.at.time === from) - Number(b.at.time === from));
  const isLostRegion = kind === 'region' && fault === 'crash' && isSystem(start!.scenario);
  const regionTarget = isLostRegion && ({ target: { region: target, withoutClients: true } } as const);
  for (const { at, do: action } of inOrder) await session.edit({ kind: 'add', at, do: action, ...regionTarget });
  designCheckOf(session).setState({ opened: session.store.getState().branch });
}

/** Leaves the list, and plays the run of a weak spot from its failure. */
export async function openSpot(session: Session, spot: Spot): Promise<void> {
  const { store, player } = session;
  await inTurn(session, async () => {
    const { previewedFailure, previewBranches = [], branches, branch } = store.getState();
    store.setState({ showsWeakSpots: false, hover: null, previewedFailure: undefined });
    store.setState({ previewBranches: previewBranches.filter((each) => each !== branch) });
    if (previewedFailure) player.seekEvent(findBranch(branches, branch)!.forkEvent);
    else await branchSpot(session, spot);
    if (!store.getState().startsPaused) player.play();
  });
}

/** Opens the run of a weak spot, and follows a unit that has met its cause. */
export async function followSpot(session: Session, spot: Spot): Promise<void> {
  const { fromMs } = designCheckOf(session).getState().plan!.terms.baseline;
  await openSpot(session, spot);
  await startFollowing(session, queryHarmed(spot, fromMs));
}

/** Shows the run of a weak spot at the end of a failure's usual length. @returns a function that returns to the design */
export function previewSpot(session: Session, spot: Spot, title: string): () => void {
  const [{ store, player }, check] = [session, designCheckOf(session)];
  let isOpen = true;
  const close = async (): Promise<void> => {
    check.setState({ expanded: undefined });
    await returnToDesign(session);
  };
  void inTurn(session, async () => {
    const { start, plan, previews } = check.getState();
    if (!isOpen || !start || !plan) return;
    const [known, { time }] = [previews?.[spot.events], player.playhead];
    const { branches, previewBranches = [] } = store.getState();
    if (known === undefined) await branchSpot(session, spot);
    const made = store.getState().branches.slice(branches.length);
    store.setState({ previewBranches: [...previewBranches, ...made.map(({ branch }) => branch)] });
    const opened = known ?? store.getState().branch;
    check.setState({ opened, previews: { ...previews, [spot.events]: opened } });
    session.switchBranch(opened);
    const { fromMs, forMs } = { ...plan.terms.baseline, ...spot };
    const [from, until] = [fromMs * MILLISECOND, (fromMs + forMs) * MILLISECOND];
    const titleAt = (now: number) => (now >= from && now < until ? title : undefined);
    store.setState({ previewedFailure: { titleAt, left: { branch: start.branch, time }, close } });
    player.seekTime(from + plan.terms.baseline.forMs * MILLISECOND - MILLISECOND);
  });
  // A branch that the user has chosen is no preview, and stays when the row closes.
  const unsubscribe = store.subscribe(({ branch, previewedFailure }, before) => {
    if (previewedFailure?.close !== close || branch === before.branch || branch === check.getState().opened) return;
    store.setState({ previewedFailure: undefined });
    check.setState({ expanded: undefined });
  });
  return () => {
    isOpen = false;
    unsubscribe();
    void returnToDesign(session);
  };
}
