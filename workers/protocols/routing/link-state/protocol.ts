/**
 * Link-state routing: each router describes its links in an advertisement (LSA) and floods it. All routers of an area
 * thus hold the same database, from which each computes its shortest paths.
 *
 * Reading order:
 * 1. `state.ts`, `lsa.ts`: state, packets and advertisements.
 * 2. `router.ts`: a router's handlers within one area.
 * 3. `adjacency/`: from the first Hello to synchronised databases.
 * 4. `origination/`: a router's own LSAs.
 * 5. `update.ts`, `flood.ts`, `retransmission.ts`, `database.ts`: flooding, and the database.
 * 6. `routes/`: when and how routes are computed.
 * 7. `areas.ts`, `border.ts`: routers in several areas.
 */
import type { Protocol } from '../../../core/model/protocol.ts';
import { IP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { refusesHello, shutDown } from './adjacency/hello.ts';
import { expireIn, linksChangedIn, receiveIn, requestIn, startIn } from './border.ts';
import { ospfPacketSize } from './lsa.ts';
import { expireAtRouter, linkChanged, receiveAtRouter, requestAtRouter, startRouter } from './router.ts';
import type { Config, Message, Request, State, Timer } from './state.ts';

/**
 * Link-State routing modelled on OSPFv2 (RFC 2328), with areas, point-to-point links and shared segments. It deviates
 * from the RFC in the simplified database exchange (brief-exchange.ts), the checksum used with that exchange
 * (checksum.ts), and the immediate reply to a Hello (hello.ts).
 */
export const linkState: Protocol<Config, State, Message, Timer, Request> = {
  name: 'link-state',
  behaviour: 4,
  header: IP_HEADERS,
  // How long nothing may happen before the simulation counts as quiescent. It must exceed 1.5 hello intervals, the time
  // that a router takes to notice a missing Hello.
  settling: (config) => 2 * config.helloInterval,
  size: ospfPacketSize,

  start: (self) => (self.config.areas.length > 0 ? startIn(self) : startRouter(self, undefined)),
  receive(self, state, from, message, link) {
    if (message.kind === 'Hello' && !state.passive && refusesHello(self, message.by ?? from)) return state;
    return (state.area === undefined ? receiveAtRouter : receiveIn)(self, state, from, message, link);
  },
  expire: (self, state, timer) =>
    state.area === undefined ? expireAtRouter(self, state, timer) : expireIn(self, state, timer),
  request: (self, state, asked) =>
    state.area === undefined ? requestAtRouter(self, state, asked) : requestIn(self, state, asked),
  needsStop: ({ passive }) => !passive,
  stop: shutDown,
  told: (_self, state) => state,
  linkChanged: (self, state) => (state.area === undefined ? linkChanged(self, state) : linksChangedIn(self, state)),
};
