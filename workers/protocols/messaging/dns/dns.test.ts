// What a lookup does when datagrams are lost or a name does not exist.
import { expect, test } from 'vitest';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { run } from '../../../dev/testing/run.ts';
import { phases } from '../scenarios/web/phases.ts';

/** Notes of the lookup and of its end, each with its time (ms). */
function notesOf(changes: Partial<Scenario>): readonly string[] {
  const { events } = run({ ...phases, ...changes }, phases.horizon);
  const keys = /^(dns\.(ask|found)|http\.(unresolved|complete))$/;
  return events.flatMap(({ time, effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'note' && keys.test(effect.key)
        ? [`${effect.key}${effect.args['form'] === 'none' ? ' none' : ''} ${Math.floor(time / SECOND)} s`]
        : [],
    ),
  );
}

const loss = (id: string, time: number, part: number): Scenario['interventions'][number] => ({
  id,
  at: { time, done: 0, order: 0 },
  do: { kind: 'set-link', link: 'C-DNS', from: 'DNS', set: { loss: part } },
});

test('a lost response costs the timeout of five seconds: resolv.conf(5)', () => {
  expect(notesOf({ interventions: [loss('lose', MILLISECOND, 1), loss('mend', SECOND, 0)] })).toEqual([
    'dns.ask 0 s',
    'dns.ask 5 s',
    'dns.found 5 s',
    'http.complete 5 s',
  ]);
});

test('after two attempts the page fails', () => {
  expect(notesOf({ interventions: [loss('lose', MILLISECOND, 1)] })).toEqual([
    'dns.ask 0 s',
    'dns.ask 5 s',
    'dns.found none 10 s',
    'http.unresolved 10 s',
  ]);
});

test('a name that does not exist fails at once', () => {
  const processes = phases.processes.map((process) =>
    process.protocol === 'dns' ? { ...process, config: { ...process.config, name: 'other.test' } } : process,
  );
  expect(notesOf({ processes })).toEqual(['dns.ask 0 s', 'dns.found none 0 s', 'http.unresolved 0 s']);
});
