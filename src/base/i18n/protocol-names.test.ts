import { expect, test } from 'vitest';
import { registry } from '../../../workers/protocols/registry.ts';
import { protocolName } from './protocol-names.ts';

test('a protocol is written as its view spells it, otherwise with a capital letter', () => {
  expect(['zookeeper', 'tcp', 'raft'].map(protocolName)).toEqual(['ZooKeeper', 'TCP', 'Raft']);
});

test('a spelling has the letters of the name', () => {
  const names = registry.map(({ protocol }) => protocol.name);
  expect(names.map((name) => protocolName(name).toLowerCase())).toEqual(names);
});
