import type { AddressedIntervention } from '../../../workers/core/model/intervention.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { CutLinks } from '../../run/frames/cut-links.ts';
import type { LinkAt, NodeAt } from '../../run/state/types.ts';
import { carriesIn, islandsOn, votersKnownTo, votersOf } from './islands.ts';

/**
 * Finds since when a node has been unable to reach a majority, by replaying the interventions so far.
 * @returns the time of the intervention that caused this; null if none did
 */
export function withoutMajoritySince(
  node: NodeId,
  nodes: readonly NodeAt[],
  links: readonly LinkAt[],
  done: readonly AddressedIntervention[],
  now: Nanoseconds,
): Nanoseconds | null {
  const at = new Map(nodes.map((each) => [each.spec.id, each]));
  const leader = at.get(node);
  const voters = (leader && votersKnownTo(leader)) ?? votersOf(nodes);
  const cuts = new CutLinks(links.map(({ spec }) => spec));
  const down = new Set<NodeId>();
  const pausedUntil = new Map<NodeId, Nanoseconds>();
  let since: Nanoseconds | null = null;
  for (const {
    at: { time },
    do: action,
  } of done) {
    if (time > now) break;
    if (action.kind === 'crash' || action.kind === 'stop') down.add(action.node);
    else if (action.kind === 'restart') [down, pausedUntil].forEach((each) => each.delete(action.node));
    else if (action.kind === 'pause') pausedUntil.set(action.node, time + (action.for ?? Infinity));
    else if (action.kind === 'resume') pausedUntil.delete(action.node);
    else if (!cuts.do(action)) continue;
    const islands = islandsOn({
      nodes: nodes.map(({ spec }) => spec.id),
      carries: carriesIn(at),
      up: (id) => !down.has(id),
      isPaused: (id) => time < (pausedUntil.get(id) ?? 0),
      whole: links.filter(({ spec }) => cuts.joins(spec.id)).map(({ spec }) => spec),
      voters,
    });
    if (islands.of.get(node)?.majority ?? false) since = null;
    else since ??= time;
  }
  return since;
}
