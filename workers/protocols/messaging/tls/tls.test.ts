// TLS 1.3 (RFC 8446): who can read what, and who notices what.
import { describe, expect, test } from 'vitest';
import type { TapeEvent } from '../../../core/model/event.ts';
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { sizeOf } from './bytes.ts';
import { eavesdropper } from '../scenarios/web/eavesdropper.ts';

function run(set: JsonObject = {}, interventions: readonly AddressedIntervention[] = []): readonly TapeEvent[] {
  const scenario = applySettings(eavesdropper, { set }, registry);
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions });
  const events: TapeEvent[] = [];
  for (let event = kernel.step(2 * SECOND); event; event = kernel.step(2 * SECOND)) events.push(event);
  expect(kernel.halt).toBeNull();
  return events;
}

const notesIn = (events: readonly TapeEvent[]): readonly string[] =>
  events.flatMap(({ effects }) => effects.flatMap((effect) => (effect.kind === 'note' ? [effect.key] : [])));
const completed = (events: readonly TapeEvent[]): number | undefined =>
  events.find(({ effects }) => effects.some((effect) => effect.kind === 'note' && effect.key === 'http.complete'))
    ?.time;

describe('TLS 1.3', () => {
  test('costs one round trip more before the first request (section 2)', () => {
    const [plain, encrypted] = [completed(run({ encrypted: false })), completed(run())];
    expect(encrypted! - plain!).toBeGreaterThan(0.05 * SECOND);
    expect(encrypted! - plain!).toBeLessThan(0.07 * SECOND);
  });

  test('a server that nobody vouches for is told nothing', () => {
    const events = run({ untrusted: ['S'] });
    expect(notesIn(events)).toContain('tls.untrusted');
    expect(events.some(({ process, input }) => process === 'http' && input.kind === 'receive')).toBe(false);
  });

  test('a client can refuse as Node.js was observed to: one record, then FIN, and no alert', () => {
    const events = run({ untrusted: ['S'], alerts: false }).filter(({ node }) => node === 'C');
    const sentBy = (layer: string) =>
      events.flatMap(({ process, effects }) =>
        effects.flatMap((effect) => (process === layer && effect.kind === 'send' ? [effect.message] : [])),
      );
    expect(sentBy('tls')).toMatchObject([{ kind: 'ClientHello' }]);
    expect(JSON.stringify(sentBy('tcp'))).toContain('FIN');
  });

  test('a server can ask who the client is, and refuses whoever cannot prove it (sections 4.3.2, 4.4.2.4)', () => {
    const answers = (clientCertificate: string): readonly string[] => {
      const events = run({ clientCertificate });
      const alerts = events.flatMap(({ effects }) =>
        effects.flatMap((effect) =>
          effect.kind === 'send' && isObject(effect.message) && typeof effect.message['alert'] === 'string'
            ? [effect.message['alert']]
            : [],
        ),
      );
      return completed(events) === undefined ? alerts : [...alerts, 'completed'];
    };
    expect(answers('trusted')).toEqual(['completed']);
    expect(answers('untrusted')).toEqual(['unknown_ca']);
    expect(answers('missing')).toEqual(['certificate_required']);
  });

  test('records of the handshake are as long as those of OpenSSL with a certificate of the same length', () => {
    const certified = { connection: 0, by: 'client', kind: 'Finished' } as const;
    // Change Cipher Spec 6, Finished 58; Certificate 448 and Certificate Verify 101; an empty Certificate 8 and what is
    // around it.
    expect([
      sizeOf(certified),
      sizeOf({ ...certified, certificate: 'trusted' }),
      sizeOf({ ...certified, certificate: 'missing' }),
    ]).toEqual([64, 64 + 448 + 101, 64 + 30]);
  });

  test('whoever changes what is on its way is noticed, although the checksums fit (section 5.2)', () => {
    const sent = run().flatMap(({ time, effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'send' && effect.flight && JSON.stringify(effect.message).includes('"GET"')
          ? [{ time, packet: effect.packet, message: effect.message }]
          : [],
      ),
    )[0]!;
    const message: Json = JSON.parse(JSON.stringify(sent.message).replace('"path":"/"', '"path":"/x"'));
    expect(message).not.toEqual(sent.message);
    const events = run({}, [
      {
        id: 'i',
        at: { time: sent.time + 1000, done: 0, order: 0 },
        do: { kind: 'change', packet: sent.packet, message },
      },
    ]);
    expect(notesIn(events)).toContain('tls.bad-record');
    expect(notesIn(events).indexOf('http.answer')).toBeGreaterThan(notesIn(events).lastIndexOf('tls.open'));
  });
});
