/** BGP messages (RFC 4271, section 4): a node is a network with one address, whose last two bytes are its number. */
import type { Carriage, MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { SECOND } from '../../../core/model/time.ts';
import { pathVectorSettings } from './settings.ts';
import type { Message, Offer } from './state.ts';

const [OPEN, UPDATE, NOTIFICATION, KEEPALIVE] = [1, 2, 3, 4] as const;
/** The error code Cease, and its subcode Administrative Shutdown (RFC 4486). */
const SHUTDOWN = { hex: '0602' };
const VERSION = 4;
/** The flags of well-known and of optional path attributes. */
const [WELL_KNOWN, OPTIONAL] = [{ transitive: true }, { optional: true }] as const;
const AS_SEQUENCE = 2;

/** The hold time in whole seconds, in two bytes; 1 and 2 are not allowed (4.2). */
function holdSeconds({ holdTime }: JsonObject): number {
  const time = typeof holdTime === 'number' ? holdTime : pathVectorSettings.holdTime.default;
  return Math.min(65_535, Math.max(3, Math.ceil(time / SECOND)));
}

function networkOf(address: string): number {
  const [, , high = 0, low = 0] = address.split('.').map(Number);
  return high * 256 + low;
}

/** The UPDATE fields of one route: its prefix and path attributes. */
function wayOf(to: string, { path, cost }: Offer, { addressOf, from }: Carriage): JsonObject {
  return {
    type: UPDATE,
    path_attribute: [
      { flags: WELL_KNOWN, type_code: 1, origin: 0 },
      {
        flags: WELL_KNOWN,
        type_code: 2,
        as_path_segment: [{ type: AS_SEQUENCE, as2: path.map((node) => networkOf(addressOf(node))) }],
      },
      { flags: WELL_KNOWN, type_code: 3, next_hop: addressOf(from) },
      ...(cost === undefined ? [] : [{ flags: OPTIONAL, type_code: 26, aigp_type: 1, accum_igp_metric: cost }]),
    ],
    nlri_prefix: [`${addressOf(to)}/32`],
  };
}

export const pathVectorBytes: MessageBytes<Message> = {
  below: { tcp: 179 },
  format: 'bgp',
  fields(message, carriage) {
    const { addressOf, from, config } = carriage;
    if (message.kind === 'Keepalive') return { type: KEEPALIVE };
    if (message.kind === 'Notification') return { type: NOTIFICATION, data: SHUTDOWN };
    if (message.kind === 'Open') {
      return {
        type: OPEN,
        version: VERSION,
        myas: networkOf(addressOf(from)),
        holdtime: holdSeconds(config),
        identifier: addressOf(from),
      };
    }
    const taken = message.offers.flatMap(([to, offer]) => (offer ? [] : [`${addressOf(to)}/32`]));
    const told = message.offers.flatMap(([to, offer]) => (offer ? [wayOf(to, offer, carriage)] : []));
    return taken.length > 0 ? [{ type: UPDATE, withdrawn_prefix: taken }, ...told] : told;
  },
};
