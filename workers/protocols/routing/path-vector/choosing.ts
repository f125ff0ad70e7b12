import { joinNames } from '../../../core/util/names.ts';
import type { NextHop, Self } from '../../../core/model/protocol.ts';
import { tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { compareWays, costVia, isAsGood, preferenceOf, type Candidate } from './policy.ts';
import type { Choice, Config, Message, Neighbour, State, Timer } from './state.ts';

export type Process = Self<Config, Message, Timer>;

/**
 * All ways that the neighbours offer and the policy allows, the best first; of equals, that of the lowest neighbour.
 */
function candidatesFor(config: Config, { id, neighbours }: State, to: NodeId): Candidate[] {
  const candidates: Candidate[] = [];
  for (const neighbour of neighbours) {
    const offer = neighbour.up ? tableGet(neighbour.offers, to) : undefined;
    // A way that leads through ourselves would be a loop (9.1.2).
    if (!offer || offer.path.includes(id)) continue;
    const path = [id, ...offer.path];
    const preference = preferenceOf(config, id, neighbour.node, path);
    if (preference !== null) {
      candidates.push({
        choice: { path, cost: costVia(offer, neighbour.cost), link: neighbour.link },
        neighbour: neighbour.node,
        preference,
      });
    }
  }
  return candidates.sort(
    (a, b) => compareWays(a, b) || (a.neighbour < b.neighbour ? -1 : a.neighbour > b.neighbour ? 1 : 0),
  );
}

function sameWay(a: Choice | undefined, b: Choice | undefined): boolean {
  return (
    a === b ||
    (a !== undefined &&
      b !== undefined &&
      a.link === b.link &&
      a.cost === b.cost &&
      joinNames(a.path) === joinNames(b.path))
  );
}

function toTell(neighbour: Neighbour, to: NodeId): Neighbour {
  return neighbour.waiting.includes(to) ? neighbour : { ...neighbour, waiting: [...neighbour.waiting, to] };
}

function sameLinks(before: readonly NextHop[] | undefined, now: readonly NextHop[]): boolean {
  return (before?.length ?? 0) === now.length && now.every(({ link }, at) => before?.[at]?.link === link);
}

type Reason = 'only' | 'preferred' | 'shorter' | 'equal' | 'shorter-path' | 'equal-path';

function reasonFor({ aigp }: Config, best: Candidate, second: Candidate | undefined): Reason {
  if (!second) return 'only';
  if (best.preference > second.preference) return 'preferred';
  const reason = best.choice.cost < second.choice.cost ? 'shorter' : 'equal';
  return aigp ? reason : `${reason}-path`;
}

/** Notes which path was chosen, and why it beats the second best. */
function noteChoice(self: Process, to: NodeId, was: Choice | undefined, [best, second]: readonly Candidate[]): void {
  const args = { node: self.id, to, was: was ? joinNames(was.path) : null };
  if (!best) return self.note('path-vector.lost', args);
  const { path, cost } = best.choice;
  const form = reasonFor(self.config, best, second);
  const other = second ? joinNames(second.choice.path) : null;
  self.note(`path-vector.choose-${form}`, {
    ...args,
    path: joinNames(path),
    from: best.neighbour,
    other,
    cost,
    otherCost: second ? second.choice.cost : null,
  });
}

/** Chooses again for these destinations, and remembers whom to tell. */
export function decide(self: Process, state: State, destinations: readonly NodeId[]): State {
  let after = state;
  let noted = false;
  for (const to of destinations) {
    if (to === self.id) continue;
    const candidates = candidatesFor(self.config, after, to);
    const [best] = candidates;
    const was = tableGet(after.choices, to);
    const equal =
      self.config.equalPaths && best ? candidates.filter((other) => isAsGood(best, other)) : candidates.slice(0, 1);
    const next = equal.map(({ choice, neighbour }): NextHop => ({ link: choice.link!, node: neighbour }));
    const before = tableGet(after.routes, to);
    if (sameWay(was, best?.choice) && sameLinks(before?.next, next)) continue;
    after = {
      ...after,
      choices: best ? tableSet(after.choices, to, best.choice) : tableRemove(after.choices, to),
      routes: best ? tableSet(after.routes, to, { cost: best.choice.cost, next }) : tableRemove(after.routes, to),
    };
    if (sameWay(was, best?.choice)) continue;
    after = { ...after, neighbours: after.neighbours.map((neighbour) => toTell(neighbour, to)) };
    // Only one of several changes is noted: that of the followed destination, or else the first.
    if (to === self.config.destination || (!noted && !destinations.includes(self.config.destination))) {
      noteChoice(self, to, was, candidates);
    }
    noted = true;
  }
  if (after.routes !== state.routes) self.installRoutes(after.routes);
  return after;
}
