// Errors of TLS reach the layers below and above: RFC 8446, section 6.2.
import { describe, expect, test } from 'vitest';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { registry } from '../../registry.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { eavesdropper } from '../scenarios/web/eavesdropper.ts';

function loaded(set: JsonObject, config: JsonObject = {}, actions: Parameters<typeof run>[2] = []): Run {
  const processes = eavesdropper.processes.map((process) =>
    process.protocol === 'http' ? { ...process, config: { ...process.config, ...config } } : process,
  );
  return run(applySettings({ ...eavesdropper, processes }, { set }, registry), eavesdropper.horizon, actions);
}

/** What a layer has sent that contains a text. */
function sent({ events }: Run, layer: string, text: string) {
  return events.flatMap(({ node, process, time, effects }) =>
    effects.flatMap((effect) =>
      process === layer && effect.kind === 'send' && JSON.stringify(effect.message).includes(text)
        ? [{ node, time, packet: effect.packet, message: effect.message }]
        : [],
    ),
  );
}

describe.each(['1.1', '2'])('under HTTP/%s', (version) => {
  test.each<[JsonObject, string]>([
    [{ untrusted: ['S'] }, 'unknown_ca'],
    [{ untrusted: ['S'], alerts: false }, 'unknown_ca'],
    [{ clientCertificate: 'untrusted' }, 'unknown_ca'],
    [{ clientCertificate: 'missing' }, 'certificate_required'],
  ])('section 6.2: with %j both sides close, and the request fails', (set, error) => {
    const done = loaded({ ...set, version });
    expect(new Set(sent(done, 'tcp', 'FIN').map(({ node }) => node))).toEqual(new Set(['C', 'S']));
    expect(notes(done, 'http.broken')).toMatchObject([{ args: { path: '/', form: 'certificate', error } }]);
    expect(notes(done, 'tls.hello')).toHaveLength(1);
    expect(notes(done, 'http.answer')).toEqual([]);
    expect(violations(done)).toEqual([]);
  });

  test.each([
    ['C', 0],
    ['C', 1],
    ['S', 0],
    ['S', 20],
  ])('section 6.2: after a changed record of %s (number %i) the page comes over a new connection', (from, number) => {
    const config = { pageBytes: 100_000 };
    const records = sent(loaded({ version }, config), 'tcp', '"path":"/').filter(({ node }) => node === from);
    const { time, packet, message } = records[number]!;
    const changed = JSON.parse(JSON.stringify(message).replace('"path":"/', '"path":"/x')) as Json;
    const done = loaded({ version }, config, [at(time + MILLISECOND, { kind: 'change', packet, message: changed })]);
    const [bad] = notes(done, 'tls.bad-record');
    expect(notes(done, 'tls.hello').map(({ node }) => node)).toEqual(['C', 'C']);
    const reopened = notes(done, 'tls.open')[1]!.time;
    const read = notes(done, bad!.node === 'C' ? 'http.read' : 'http.answer');
    expect(read.filter((note) => note.time > bad!.time && note.time < reopened)).toEqual([]);
    expect(notes(done, 'http.complete')).toHaveLength(1);
    expect(violations(done).filter((violation) => !violation.includes('tcp.read-as-written'))).toEqual([]);
  });
});
