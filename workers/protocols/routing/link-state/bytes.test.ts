import { expect, test } from 'vitest';
import { hexOf } from '../../../wire/kinds/hex.ts';
import { encode } from '../../../wire/codec.ts';
import { ospfv2 } from '../../../wire/codecs/internet/ospfv2.ts';
import { SECOND } from '../../../core/model/time.ts';
import { Addresses } from '../../../io/packets/addresses.ts';
import { twoAreas } from '../scenarios/two-areas.ts';
import { Recorder } from '../testing/recorder.ts';
import { received, run } from '../../../dev/testing/run.ts';
import { stateOf } from '../testing/network.ts';
import { linkStateBytes } from './bytes.ts';
import { linkState } from './protocol.ts';
import { linkStateDefaults } from './settings.ts';
import type { Config, Message, Timer } from './state.ts';

/** What a router called 1 says to router 2, whose ids were 198.51.100.1 and .2 where FRR 8.4.4 said it. */
function bytesOf(message: Message): string {
  const self = new Recorder<Config, Message, Timer>('1', linkStateDefaults);
  const carriage = {
    packet: 'p',
    from: '1',
    to: '2',
    bytes: 0,
    state: linkState.start(self, linkStateDefaults),
    config: linkStateDefaults,
    addressOf: (node: string) => `198.51.100.${node}`,
  };
  return [linkStateBytes.fields(message, carriage)]
    .flat()
    .map((fields) => hexOf(encode(ospfv2, fields, 'client').bytes))
    .join();
}

test.each<[string, Message, string]>([
  [
    'the offer to lead (I, M, MS)',
    { kind: 'DatabaseDescription', initial: true, more: true, master: true, sequence: 1_201_687_646, headers: [] },
    '02020020c63364010000000037c70000000000000000000005dc020747a04c5e',
  ],
  [
    'the last answer',
    { kind: 'DatabaseDescription', initial: false, more: false, master: false, sequence: 1_114_570_573, headers: [] },
    '02020020c6336401000000008a100000000000000000000005dc0200426eff4d',
  ],
  [
    'a request',
    { kind: 'LinkStateRequest', origins: ['2'] },
    '02030024c6336401000000007f360000000000000000000000000001c6336402c6336402',
  ],
])('%s is byte for byte what FRR sends', (_name, message, recorded) => {
  expect(bytesOf(message)).toBe(recorded);
});

test('with the exchange of RFC 2328, the checksum of an LSA on the tape is the one in its packet', () => {
  const done = run(twoAreas, SECOND);
  const addresses = new Addresses(twoAreas.topology.nodes.map(({ id }) => id));
  const updates = received(done, 'LinkStateUpdate').filter(
    ({ input }) => (input.message as { readonly lsas: readonly unknown[] }).lsas.length === 1,
  );
  expect(updates.length).toBeGreaterThan(10);
  for (const { node, input } of updates) {
    const message = input.message as Extract<Message, { kind: 'LinkStateUpdate' }>;
    const state = stateOf(done, input.from);
    const fields = linkStateBytes.fields(message, {
      packet: 'p',
      from: input.from,
      to: node!,
      bytes: 0,
      state,
      config: done.kernel.worldView.config(input.from, 'link-state') as Config,
      addressOf: (one) => addresses.ipOf(one),
    });
    const bytes = encode(ospfv2, [fields].flat()[0]!, 'client').bytes;
    // Behind 24 bytes of the packet's head and a count of 4; there the checksum stands at 16.
    expect(bytes[44]! * 256 + bytes[45]!).toBe(message.lsas[0]!.lsa.checksum);
  }
});
