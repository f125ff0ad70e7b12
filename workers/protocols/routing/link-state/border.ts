/**
 * A router in several areas: in each it is a router like others, and tells each what lies in the others (RFC 2328,
 * sections 3.3 and 12.4.3).
 */
import type { Route, Routes } from '../../../core/model/protocol.ts';
import { emptyTable, tableForEach } from '../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { AreaProcess, areaOfTimer, areasOf } from './areas.ts';
import { LS_INFINITY } from './constants.ts';
import { sameLinks } from './lsa.ts';
import type { Process } from './neighbours.ts';
import { originateOthers } from './origination/network-and-summary-lsas.ts';
import { areaStatesOf } from './area-states.ts';
import { expire, linkChanged, receive, request, start } from './router.ts';
import { tableOf } from './routes/summaries.ts';
import type { LinkDescription, Message, Request, State, Timer } from './state.ts';

/** All ways: those within an area before those that another border router tells of. */
function joined(self: Process, parts: readonly State[], like: Routes): Routes {
  if (parts.length === 1) return parts[0]!.routes;
  const routes = new Map<NodeId, Route>();
  for (const isWithin of [true, false]) {
    for (const { area, routes: known } of parts) {
      tableForEach(known, (route, to) => {
        if (areasOf(self.config, to).includes(area!) !== isWithin) return;
        const other = routes.get(to);
        if (!other || (isWithin && route.cost < other.cost)) routes.set(to, route);
      });
    }
  }
  return tableOf(routes, like);
}

/** Does something in one area; its routes, and what the other areas are told, follow. */
function within(self: Process, state: State, index: number, handle: (process: Process, part: State) => State): State {
  const parts = [...areaStatesOf(state)];
  const before = parts[index]!;
  let whole = state.together ?? state.routes;
  const process = new AreaProcess(self, before.area!, (routes) => {
    whole = joined(
      self,
      parts.map((part, at) => (at === index ? { ...part, routes } : part)),
      whole,
    );
    self.installRoutes(whole);
  });
  const after = handle(process, before);
  if (parts.length === 1) return after;
  parts[index] = after;
  const [first, ...beyond] =
    after.routes === before.routes ? parts : parts.map((part) => tellOfOthers(self, part, parts));
  return { ...first!, beyond, together: whole };
}

/** Each area hears of what lies in the others; only the backbone passes on what it was told itself. */
function summariesFor(self: Process, { area }: State, parts: readonly State[]): readonly LinkDescription[] {
  const costs = new Map<NodeId, number>();
  for (const other of parts) {
    if (other.area === area) continue;
    tableForEach(other.routes, ({ cost }, to) => {
      const areas = areasOf(self.config, to);
      if (cost >= LS_INFINITY || areas.includes(area!) || (other.area !== 0 && !areas.includes(other.area!))) return;
      costs.set(to, Math.min(cost, costs.get(to) ?? Infinity));
    });
  }
  return [...costs].map(([neighbour, cost]) => ({ neighbour, link: neighbour, cost }));
}

function tellOfOthers(self: Process, part: State, parts: readonly State[]): State {
  const summaries = summariesFor(self, part, parts);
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
    const part = start(new AreaProcess(self, area, () => undefined), area);
    return areas.length > 1 ? { ...part, isBorder: true } : part;
  });
  if (!parts[0]!.passive) self.installRoutes(emptyTable());
  const [first, ...beyond] = parts;
  return beyond.length === 0 ? first! : { ...first!, beyond, together: emptyTable() };
}

export function receiveIn(self: Process, state: State, from: NodeId, message: Message, link: LinkId | null): State {
  const index = state.passive ? 0 : areaIndexOfLink(state, link);
  return index < 0 ? state : within(self, state, index, (process, part) => receive(process, part, from, message, link));
}

export function expireIn(self: Process, state: State, timer: Timer): State {
  const { timer: name, area } = areaOfTimer(timer);
  const index =
    area === null ? areaIndexOfTimer(state, name) : areaStatesOf(state).findIndex((part) => part.area === area);
  return index < 0 ? state : within(self, state, index, (process, part) => expire(process, part, name));
}

/** A timer that names no area belongs to the area of its link, or to the first area if it names no link either. */
function areaIndexOfTimer(state: State, timer: string): number {
  const colon = timer.indexOf(':');
  return colon < 0 ? 0 : areaIndexOfLink(state, timer.slice(colon + 1));
}

function inEach(self: Process, state: State, handle: (process: Process, part: State) => State): State {
  return areaStatesOf(state).reduce((after, _part, index) => within(self, after, index, handle), state);
}

export function requestIn(self: Process, state: State, asked: Request): State {
  return inEach(self, state, (process, part) => request(process, part, asked));
}

export function linksChangedIn(self: Process, state: State): State {
  return inEach(self, state, linkChanged);
}
