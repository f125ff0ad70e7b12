// Who restarts begins anew: what was under way before is nobody's fault, and is not taken for something new.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { goAway } from '../scenarios/web/go-away.ts';
import { post } from '../scenarios/web/post.ts';

const after = (scenario: Scenario, actions: readonly AddressedIntervention[], bugs: readonly string[] = []): Run =>
  run(applySettings(scenario, { set: {}, bugs }, registry), 3 * SECOND, actions);

test('a server answers over the connection on which it was asked, and opens none to a browser', () => {
  const actions = [
    at(90 * MILLISECOND, { kind: 'crash', node: 'C', disk: 'synced' }),
    at(90 * MILLISECOND, { kind: 'restart', node: 'C' }),
  ];
  const done = after(post, actions);
  expect(notes(done, 'tcp.connect').map(({ node }) => node)).toEqual(['C', 'C']);
  expect(violations(done)).toEqual([]);
});

test('an order from before a browser restarted may still arrive: then there are two, and the browser has repeated none', () => {
  const actions = [
    at(120 * MILLISECOND, { kind: 'delay', packet: 'C.7', by: 80 * MILLISECOND }),
    at(200 * MILLISECOND, { kind: 'crash', node: 'C' }),
    at(200 * MILLISECOND, { kind: 'restart', node: 'C' }),
  ];
  const done = after(post, actions);
  expect(notes(done, 'http.answer').flatMap(({ args }) => args['location'] ?? [])).toEqual(['/orders/1', '/orders/2']);
  expect(violations(done)).toEqual([]);
});

test('a server to which nobody is connected tells the next browser that it goes away', () => {
  const done = after(goAway, [
    at(3 * MILLISECOND, { kind: 'cut', link: 'C-S' }),
    at(500 * MILLISECOND, { kind: 'restore', link: 'C-S' }),
  ]);
  expect(notes(done, 'http.go-away')).toMatchObject([{ args: { last: 0 } }]);
  expect(notes(done, 'http.complete').length).toBe(1);
});
