/** OSPFv2 packets (RFC 2328, appendix A) on unnumbered links: a router's id is its address. */
import type { Carriage, MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { hexOf } from '../../../wire/kinds/hex.ts';
import { encode } from '../../../wire/codec.ts';
import { advertisementAlone } from '../../../wire/codecs/internet/ospfv2.ts';
import { areaBetween, areasOf } from './areas.ts';
import { MAX_LINK_METRIC } from './constants.ts';
import { sequenceText } from './lsa.ts';
import { areaStatesOf } from './area-states.ts';
import { findLsaRecord } from './records.ts';
import type { Config, Copy, Description, Group, Header, Lsa, Message, State } from './state.ts';

type Packet = Carriage<State, Config>;

/** The type codes of OSPF packets, followed by those of links in a router-LSA (RFC 2328, A.3 and A.4). */
const [HELLO, DESCRIPTION, REQUEST, UPDATE, ACKNOWLEDGEMENT] = [1, 2, 3, 4, 5] as const;
const POINT_TO_POINT = 1;
const TRANSIT = 2;
/** The LS type code of each kind of LSA. */
const types = { router: 1, network: 2, summary: 3 } as const;
/** The flag of an area border router (RFC 2328, A.4.2, bit B). */
const BORDER = '0x01';
const ONE_HOST = '255.255.255.255';
/** The network mask of a shared segment. */
const SEGMENT_MASK = '255.0.0.0';
const groups: { readonly [group in Group]: string } = { AllSPFRouters: '224.0.0.5', AllDRouters: '224.0.0.6' };
const OPTIONS: JsonObject = { e: 1 };
const MTU = 1500;

const seconds = (time: Nanoseconds): number => Math.max(1, Math.ceil(time / SECOND));

function typeOf({ other }: Pick<Header, 'other'>): number {
  return types[other ? other.type : 'router'];
}

/** An LSA's type, Link State ID and advertising router. A segment's ID is the address of its designated router. */
function nameIn(
  named: Pick<Header, 'origin' | 'other'>,
  { addressOf }: Pick<Packet, 'addressOf'>,
): { readonly type: number; readonly id: string; readonly by: string } {
  const { origin, other } = named;
  const by = addressOf(other ? other.by : origin);
  return { type: typeOf(named), id: other?.type === 'summary' ? addressOf(other.about) : by, by };
}

function headOf(
  header: Pick<Header, 'origin' | 'other' | 'sequence'>,
  age: number,
  packet: Pick<Packet, 'addressOf'>,
): JsonObject {
  const { type, id, by } = nameIn(header, packet);
  return { age, options: OPTIONS, lsa: type, id, advrouter: by, seqnum: sequenceText(header.sequence) };
}

/** Groups LSAs or LSA headers by LS type, which is the order in which they are encoded in a packet. */
function grouped<Item extends Copy | Header>(items: readonly Item[], write: (item: Item) => JsonObject): JsonObject {
  const isOf = (item: Copy | Header, type: number): boolean => typeOf('lsa' in item ? item.lsa : item) === type;
  return Object.fromEntries(
    [1, 2, 3].map((type) => [`LSA-type ${type}`, items.filter((item) => isOf(item, type)).map(write)]),
  );
}

/** Limits a cost to the 16 bits of OSPF's metric field. */
const metricOf = (cost: number): number => Math.min(Math.round(cost), MAX_LINK_METRIC);

/** The wire-format fields of a whole LSA, header and body. */
export function advertisementOf({ lsa, age }: Copy, packet: Pick<Packet, 'addressOf' | 'config'>): JsonObject {
  const { addressOf } = packet;
  if (lsa.other?.type === 'summary') {
    return { ...headOf(lsa, age, packet), netmask: ONE_HOST, tos: [0], metric: [lsa.links[0]!.cost] };
  }
  if (lsa.other) {
    return {
      ...headOf(lsa, age, packet),
      netmask: SEGMENT_MASK,
      attchrtr: lsa.links.map(({ neighbour }) => addressOf(neighbour)),
    };
  }
  const links = lsa.links.map(({ neighbour, cost, designated }, index) => ({
    linkid: addressOf(designated ?? neighbour),
    linkdata: designated === undefined ? `0.0.${(index + 1) >> 8}.${(index + 1) & 0xff}` : addressOf(lsa.origin),
    linktype: designated === undefined ? POINT_TO_POINT : TRANSIT,
    nummetrics: 0,
    metric0: metricOf(cost),
  }));
  return {
    ...headOf(lsa, age, packet),
    flags: areasOf(packet.config, lsa.origin).length > 1 ? BORDER : '0x00',
    Type: links,
  };
}

/** Caches each LSA's checksum and length, because many routers send the same LSA. */
const heads = new WeakMap<Lsa, JsonObject>();

/** The fields of an LSA's header. */
function summaryOf(header: Header, packet: Packet): JsonObject {
  const { origin, sequence, age } = header;
  const known = areaStatesOf(packet.state)
    .map(({ database }) => findLsaRecord(database, origin)?.copy.lsa)
    .find((lsa) => lsa?.sequence === sequence && lsa.checksum === header.checksum);
  const head = headOf(header, age, packet);
  // A header's wire checksum and length are computed from the whole LSA. If the sender no longer stores that instance,
  // the checksum is 0 and the length is the minimum for the LSA's type (RFC 2328, A.4).
  if (!known) return { ...head, chksum: '0x0000', length: header.other ? 28 : 24 };
  let rest = heads.get(known);
  if (!rest) {
    const { bytes } = encode(advertisementAlone, advertisementOf({ lsa: known, age: 0 }, packet), 'client');
    heads.set(known, (rest = { chksum: `0x${hexOf(bytes.subarray(16, 18))}`, length: bytes.length }));
  }
  return { ...head, ...rest };
}

/**
 * The wire-format fields of a Database Description packet. The defaults are for the simplified (`brief`) exchange,
 * which has one packet each way and no sequence number.
 */
function descriptionOf(
  {
    initial = false,
    more = false,
    master,
    sequence = 1,
    headers,
  }: Partial<Description> & Pick<Description, 'master' | 'headers'>,
  packet: Packet,
): JsonObject {
  const flags = { dbd: '0x00', i: initial, m: more, ms: master ? 1 : 0 };
  return {
    'OSPF DB Description': { interface_mtu: MTU, options: OPTIONS, ...flags, dd_sequence: sequence },
    ...grouped(headers, (header) => summaryOf(header, packet)),
  };
}

function requestOf(origin: string, packet: Packet): JsonObject {
  const wanted = areaStatesOf(packet.state)
    .flatMap(({ neighbours }) => neighbours)
    .flatMap(({ exchange }) => exchange?.requests ?? [])
    .find((header) => header.origin === origin);
  const { type, id, by } = nameIn(wanted ?? { origin }, packet);
  return { lsa: type, link_state_id: id, advrouter: by };
}

function bodyOf(message: Message, packet: Packet): readonly [type: number, body: JsonObject] {
  const { addressOf, config } = packet;
  const chosen = (router: NodeId | null = null): string => (router === null ? '0.0.0.0' : addressOf(router));
  switch (message.kind) {
    case 'Hello':
      return [
        HELLO,
        {
          hello: {
            network_mask: message.priority === undefined ? '0.0.0.0' : SEGMENT_MASK,
            hello_interval: seconds(config.helloInterval),
            options: OPTIONS,
            router_priority: message.priority ?? 1,
            router_dead_interval: seconds(config.deadInterval),
            designated_router: chosen(message.designated),
            backup_designated_router: chosen(message.backup),
            active_neighbor: message.neighbours.map(addressOf),
          },
        },
      ];
    case 'Database':
      return [DESCRIPTION, descriptionOf({ master: true, headers: message.headers }, packet)];
    case 'DatabaseAck':
      return [DESCRIPTION, descriptionOf({ master: false, headers: [] }, packet)];
    case 'DatabaseDescription':
      return [DESCRIPTION, descriptionOf(message, packet)];
    case 'LinkStateRequest':
      return [REQUEST, { 'Link State Request': message.origins.map((origin) => requestOf(origin, packet)) }];
    case 'LinkStateUpdate':
      return [UPDATE, { 'LS Update Packet': grouped(message.lsas, (copy) => advertisementOf(copy, packet)) }];
    case 'LinkStateAck':
      return [ACKNOWLEDGEMENT, grouped(message.headers, (header) => summaryOf(header, packet))];
  }
}

export const linkStateBytes: MessageBytes<Message, State, Config> = {
  below: { ip: 89 },
  format: 'ospfv2',
  group: groups.AllSPFRouters,
  addressed({ group, by }, to, state) {
    const isAlone = areaStatesOf(state)
      .flatMap(({ neighbours }) => neighbours)
      .some(({ node, shared }) => shared && node === to);
    const usual = isAlone ? null : groups.AllSPFRouters;
    return { group: group ? groups[group] : usual, ...(by !== undefined && { from: by }) };
  },
  fields(message, packet) {
    const [msg, body] = bodyOf(message, packet);
    return {
      header: {
        version: 2,
        msg,
        srcrouter: packet.addressOf(message.by ?? packet.from),
        area_id: `0.0.0.${areaBetween(packet.config, packet.from, packet.to) ?? 0}`,
        type: 0,
        none: { hex: '0000000000000000' },
      },
      ...body,
    };
  },
};
