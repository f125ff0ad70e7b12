import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { objectIn, type JsonObject } from '../../../../workers/core/util/json.ts';
import { shortFormOf } from '../../../../workers/io/scenarios/short/describe.ts';
import { readShort, writeShort } from '../../../../workers/io/scenarios/short/yaml.ts';
import { planDesign } from '../../../../workers/io/scenarios/plan-instances.ts';
import { registry } from '../../../../workers/protocols/registry.ts';
import {
  completeEdit,
  connected,
  disconnected,
  nameCopies,
  renamed,
  withCopies,
  without,
  withSetting,
} from './document.ts';

const untouched = '  users: { is: clients,   calls: lb }  # measured\n';
const text = `parts:
${untouched}  lb: { is: balancer, policy: smooth-wrr, calls: [a, b, c, fixed], weights: [2, 3, 4, 5, 6, 7], backups: [b-2, c],
    maxFails: [1, 2, 3], failTimeout: 5s, requestsMax: 50, serverLimits: [10, 20, 30, 40] }
  fixed: { is: service, calls: [x, y, z], callShares: [1, 10%, 0.5] }
  a: service
  b: { is: service, count: 3, calls: [z, x], callShares: [0, 0.25] }
  c: { is: service, calls: y, callShares: 0.75 }
  x: service
  y: service
  z: service
`;
const formOf = (written: string) => shortFormOf(readShort(written, registry).scenario, registry);
type Form = ReturnType<typeof formOf>;

/** Each call's share, and each server's weight and role, by names that a new name or count does not change. */
function meaningOf(form: Form): ReadonlyMap<string, unknown> {
  const parts: Record<string, Record<string, unknown>> = parse(form.text).parts;
  const list = (part: string, key: string): unknown[] => [parts[part]![key] ?? []].flat();
  const original = (name: unknown): string => String(name).replace('_', '');
  const shares = Object.keys(parts).flatMap((part) =>
    list(part, 'calls').map(
      (end, at) => [`${original(part)}>${original(end)}`, list(part, 'callShares')[at] ?? 1] as const,
    ),
  );
  const servers = list('lb', 'calls').flatMap((end) =>
    form.instances.filter(({ part }) => part === end).map((instance, at) => ({ ...instance, number: at + 1 })),
  );
  const roles = servers.map(({ id, part, number }, at) => {
    const isBackup = list('lb', 'backups').some((name) => name === id || name === part);
    const limits = [list('lb', 'maxFails')[at] ?? list('lb', 'maxFails').at(-1), list('lb', 'serverLimits')[at] ?? 50];
    return [`${original(part)}#${number}`, [list('lb', 'weights')[at], isBackup, ...limits]] as const;
  });
  return new Map<string, unknown>([...shares, ...roles]);
}

type Edit = (form: Form, part: string, number: number) => JsonObject;
const callerOf = (part: string, number: number): string => (/^[abc]/.test(part) ? 'lb' : ['fixed', 'b'][number % 2]!);
const edits: Record<string, Edit> = {
  remove: (form, part) => without(form.document, [part], form),
  rename: (form, part) => renamed(form.document, part, `${part}_`, form),
  copy: (form, part) => withCopies(form.document, form.document, nameCopies(form.document, [part]), form),
  count: ({ document }, part, number) => withSetting(document, part, 'count', number),
  connect: ({ document, kinds }, to, number) => connected(document, callerOf(to, number), to, kinds),
  disconnect: ({ document }, to, number) => disconnected(document, { from: callerOf(to, number), to, kind: 'calls' }),
};

function apply(form: Form, document: JsonObject): Form {
  return formOf(writeShort({ document: completeEdit(form.document, document, form), text: form.text }));
}

test('after each of several edits the design runs, and what is left of it has the same meaning and bytes', () => {
  const step = fc.tuple(
    fc.constantFrom(...Object.keys(edits)),
    fc.constantFrom('a', 'b', 'c', 'x', 'y', 'z'),
    fc.integer({ min: 1, max: 4 }),
  );
  const property = fc.property(fc.array(step, { minLength: 3, maxLength: 3 }), (steps) => {
    let form = formOf(text);
    for (const [kind, part, number] of steps) {
      if (!(part in objectIn(form.document['parts']))) continue;
      const before = meaningOf(form);
      form = apply(form, edits[kind]!(form, part, number));
      const left = [...meaningOf(form)].filter(([key]) => before.has(key));
      expect(left).toEqual(left.map(([key]) => [key, before.get(key)]));
      expect(form.text).toContain(untouched);
    }
  });
  fc.assert(property, { numRuns: 30 });
});

test.each(['a', 'b', 'c', 'y'])('cut and paste of %s restores its shares, weights and roles', (part) => {
  const form = formOf(text);
  const cut = apply(form, without(form.document, [part], form));
  const pasted = apply(cut, withCopies(cut.document, form.document, nameCopies(cut.document, [part]), form));
  expect(meaningOf(pasted)).toEqual(meaningOf(form));
});

test('the instances after a removed one take their weights and roles with them', () => {
  const { scenario } = readShort(text, registry);
  const setup = { scenario, registry, interventions: [], seed: 1 };
  const { edit } = planDesign({ kind: 'redraw', changes: [{ kind: 'remove-node', node: 'b-1', leaves: true }] }, setup);
  expect(edit).toMatchObject({
    do: { source: { document: { parts: { lb: { weights: [2, 4, 5, 6, 7], backups: ['b-1', 'c'] } } } } },
  });
});
