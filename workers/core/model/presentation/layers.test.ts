import { expect, test } from 'vitest';
import type { AnyProtocolAppearance } from './appearance.ts';
import { layersBelowSubject } from './layers.ts';

const appearances: { readonly [protocol: string]: Partial<AnyProtocolAppearance> } = {
  connection: { holds: () => undefined },
  broker: { seenThrough: true },
  probe: { workload: true },
};

function hiddenIn(...protocols: readonly string[]): readonly string[] {
  const processes = protocols.map((protocol) => ({ protocol, nodes: 'all' as const, config: {} }));
  return layersBelowSubject({ processes }, (protocol) => appearances[protocol]);
}

test('what lies below the highest layer is hidden', () => {
  expect(hiddenIn('connection', 'consensus', 'broker')).toEqual(['consensus', 'connection']);
  expect(hiddenIn('routing', 'consensus')).toEqual(['routing']);
});

test('a workload is shown together with the layer below', () => {
  expect(hiddenIn('routing', 'probe')).toEqual([]);
  expect(hiddenIn('connection', 'broker', 'probe')).toEqual(['connection']);
});

test('a connection stays shown where its packets are all that is drawn of the subject', () => {
  expect(hiddenIn('connection', 'web')).toEqual([]);
});
