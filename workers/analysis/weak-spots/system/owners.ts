/** The parts to which nodes and links belong, and the failures that a scenario accepts. */
import type { Failure } from '../../../core/contract/weak-spots.ts';
import { objectIn } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { readAccepted } from '../../../io/scenarios/short/accept.ts';
import { findPartNode } from '../../../io/scenarios/short/part-nodes.ts';
import { partsOf } from '../../../core/model/retarget.ts';

export type UnownedFailure = Omit<Failure, 'parts' | 'accepted'>;

/** Undefined outside a system. */
export function findPart(scenario: Scenario, node: NodeId): string | undefined {
  return Object.hasOwn(partsOf(scenario), node) ? node : findPartNode(node, scenario)?.part;
}

function endsOf({ topology }: Scenario, link: string): readonly NodeId[] {
  return topology.links.find(({ id }) => id === link)?.ends ?? [];
}

/** A part is accepted with its links from clients. */
function isAccepted(scenario: Scenario, kind: Failure['kind'], target: string): boolean {
  const accepted = readAccepted(scenario.source?.document['accept']);
  const isListed = (name: string): boolean => accepted.includes(name);
  if (isListed(target) || kind === 'region' || accepted.length === 0) return isListed(target);
  const namesOf = (node: NodeId): string[] => [node, findPart(scenario, node) ?? node];
  if (kind !== 'link') return namesOf(target).some(isListed);
  const [from = [], to = []] = endsOf(scenario, target).map(namesOf);
  const isFromClients = objectIn(partsOf(scenario)[from[1] ?? ''])['is'] === 'clients';
  const pairs = from.flatMap((a) => to.flatMap((b) => [`${a}-${b}`, `${b}-${a}`]));
  return pairs.some(isListed) || (isFromClients && to.some(isListed));
}

/** A failure represents all equivalent ones, so it is accepted only if all of them are. */
export function withOwners(scenario: Scenario, failure: UnownedFailure): Failure {
  const { kind, target, alike } = failure;
  const nodes = kind === 'link' ? endsOf(scenario, target) : kind === 'region' ? [] : [target];
  return {
    ...failure,
    parts: nodes.flatMap((node) => findPart(scenario, node) ?? []),
    accepted: [target, ...alike].every((each) => isAccepted(scenario, kind, each)),
  };
}
