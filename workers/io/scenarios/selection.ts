/** Among the nodes of a system, a part, a region or a border is chosen by selecting all of it. */
import { listHit, type Action, type NodeGroup, type Target } from '../../core/model/intervention.ts';
import type { BranchEdit } from '../../core/contract/types.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { designAfter } from '../../core/model/members.ts';
import { partsOf } from '../../core/model/retarget.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { LinkId, NodeId } from '../../core/model/topology.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findPartNode } from './short/part-nodes.ts';
import { aimAt, listMembers } from './target-members.ts';
import { findUnrepaired } from './targets.ts';

/** The groups that a node is in, the widest first. */
function groupsOf(node: NodeId, design: Scenario): NodeGroup[] {
  const region = design.topology.nodes.find(({ id }) => id === node)?.region;
  const part = findPartNode(node, design)?.part;
  const regions: NodeGroup[] = region ? [{ region, withoutClients: true }, { region }] : [];
  return [...regions, ...(part ? [{ part }] : [])];
}

/** The node's widest group whose members are all selected. A group of one does not count: it means only the node. */
function findWholeGroup(node: NodeId, selected: readonly NodeId[], design: Scenario): NodeGroup | undefined {
  return groupsOf(node, design).find((group) => {
    const members = listMembers(group, design);
    return members.length > 1 && members.includes(node) && members.every((id) => selected.includes(id));
  });
}

/** The border that is closed by cutting these links: around an end of theirs, or between callers and called. */
function findBorder(selected: readonly LinkId[], design: Scenario): Target | undefined {
  const links = design.topology.links.filter(({ id }) => selected.includes(id));
  const alone = (node: NodeId): NodeGroup => (Object.hasOwn(partsOf(design), node) ? { part: node } : { node });
  const sideAt = (end: 0 | 1): NodeGroup[] => {
    const nodes = [...new Set(links.map(({ ends }) => ends[end]))];
    return nodes.map((node) => findWholeGroup(node, nodes, design) ?? alone(node));
  };
  const ends = links[0]?.ends.toReversed() ?? [];
  const around = [...ends.map(alone), ...ends.flatMap((end) => groupsOf(end, design))];
  const cutBefore = findUnrepaired('heal', design.interventions);
  return [...around.map((group) => ({ side: [group] })), { side: sideAt(0), otherSide: sideAt(1) }].find((border) => {
    const across = listMembers(border, design);
    return (
      selected.every((id) => across.includes(id)) && across.every((id) => selected.includes(id) || cutBefore.has(id))
    );
  });
}

/** Gives an action a target, if it and like actions done `together` with it cover a whole part, region or border. */
function withSelectedTarget<One extends Action>(one: One, together: readonly Action[], design: Scenario): One {
  const { do: action } = one;
  const isOneWay = (action.kind === 'partition' ? action.cuts : [action]).some((each) => 'from' in each);
  if (one.target || isOneWay) return one;
  const alike = together.filter((each) => isSameJson(aimAt([''], each.do), aimAt([''], action)));
  const selected = alike.flatMap((each) => listHit(each.do));
  const isBorder = action.kind === 'partition' || (action.kind === 'cut' && selected.length > 1);
  const target = isBorder ? findBorder(selected, design) : findWholeGroup(listHit(action)[0] ?? '', selected, design);
  return target ? { ...one, target } : one;
}

export function selectTargets({ scenario, interventions }: Setup, time: number, actions: readonly Action[]): Action[] {
  const design = designAfter(scenario, interventions, time);
  return actions.map((action) => withSelectedTarget(action, actions, design));
}

export function withSelectedTargets(edits: readonly BranchEdit[], scenario: Scenario): BranchEdit[] {
  const added = edits.filter((edit) => edit.kind === 'add');
  return edits.map((edit) => {
    if (edit.kind !== 'add') return edit;
    const together = added.filter(({ at }) => at.time === edit.at.time);
    return withSelectedTarget(edit, together, designAfter(scenario, scenario.interventions, edit.at.time));
  });
}
