import { expect, test } from 'vitest';
import { databaseService, fleetService } from './codecs/services/application-services.ts';
import {
  commitService,
  consulService,
  multiPaxosService,
  paxosService,
  storeService,
  viewstampedService,
} from './codecs/services/consensus-services.ts';
import { raftService } from './codecs/services/raft-service.ts';
import { methods } from './codecs/services/services.ts';
import { protoText } from './testing/proto-text.ts';

const services = [
  ['Raft', raftService],
  ['Store', storeService],
  ['Paxos', paxosService],
  ['MultiPaxos', multiPaxosService],
  ['ViewstampedReplication', viewstampedService],
  ['Commit', commitService],
  ['Registry', consulService],
  ['Database', databaseService],
  ['Fleet', fleetService],
] as const;

// The published types are those by which messages are written: after a change,
// `npx vitest run workers/wire/proto.test.ts -u`.
test('docs/messages.proto has the messages of every service', async () => {
  expect(services.map(([name]) => `/netsplit.${name}/Talk`)).toEqual(
    Object.keys(methods).filter((path) => path.startsWith('/netsplit.')),
  );
  await expect(protoText(services)).toMatchFileSnapshot('../../docs/messages.proto');
});
