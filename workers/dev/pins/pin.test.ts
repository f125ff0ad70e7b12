// What the test of the pins says about each kind of change.
import fc from 'fast-check';
import { applyPatch } from 'rfc6902';
import { expect, test } from 'vitest';
import { definitionAt } from '../../io/recordings/revisions.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { patchBack } from './patch.ts';
import { changeOf, needsRevision, runToHorizon, type Outcome, type Pin } from './pin.ts';

const scenario = builtinScenarios.find(({ id }) => id === 'routing-ring')!;
const { outcome } = runToHorizon(scenario, registry);
const pin: Pin = { ...outcome, earlier: {}, definition: scenario };

/** Link-State with longer headers, which changes the time of every packet. */
function changedOutcome(raise: number): Outcome {
  const changed = registry.map((entry) => {
    const { protocol } = entry;
    if (protocol.name !== 'link-state') return entry;
    return { ...entry, protocol: { ...protocol, header: protocol.header + 8, behaviour: protocol.behaviour + raise } };
  });
  return runToHorizon(scenario, changed).outcome;
}

test('an unchanged scenario needs nothing', () => {
  expect(changeOf(scenario, pin, outcome)).toBeNull();
});

test('a changed definition needs a new revision', () => {
  const change = changeOf({ ...scenario, seed: scenario.seed + 1 }, pin, outcome);
  expect(change).toEqual({ kind: 'definition', advice: expect.stringContaining('its revision has to go up') });
});

test('new wording needs nothing, also in a short form, and earlier revisions are still restored', async () => {
  const system = builtinScenarios.find(({ id }) => id === 'system-raft-regions')!;
  const words = { title: 'New title', watch: 'Watch this.', try: 'Try that.' };
  const source = { document: { ...system.source!.document, ...words } };
  const reworded = { ...system, text: { en: words, zh: words }, source };
  expect(needsRevision(reworded, system)).toBe(false);
  expect(needsRevision({ ...system, source: { document: { ...source.document, seed: 2 } } }, system)).toBe(true);
  const retitled = { ...scenario, text: reworded.text };
  expect(changeOf(retitled, pin, outcome)).toBeNull();
  expect(await definitionAt(retitled, 1)).toEqual({ ...(await definitionAt(scenario, 1)), text: expect.any(Object) });
});

test('a changed protocol needs a new `behaviour`, also where the definition has changed with it', () => {
  const expected = { kind: 'behaviour', advice: expect.stringMatching(/raise `behaviour`.*link-state/) };
  expect(changeOf(scenario, pin, changedOutcome(0))).toEqual(expected);
  expect(changeOf({ ...scenario, seed: scenario.seed + 1 }, pin, changedOutcome(0))).toEqual(expected);
});

test('once `behaviour` is raised, the new outcome is only to be pinned', () => {
  expect(changeOf(scenario, pin, changedOutcome(1))?.kind).toBe('outcome');
});

test('a changed metric is named with both values', () => {
  const [name, value] = Object.entries(pin.metrics)[0]!;
  const change = changeOf(scenario, { ...pin, metrics: { ...pin.metrics, [name]: -1 } }, outcome);
  expect(change).toEqual({ kind: 'outcome', advice: expect.stringContaining(`${name} was -1, is ${value}`) });
});

test('a patch restores any earlier definition, with the order of the keys in each part', () => {
  const key = fc.constantFrom('a', 'b', 'c', 'a/b');
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.nat(3),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(key, tie('value'), { noNullPrototype: true }),
    ),
  }));
  const definition = fc.dictionary(fc.constantFrom('x', 'y', 'z'), value).map((made) => JSON.stringify(made));
  const restores = fc.property(definition, definition, (later, earlier) => {
    const [patched, wanted] = [JSON.parse(later), JSON.parse(earlier)];
    applyPatch(patched, patchBack(JSON.parse(later), wanted));
    for (const part of ['x', 'y', 'z']) expect(JSON.stringify(patched[part])).toBe(JSON.stringify(wanted[part]));
  });
  fc.assert(restores, { seed: 1, numRuns: 500 });
});
