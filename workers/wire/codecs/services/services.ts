/** Services whose messages gRPC shows by their names. */
import { databaseService, fleetService } from './application-services.ts';
import {
  commitService,
  consulService,
  multiPaxosService,
  paxosService,
  storeService,
  viewstampedService,
} from './consensus-services.ts';
import { raftService } from './raft-service.ts';
import { messageOf, type Shape } from './grpc-messages.ts';
import type { Message } from '../encodings/protobuf.ts';

export const orderRequest: Message = [
  [1, 'id', 'int32'],
  [2, 'region', 'string'],
];
export const order: Message = [
  [1, 'id', 'int32'],
  [2, 'sku', 'string'],
  [3, 'qty', 'int32'],
  [4, 'blob', 'bytes'],
];

type Method = { readonly client: Message; readonly server: Message };

/** A bidirectional stream with the same message type in both directions. */
function talk(service: Shape): Method {
  const message = messageOf(service);
  return { client: message, server: message };
}

/** The request and response types of each method, by path. */
export const methods: { readonly [path: string]: Method } = {
  '/netsplit.Raft/Talk': talk(raftService),
  '/netsplit.Store/Talk': talk(storeService),
  '/netsplit.Paxos/Talk': talk(paxosService),
  '/netsplit.MultiPaxos/Talk': talk(multiPaxosService),
  '/netsplit.ViewstampedReplication/Talk': talk(viewstampedService),
  '/netsplit.Commit/Talk': talk(commitService),
  '/netsplit.Registry/Talk': talk(consulService),
  '/netsplit.Database/Talk': talk(databaseService),
  '/netsplit.Fleet/Talk': talk(fleetService),
  '/shop.Orders/Get': { client: orderRequest, server: order },
  '/shop.Orders/Watch': { client: orderRequest, server: order },
  '/shop.Orders/Upload': { client: order, server: order },
  '/shop.Orders/Exchange': { client: order, server: order },
};
