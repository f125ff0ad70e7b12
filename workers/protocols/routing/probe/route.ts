/** The route that the probes take, as it is observed: among equal-cost paths, only the one in use. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { isObject } from '../../../core/util/json.ts';
import { emptyTable, tableGet, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import { streamsNow } from './loads.ts';

type Hop = { readonly from: NodeId; readonly link: LinkId; readonly to: NodeId };
/** By node, where it sent the last probe: now, and before the last intervention. */
type Seen = { readonly now: Table<Hop>; readonly before: Table<Hop> };

function see(seen: Seen, { input, effects }: TapeEvent): Seen {
  if (input.kind === 'intervention') {
    const action = input.intervention.do;
    // A crashed router forgets its routes.
    return { now: action.kind === 'crash' ? tableRemove(seen.now, action.node) : seen.now, before: seen.now };
  }
  let { now } = seen;
  for (const effect of effects) {
    // A hop forwards the packets of any protocol.
    if (effect.kind !== 'send' || !isObject(effect.message) || effect.message['kind'] !== 'Probe') continue;
    const { link, flight } = effect;
    if (link === null || !flight || tableGet(now, flight.from)?.link === link) continue;
    now = tableSet(now, flight.from, { from: flight.from, link, to: flight.to });
  }
  return now === seen.now ? seen : { now, before: seen.before };
}

/** Ends at the destination, at a node that has forwarded nothing yet, or where a loop closes. */
function followHops(hops: Table<Hop>, from: NodeId, to: NodeId): readonly Hop[] {
  const route: Hop[] = [];
  let hop = tableGet(hops, from);
  while (hop && hop.from !== to && !route.includes(hop)) {
    route.push(hop);
    hop = tableGet(hops, hop.to);
  }
  return route;
}

/** A router that has given up its route forwards no probe that would show it. */
function isStillTaken({ from, link }: Hop, destination: NodeId, worldView: WorldView): boolean {
  const routes = worldView.routes(from);
  const isInTable =
    routes.size === 0 || tableGet(routes, destination)?.next.some((next) => next.link === link) === true;
  return isInTable && worldView.isLinkUsable(link, from);
}

export const probeRoute: ChartFold<Seen> = {
  part: 'overlay',
  on: ['hop', 'probe.sent', 'intervention'],
  initial: { now: emptyTable(), before: emptyTable() },
  step: see,
  read({ now, before }, _time, worldView) {
    const [stream, other] = streamsNow(worldView);
    if (!stream || other) return {};
    const { from, to } = stream;
    const hops = followHops(now, from, to);
    const broken = hops.findIndex((hop) => !isStillTaken(hop, to, worldView));
    const used = broken === -1 ? hops : hops.slice(0, broken);
    const links = used.map(({ link }) => link);
    const earlier = followHops(before, from, to).flatMap(({ link }) => (links.includes(link) ? [] : [link]));
    return { route: { from, to, links, nodes: used.map((hop) => hop.to), earlier } };
  },
};
