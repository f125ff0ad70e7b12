// A node that restarts has forgotten its connections, but segments of them may still be under way.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, received, run, violations, type Run } from '../../../dev/testing/run.ts';
import { hello } from '../scenarios/tcp/hello.ts';
import { post } from '../scenarios/web/post.ts';

/**
 * S reads C's request and restarts; what it has answered is lost. Then C's first SYN arrives, in whose place C had long
 * sent another one.
 */
function restarted(bugs: readonly string[] = []): Run {
  return run(applySettings(post, { set: {}, bugs }, registry), 5 * SECOND, [
    at(MILLISECOND, { kind: 'delay', packet: 'C.2', by: 1180 * MILLISECOND }),
    at(1080 * MILLISECOND, { kind: 'drop', packet: 'S.2' }),
    at(1080 * MILLISECOND, { kind: 'drop', packet: 'S.4' }),
    at(1080 * MILLISECOND, { kind: 'crash', node: 'S', disk: 'synced' }),
    at(1090 * MILLISECOND, { kind: 'restart', node: 'S' }),
  ]);
}

test('RFC 9293, 3.5, figure 8: an old SYN opens nothing, because the answer to it acknowledges another number', () => {
  const done = restarted();
  expect(notes(done, 'tcp.half-open').map(({ node }) => node)).toEqual(['S']);
  expect(received(done, 'GET')).toHaveLength(2);
  expect(violations(done)).toEqual([]);
});

test('RFC 9293, 3.4: if sequence numbers begin again where they began before, what was read is read again', () => {
  const done = restarted(['sequence-numbers-repeated']);
  expect(violations(done)[0]).toContain('tcp.read-as-written');
});

test('RFC 9293, 3.10.7.4: a program whose connection was reset does not write the rest of its text over another one', () => {
  const actions = [
    at(130 * MILLISECOND, { kind: 'crash', node: 'S', disk: 'synced' }),
    at(130 * MILLISECOND, { kind: 'restart', node: 'S' }),
  ];
  const done = run(hello, 5 * SECOND, actions);
  expect(notes(done, 'tcp.reset').map(({ node }) => node)).toEqual(['C']);
  expect(notes(done, 'tcp.connect')).toHaveLength(1);
  expect(violations(done)).toEqual([]);
});

test('RFC 9293, 3.6: a node that is stopped closes with a FIN and no reset, and is down when that is acknowledged', () => {
  const { events } = run(post, 5 * SECOND, [at(1080 * MILLISECOND, { kind: 'stop', node: 'S' })]);
  const exit = events.find(({ input }) => input.kind === 'exit')!;
  const flags = events
    .filter(({ node, event }) => node === 'S' && event < exit.event)
    .flatMap(({ effects }) =>
      effects.flatMap((effect) => (effect.kind === 'send' ? [JSON.stringify(effect.message)] : [])),
    );
  expect(flags.some((segment) => segment.includes('FIN'))).toBe(true);
  expect(flags.some((segment) => segment.includes('RST'))).toBe(false);
  expect(exit.input).toEqual({ kind: 'exit', killed: false });
  expect(events[exit.cause!]!.input).toMatchObject({ kind: 'receive', message: { flags: 'FIN,ACK' } });
});
