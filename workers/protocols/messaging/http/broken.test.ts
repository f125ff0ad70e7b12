// One side crashes while a page loads, and starts again: what was being said over the old connection is said to nobody.
import { describe, expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { DiskAfterCrash } from '../../../core/model/intervention.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { chunks } from '../scenarios/web/chunks.ts';
import { eavesdropper } from '../scenarios/web/eavesdropper.ts';
import { flowControl } from '../scenarios/web/flow-control.ts';
import { pageLoad } from '../scenarios/web/page-load.ts';

/**
 * `node` is down for 40 ms while two files are being written. After a power failure nobody is told so: only the next
 * segment, or the next request, shows it.
 */
function crashed(scenario: Scenario, node: string, disk: DiskAfterCrash = 'kept', set: JsonObject = {}): Run {
  const processes = scenario.processes.map((process) =>
    process.protocol === 'http' && scenario !== chunks
      ? {
          ...process,
          config: {
            ...process.config,
            pageBytes: 1000,
            fileBytes: [90_000, 90_000],
            making: [0],
            pieceInterval: 3 * MILLISECOND,
          },
        }
      : process,
  );
  const actions = [
    at(300 * MILLISECOND, { kind: 'crash', node, disk }),
    at(340 * MILLISECOND, { kind: 'restart', node }),
  ];
  return run(applySettings({ ...scenario, processes, interventions: [] }, { set }, registry), 5 * SECOND, actions);
}

const ways: readonly { readonly name: string; readonly scenario: Scenario; readonly set?: JsonObject }[] = [
  { name: 'HTTP/1.1', scenario: pageLoad },
  { name: 'HTTP/1.1 in chunks', scenario: chunks },
  { name: 'HTTP/2', scenario: pageLoad, set: { version: '2' } },
  { name: 'HTTP/2 with windows', scenario: flowControl },
  { name: 'HTTP/1.1 over TLS', scenario: eavesdropper },
  { name: 'HTTP/2 over TLS', scenario: eavesdropper, set: { version: '2' } },
];

describe.each(ways)('$name', ({ scenario, set }) => {
  test.each(['kept', 'synced'] as const)(
    'a browser that comes back is answered anew, and only on its new connection (%s)',
    (disk) => {
      const done = crashed(scenario, 'C', disk, set);
      expect(notes(done, 'http.drop').length).toBeGreaterThan(0);
      expect(violations(done)).toEqual([]);
      expect(notes(done, 'http.complete')).toHaveLength(1);
    },
  );

  test('RFC 9110, section 9.2.2: what a server did not finish is asked for again, once', () => {
    const done = crashed(scenario, 'S', 'kept', set);
    expect(notes(done, 'http.broken').filter(({ args }) => args['form'] !== 'given-up').length).toBeGreaterThan(0);
    expect(violations(done)).toEqual([]);
    expect(notes(done, 'http.complete')).toHaveLength(1);
  });
});
