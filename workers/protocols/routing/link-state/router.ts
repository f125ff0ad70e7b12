/** The handlers of an OSPF router within one area. */
import { emptyTable } from '../../../core/util/table.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { areaBetween } from './areas.ts';
import { holddownExpired, learnExpired } from './routes/backoff.ts';
import { databaseExpired, receiveDatabase, receiveDatabaseAck } from './adjacency/brief-exchange.ts';
import { CHECK_AGE, LS_REFRESH_TIME, MAX_LINK_METRIC } from './constants.ts';
import { ageExpired, corruptedSince } from './database.ts';
import { restartExchange, descriptionExpired, receiveDescription } from './adjacency/exchange.ts';
import { ackExpired, gatherExpired, receiveAck, resendExpired } from './flood.ts';
import { deadExpired, helloExpired, receiveHello } from './adjacency/hello.ts';
import { interfacesChanged } from './adjacency/interfaces.ts';
import { roundedSeconds } from './lsa.ts';
import { answerRequest, requestExpired } from './adjacency/loading.ts';
import {
  takesPartInFlooding,
  neighbourOn,
  segmentOf,
  senderOver,
  unheardNeighbour,
  type Process,
} from './neighbours.ts';
import { originateLsas, restartSequence, scheduleOrigination } from './origination/router-lsa.ts';
import {
  copyToAll,
  isShared,
  interfaceUp,
  receiveCandidacy,
  segmentInterfaces,
  waitExpired,
} from './adjacency/segments.ts';
import { runSpf } from './routes/spf.ts';
import type { Message, Request, Segment, State, Timer } from './state.ts';
import { receiveUpdate } from './update.ts';

export function startRouter(self: Process, area: number | undefined): State {
  const segments = segmentInterfaces(self);
  const begun: State = {
    id: self.id,
    ...(area !== undefined && { area }),
    neighbours: self.links.filter((face) => !isShared(self, face)).map(unheardNeighbour),
    ...(segments.length > 0 && { segments }),
    database: { size: 0, chunks: [] },
    fetched: { at: 0, origins: [] },
    flushed: [],
    sequence: null,
    originatedAt: null,
    withdrawn: false,
    stale: false,
    agesAt: null,
    spf: { backoff: 'quiet', due: null, runs: 0, lsas: [] },
    routes: emptyTable(),
    previous: [],
    recent: [],
    last: null,
  };
  if (self.config.segments.includes(self.id)) return { ...begun, neighbours: [], passive: true };
  self.installRoutes(begun.routes);
  let state = begun;
  for (const segment of segments) {
    if (self.links.some((face) => face.link === segment.link && face.up)) state = interfaceUp(self, state, segment);
  }
  return helloExpired(self, state);
}

/** Whether a packet on a shared segment comes from another OSPF area, and so must be dropped (RFC 2328, 8.2). */
function isFromOtherArea(self: Process, { area }: State, sender: NodeId, segment: Segment | undefined): boolean {
  return segment !== undefined && area !== undefined && areaBetween(self.config, sender, segment.network) !== area;
}

export function receiveAtRouter(
  self: Process,
  state: State,
  from: NodeId,
  message: Message,
  link: LinkId | null,
): State {
  if (state.passive) {
    if (message.group) copyToAll(self, from, link, message, message.group);
    return state;
  }
  const segment = segmentOf(state, link ?? undefined);
  const sender = message.by ?? from;
  if (isFromOtherArea(self, state, sender, segment)) return state;
  if (segment && message.group === 'AllDRouters' && segment.part !== 'DR' && segment.part !== 'Backup') {
    self.note('link-state.not-for-us', { node: self.id, from: sender });
    return state;
  }
  if (segment && message.kind === 'Hello') return receiveCandidacy(self, state, segment, sender, message);
  const neighbour = segment ? senderOver(state, link, sender) : neighbourOn(state, link);
  if (!neighbour) return state;
  switch (message.kind) {
    case 'Hello':
      return receiveHello(self, state, neighbour, message.neighbours.includes(self.id));
    case 'Database':
      return receiveDatabase(self, state, neighbour, message.headers, message.heard);
    case 'DatabaseAck':
      return receiveDatabaseAck(self, state, neighbour);
    case 'DatabaseDescription':
      return receiveDescription(self, state, neighbour, message);
    case 'LinkStateRequest':
      return !takesPartInFlooding(neighbour) || answerRequest(self, state, neighbour, message.origins)
        ? state
        : restartExchange(self, state, neighbour);
    // An LS Update before the exchange has begun is dropped, and the sender repeats it (RFC 2328, section 13).
    case 'LinkStateUpdate':
      return takesPartInFlooding(neighbour) ? receiveUpdate(self, state, neighbour, message.lsas) : state;
    case 'LinkStateAck':
      return takesPartInFlooding(neighbour)
        ? restartSequence(self, receiveAck(self, state, neighbour, message.headers))
        : state;
  }
}

/** A router whose database is corrupt restarts the protocol (RFC 2328, section 14). */
function beginAfresh(self: Process, state: State): State {
  self.note('link-state.corrupted', { node: self.id, interval: CHECK_AGE });
  return { ...startRouter(self, state.area), ...(state.isBorder && { isBorder: true }) };
}

export function expireAtRouter(self: Process, state: State, timer: Timer): State {
  switch (timer) {
    case 'hello':
      return corruptedSince(self, state, self.monotonic - self.config.helloInterval)
        ? beginAfresh(self, state)
        : helloExpired(self, state);
    case 'originate':
      return originateLsas(self, state);
    case 'refresh':
      self.note('link-state.refresh', { node: self.id, interval: roundedSeconds(LS_REFRESH_TIME) });
      return scheduleOrigination(self, { ...state, stale: true }, 0);
    case 'age':
      return ageExpired(self, state);
    case 'spf':
      return runSpf(self, state);
    case 'spf-learn':
      return learnExpired(state);
    case 'spf-holddown':
      return holddownExpired(self, state);
  }
  const cut = timer.indexOf(':');
  if (timer.startsWith('wait:')) return waitExpired(self, state, timer.slice(cut + 1));
  const neighbour = neighbourOn(state, timer.slice(cut + 1));
  if (!neighbour) return state;
  switch (timer.slice(0, cut)) {
    case 'dead':
      return deadExpired(self, state, neighbour);
    case 'database':
      return neighbour.exchange ? descriptionExpired(self, state, neighbour) : databaseExpired(self, state, neighbour);
    case 'request':
      return requestExpired(self, state, neighbour);
    case 'gather':
      return gatherExpired(self, state, neighbour);
    case 'resend':
      return resendExpired(self, state, neighbour);
    default:
      return ackExpired(self, state, neighbour);
  }
}

export function requestAtRouter(self: Process, state: State, { kind }: Request): State {
  const withdrawn = kind === 'withdraw';
  if (withdrawn === state.withdrawn || state.passive) return state;
  self.note('link-state.withdrawn', { node: self.id, cost: MAX_LINK_METRIC, ...(!withdrawn && { form: 'back' }) });
  return scheduleOrigination(self, { ...state, withdrawn }, 0);
}

/** Handles an interface that was added, removed or changed. */
export function linkChanged(self: Process, state: State): State {
  return state.passive ? state : interfacesChanged(self, state);
}
