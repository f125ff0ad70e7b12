/** Carries a user's actions over from one run to another whose scenario (design) differs, as in side-by-side runs. */
import type { SharedActions } from '../../core/contract/types.ts';
import type { Setup } from '../../core/kernel/world.ts';
import {
  listHit,
  type Action,
  type AddressedIntervention,
  type Intervention,
  type NetworkChange,
} from '../../core/model/intervention.ts';
import { changesInstances, designAfter, memberChangesIn } from '../../core/model/members.ts';
import { partsOf, retargetPart, type Designs } from '../../core/model/retarget.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { highestNumber, instancesOf, renameInstanceChange } from './instances.ts';
import { partOfInstance } from './short/part-nodes.ts';
import { retargetAction } from './targets.ts';

type Run = Pick<Setup, 'scenario' | 'interventions'>;

const designOf = ({ scenario, interventions }: Run, time?: number) => designAfter(scenario, interventions, time);

/** Gives new instances a number that neither run uses, so that one name means one instance. */
function numberNewInstances(action: Intervention, [from, to]: Designs): Intervention {
  const hasNoLinksYet = action.kind === 'redraw' && action.changes.every(({ kind }) => kind !== 'add-link');
  if (!hasNoLinksYet || !changesInstances(action, from)) return action;
  const changes = action.changes.map((change) => {
    if (change.kind !== 'add-node' || change.like === undefined) return change;
    const part = partOfInstance(change.like, from);
    const used = highestNumber([...instancesOf(part, from), ...instancesOf(part, to)], part);
    return { ...change, node: { ...change.node, id: `${part}-${used + 1}` } };
  });
  return { ...action, changes };
}

/** Splits network changes into those for the second design and those `leftOut`. Each run links its instances itself. */
function shareChanges(one: AddressedIntervention, all: readonly NetworkChange[], designs: Designs) {
  const isOfInstances = changesInstances(one.do, designs[0]);
  const asked = all.filter(({ kind }) => !isOfInstances || kind !== 'add-link');
  const found = asked.map((change) =>
    isOfInstances
      ? renameInstanceChange(memberChangesIn(change)[0]!, designs)
      : retargetAction({ ...one, do: change }, designs) && change,
  );
  const changes = found.filter((change) => change !== null);
  const resolved = changes.length > 0 ? [{ ...one, do: { kind: 'redraw', changes } } as const] : [];
  return { resolved, leftOut: asked.filter((_change, at) => !found[at]) };
}

/** The actions of one instant in the first design, as the second takes them. */
export function shareActions(a: Run, b: Run, time: number, actions: readonly Action[]): SharedActions {
  const at = { time, done: 0, order: 0 };
  const atEnd: Designs = [designOf(a), designOf(b)];
  const own = actions.map((each) => ({ id: '', ...each, at, do: numberNewInstances(each.do, atEnd) }));
  const from = designOf(a, time);
  const to = designOf(b, time);
  const other: AddressedIntervention[] = [];
  const leftOut: Intervention[] = [];
  for (const [index, one] of own.entries()) {
    const designs: Designs = [
      { ...from, interventions: [...from.interventions, ...own.slice(0, index)] },
      { ...to, interventions: [...to.interventions, ...other] },
    ];
    const changed = one.do.kind === 'redraw' ? shareChanges(one, one.do.changes, designs) : null;
    const resolved = changed?.resolved ?? retargetAction(one, designs);
    other.push(...(resolved ?? []));
    leftOut.push(...(changed?.leftOut ?? (resolved ? [] : [one.do])));
  }
  return { own, other, leftOut };
}

/** The nodes that interventions of this kind hit, directly or at a link. The ids of those links are included. */
function listStruck(kind: string, { interventions, topology }: Scenario): Set<NodeId> {
  const hit = new Set(interventions.flatMap((each) => (each.do.kind === kind ? listHit(each.do) : [])));
  return new Set([...hit, ...topology.links.flatMap(({ id, ends }) => (hit.has(id) ? ends : []))]);
}

/** The instances that only the second design has, and that escape a fault which names each instance of the first. */
export function listSpared(a: Run, b: Run): NodeId[] {
  const designs: Designs = [designOf(a), designOf(b)];
  const [from, to] = designs;
  const named = { ...from, interventions: from.interventions.filter(({ target }) => !target) };
  const spared = ['crash', 'stop', 'pause', 'cut', 'partition', 'set-link'].flatMap((kind) => {
    const before = listStruck(kind, named);
    const after = listStruck(kind, to);
    return Object.keys(partsOf(from)).flatMap((part) => {
      const old = instancesOf(part, from);
      if (old.length < 2 || !old.every((id) => before.has(id))) return [];
      return instancesOf(retargetPart(part, designs) ?? part, to)
        .slice(old.length)
        .filter((id) => !after.has(id));
    });
  });
  return [...new Set(spared)];
}
