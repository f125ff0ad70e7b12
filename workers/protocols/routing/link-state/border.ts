/**
 * An area border router runs the protocol in each of its areas, and advertises each area's routes to the others (RFC
 * 2328, sections 3.3 and 12.4.3).
 */
import type { Route, Routes } from '../../../core/model/protocol.ts';
import { emptyTable, tableForEach, tableGet } from '../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { AreaProcess, areaOfTimer, areasOf } from './areas.ts';
import { LS_INFINITY } from './constants.ts';
import { sameLinks } from './lsa.ts';
import type { Process } from './neighbours.ts';
import { originateOthers } from './origination/network-and-summary-lsas.ts';
import { areaStatesOf } from './area-states.ts';
import { expireAtRouter, linkChanged, receiveAtRouter, requestAtRouter, startRouter } from './router.ts';
import { cheaperOf, buildRoutingTable } from './routes/summaries.ts';
import type { LinkDescription, Message, Request, State, Timer } from './state.ts';

/**
 * Merges a border router's per-area routes into one table. The cheapest intra-area route wins; otherwise the inter-area
 * route from the backbone is used (RFC 2328, 16.2).
 */
function joined(parts: readonly State[], like: Routes): Routes {
  const routes = new Map<NodeId, Route>();
  for (const part of parts) {
    tableForEach(part.within ?? emptyTable<Route>(), (route, to) => routes.set(to, cheaperOf(routes.get(to), route)));
  }
  for (const part of parts) tableForEach(part.routes, (route, to) => routes.set(to, routes.get(to) ?? route));
  return buildRoutingTable(routes, like);
}

/** Runs a handler in one area, and then updates the forwarding table and the summaries for the other areas. */
function within(self: Process, state: State, index: number, handle: (process: Process, part: State) => State): State {
  const parts = [...areaStatesOf(state)];
  const before = parts[index]!;
  if (parts.length === 1) return handle(new AreaProcess(self, before.area!, (all) => self.installRoutes(all)), before);
  const after = handle(new AreaProcess(self, before.area!, () => undefined), before);
  parts[index] = after;
  const isChanged = after.routes !== before.routes || after.within !== before.within;
  const together = isChanged ? joined(parts, state.together!) : state.together!;
  if (together !== state.together) self.installRoutes(together);
  const [first, ...beyond] = isChanged ? parts.map((part) => tellOfOthers(self, part, parts, together)) : parts;
  return { ...first!, beyond, together };
}

/**
 * The routes that a border router advertises into the area `part` as summary-LSAs: one for each destination that it
 * cannot reach within that area. If the area is partitioned, that includes members of the area. Routes learnt from the
 * backbone are not advertised back into it (RFC 2328, 12.4.3).
 */
function summariesFor(part: State, parts: readonly State[], table: Routes): readonly LinkDescription[] {
  const reaches = (area: State, to: NodeId): boolean => !!area.within && tableGet(area.within, to) !== undefined;
  const summaries: LinkDescription[] = [];
  tableForEach(table, ({ cost }, to) => {
    const isInterArea = !parts.some((area) => reaches(area, to));
    if (cost >= LS_INFINITY || reaches(part, to) || (isInterArea && part.area === 0)) return;
    summaries.push({ neighbour: to, link: to, cost });
  });
  return summaries;
}

function tellOfOthers(self: Process, part: State, parts: readonly State[], table: Routes): State {
  const summaries = summariesFor(part, parts, table);
  if (sameLinks(part.summaries ?? [], summaries)) return part;
  return originateOthers(new AreaProcess(self, part.area!, () => undefined), { ...part, summaries });
}

/** The index of a link's area in `areaStatesOf`; −1 if the link's ends have no area in common. */
function areaIndexOfLink(state: State, link: LinkId | null): number {
  return areaStatesOf(state).findIndex(
    ({ neighbours, segments }) =>
      neighbours.some((one) => one.link === link) || segments?.some((one) => one.link === link),
  );
}

export function startIn(self: Process): State {
  const areas = areasOf(self.config, self.id);
  const parts = areas.map((area): State => {
    const part = startRouter(new AreaProcess(self, area, () => undefined), area);
    return areas.length > 1 ? { ...part, isBorder: true } : part;
  });
  if (!parts[0]!.passive) self.installRoutes(emptyTable());
  const [first, ...beyond] = parts;
  return beyond.length === 0 ? first! : { ...first!, beyond, together: emptyTable() };
}

export function receiveIn(self: Process, state: State, from: NodeId, message: Message, link: LinkId | null): State {
  if (state.passive) return receiveAtRouter(self, state, from, message, link);
  const index = areaIndexOfLink(state, link);
  return index < 0
    ? state
    : within(self, state, index, (process, part) => receiveAtRouter(process, part, from, message, link));
}

export function expireIn(self: Process, state: State, timer: Timer): State {
  const { timer: name, area } = areaOfTimer(timer);
  const index =
    area === null ? areaIndexOfTimer(state, name) : areaStatesOf(state).findIndex((part) => part.area === area);
  return index < 0 ? state : within(self, state, index, (process, part) => expireAtRouter(process, part, name));
}

/**
 * The area of a timer whose name has no area suffix: the area of the link in its name (`dead:LINK`), or else the
 * router's first area.
 */
function areaIndexOfTimer(state: State, timer: string): number {
  const colon = timer.indexOf(':');
  return colon < 0 ? 0 : areaIndexOfLink(state, timer.slice(colon + 1));
}

function inEach(self: Process, state: State, handle: (process: Process, part: State) => State): State {
  return areaStatesOf(state).reduce((after, _part, index) => within(self, after, index, handle), state);
}

export function requestIn(self: Process, state: State, asked: Request): State {
  return inEach(self, state, (process, part) => requestAtRouter(process, part, asked));
}

export function linksChangedIn(self: Process, state: State): State {
  return inEach(self, state, linkChanged);
}
