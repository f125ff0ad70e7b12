// RFC 768: datagrams are sent once; delivery and protection from duplicates are not guaranteed.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { notes, received, run } from '../../../dev/testing/run.ts';
import { socket } from '../scenarios/tcp/socket.ts';

test('instead of TCP: no handshake, nothing again, and nobody waits for what is lost', () => {
  const done = run(applySettings(socket, { set: { transport: 'udp' } }, registry), SECOND);
  const arrived = received(done, 'Datagram');
  // 150,000 bytes are 102 datagrams of 1,472; one of them is lost.
  expect(arrived).toHaveLength(101);
  expect(Math.floor(arrived[0]!.time / MILLISECOND)).toBe(25);
  expect(notes(done, 'udp.gap').map(({ args }) => [args['number'], args['missing']])).toEqual([[26, 25]]);
});
