/** RIP version 2 (RFC 2453, section 4): a router is a subnet of one address. */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { Message } from './state.ts';

const [REQUEST, RESPONSE, VERSION] = [1, 2, 2] as const;
const IP = 2;
/** The entry that requests the whole table (3.9.1). */
const ALL = { family: 0, route_tag: 0, netmask: '0.0.0.0', next_hop: '0.0.0.0', metric: 16 };

export const distanceVectorBytes: MessageBytes<Message> = {
  below: { udp: 520 },
  format: 'ripv2',
  group: '224.0.0.9',
  fields(message, { addressOf }) {
    if (message.kind === 'Request') return { command: REQUEST, version: VERSION, 'Address not specified, Metric': ALL };
    const routes = message.routes.map(([to, metric]) => ({
      family: IP,
      route_tag: 0,
      ip: addressOf(to),
      netmask: '255.255.255.255',
      next_hop: '0.0.0.0',
      metric,
    }));
    return { command: RESPONSE, version: VERSION, 'IP Address': routes };
  },
};
