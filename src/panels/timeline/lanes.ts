/** Lays out the other branches: where each forks from the rail, and its label. */
import type { BranchId, BranchInfo } from '../../../workers/service/contract.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { isSameAction } from '../../../workers/core/model/same-action.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { factsOfBranch } from '../../run/state/branches.ts';
import { measureText } from '../../stage/labels/forms.ts';

export type Lane = {
  readonly branch: BranchId;
  /** The time at which the branch forks from the current one. */
  readonly time: Nanoseconds;
  readonly event: number;
  /** The branch's interventions that the current branch lacks, in tape order. */
  readonly actions: readonly Intervention[];
};

/** The maximum number of branches drawn; the rest are in the menu. */
const LANES_MAX = 3;

/**
 * The newest branches with a user's intervention that the current branch lacks, in the order of their forks. An
 * ancestor of another branch is shown as part of it, and an ancestor of the current branch is reached by Undo.
 * @param beside the interventions of the run beside this one, which is on the page and so needs no lane
 */
export function lanesOf(
  branches: readonly BranchInfo[],
  current: BranchId,
  beside: BranchInfo['interventions'] = [],
): readonly Lane[] {
  const idsOf = (info: BranchInfo): readonly string[] => info.interventions.map(({ id }) => id);
  const here = branches.find((info) => info.branch === current)?.interventions ?? [];
  const isPartOf = (a: BranchInfo, b: BranchInfo): boolean =>
    a.interventions.length < b.interventions.length && idsOf(a).every((id) => idsOf(b).includes(id));
  const runsIn = (branch: BranchId) => factsOfBranch(branches, branch)?.scenario.runs?.what;
  const lanes = branches.flatMap((info): Lane[] => {
    // A branch under another protocol does not belong on this run's timeline.
    if (runsIn(info.branch) !== runsIn(current)) return [];
    if (info.branch === current || branches.some((other) => isPartOf(info, other))) return [];
    const own = info.interventions.filter((a) => !here.some((b) => a.id === b.id || isSameAction(a, b)));
    if (own.every((a) => beside.some((b) => isSameAction(a, b)))) return [];
    const actions = own.map((intervention) => intervention.do);
    return [{ branch: info.branch, time: own[0]!.at.time, event: info.forkEvent, actions }];
  });
  return lanes.slice(-LANES_MAX).sort((a, b) => a.time - b.time);
}

/** A label's padding with the button beside it, and the maximum width of both (px). */
const AROUND = 40;
const WIDEST = 280;
const GAP = 10;

export type PlacedLane = {
  readonly branch: BranchId;
  readonly name: string;
  /** Where room is short, the name without its list of actions. */
  readonly shown: string;
  readonly fork: number;
  readonly left: number;
  readonly room: number;
};

/** Puts each label right of its fork, further right where it would cover another. */
export function placeLanes(
  lanes: readonly { readonly branch: BranchId; readonly name: string; readonly fork: number }[],
  width: number,
): readonly PlacedLane[] {
  let free = 0;
  return lanes.map(({ branch, name, fork }) => {
    const fits = measureText(name, 11) + AROUND <= Math.min(WIDEST, width / lanes.length - GAP);
    const shown = fits ? name : name.split(/[:：]/)[0]!;
    const room = measureText(shown, 11) + AROUND;
    const left = Math.max(free, Math.min(fork + 14, width - room));
    free = left + room + GAP;
    return { branch, name, shown, fork, left, room };
  });
}
