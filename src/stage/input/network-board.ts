/** The nodes of a network as items to select, copy and remove. */
import type { Point } from '../../../workers/analysis/diagram/boxes.ts';
import { memberChangesIn } from '../../../workers/core/model/members.ts';
import type { NodeId, NodeSpec } from '../../../workers/core/model/topology.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { removalOf } from '../../run/actions/actions.ts';
import { membershipOf } from '../../../workers/io/members/membership.ts';
import type { NetworkNow } from '../../../workers/io/members/paste.ts';
import { declaredScenarioOf, partOf, topologyOfFrame } from '../../run/state/branch-scenario.ts';
import { findBranch } from '../../run/state/branches.ts';
import type { NodeAt, Session } from '../../run/state/types.ts';
import { findCopyOffset, groupOf, type Board } from '../gestures/board.ts';
import { dividingCuts } from '../scene/divide.ts';
import type { NodeMark } from '../scene/scene.ts';
import type { StageContext } from './context.ts';
import { moveNodes } from './move-nodes.ts';

/** The current stage of each run. An edit of the source replaces a stage, and what was copied outlives that. */
export const stages = new WeakMap<Session, StageContext>();

export function networkBoard(session: Session): Board {
  const nodesOf = (ids: readonly NodeId[]): NodeAt[] => {
    const wanted = new Set(ids);
    return session.player.frame()?.nodes.filter(({ spec }) => wanted.has(spec.id)) ?? [];
  };
  const specsOf = (ids: readonly NodeId[]): NodeSpec[] => nodesOf(ids).map(({ spec }) => spec);
  return {
    session,
    nodesOf,
    all: () => session.player.frame()?.nodes.map(({ spec }) => spec.id) ?? [],
    selected() {
      const { selection } = session.store.getState();
      return selection?.kind === 'node' ? specsOf(selection.group ?? [selection.id]).map(({ id }) => id) : [];
    },
    select(group) {
      const [id] = group;
      const focus = stages.get(session)?.focus.target;
      const { activeElement } = document;
      session.select(id === undefined ? null : { kind: 'node', id, ...(group.length > 1 && { group }) });
      // Keys prefer the focus to the selection, so Delete would remove an original instead of its copy.
      if (focus && !group.includes(focus.id)) (activeElement as SVGElement).blur();
    },
    copy(ids) {
      const originals = specsOf(ids);
      const copied = currentNetwork(session);
      return (at) => void duplicate(stages.get(session)!, originals, copied, at);
    },
    remove: (ids) => void session.act(removalOf(specsOf(ids))),
    placeCuts: (links, side) => dividingCuts(links, side, stages.get(session)!.scene()),
  };
}

/** The nodes that a key means. None while a link or a packet has the focus. */
export function listKeyTargets({ board, focus }: StageContext): readonly NodeId[] {
  const focused = focus.target;
  if (!focused) return board.selected();
  return focused.kind === 'node' ? groupOf(board, focused.id) : [];
}

function currentNetwork({ store, player }: Session): NetworkNow {
  const state = store.getState();
  return {
    scenario: declaredScenarioOf(state),
    network: topologyOfFrame(player.frame()!),
    partOf: (node) => partOf(node, state),
  };
}

async function duplicate(
  stage: StageContext,
  originals: readonly NodeSpec[],
  copied: NetworkNow,
  at?: Point,
): Promise<void> {
  const { session, board, arrangement } = stage;
  const { pasteOf } = await importWithRetry(() => import('../../../workers/io/members/paste.ts'));
  const action = pasteOf(originals, copied, currentNetwork(session));
  if (!action) return session.store.setState({ problem: { key: 'selection.gone', args: {} } });
  const [before, { branch }] = [new Set(board.all()), session.store.getState()];
  await session.act(action);
  if (session.store.getState().branch === branch) return;
  placeCopies(stage, at);
  const stop = session.player.onFrame(selectCopies);
  function selectCopies(): void {
    if (session.player.chunk()?.branch === branch) return;
    stop();
    const copies = board.all().filter((id) => !before.has(id));
    board.select(copies.slice(-originals.length));
    if (!arrangement.showsAll) arrangement.fit();
  }
  selectCopies();
}

/** Slanted, so that the links of a copy do not run through its original (px). */
const COPY_STEP = { x: 10, y: 6 };

/** A small node grows to this size when it shows a value, such as its distance (px). */
const GROWN = { halfWidth: 28, halfHeight: 16 };

/** A node's rectangle, at least as large as the node becomes when it shows a value. */
function outlineOf({ box }: NodeMark) {
  const { x, y } = box;
  const halfWidth = Math.max(box.halfWidth, GROWN.halfWidth);
  const halfHeight = Math.max(box.halfHeight, GROWN.halfHeight);
  return { x: x - halfWidth, y: y - halfHeight, width: 2 * halfWidth, height: 2 * halfHeight };
}

/** Places the last action's copies. Lanes and clusters have places of their own for a member. */
function placeCopies(stage: StageContext, at?: Point): void {
  const { session, scene, camera } = stage;
  const state = session.store.getState();
  const edit = findBranch(state.branches, state.branch)?.edit;
  const scenario = declaredScenarioOf(state);
  if (!edit || edit.kind === 'remove' || scene().lanes) return;
  const pairs = memberChangesIn(edit.do).flatMap(({ member, copy }) => {
    const original = scene().node(member);
    return original && copy && !membershipOf(member, scenario).isInCluster ? { original, id: copy.id } : [];
  });
  if (pairs.length === 0) return;
  const originals = pairs.map(({ original }) => outlineOf(original));
  const by = findCopyOffset(originals, scene().nodes.map(outlineOf), COPY_STEP, at);
  const beside = ({ box }: NodeMark) => camera.unproject({ x: box.x + by.x, y: box.y + by.y });
  moveNodes(stage, new Map(pairs.map(({ id, original }) => [id, beside(original)])));
}
