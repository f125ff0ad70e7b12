/** Decides whether instances come and go during a run, or the design changes and the run begins again. */
import type { Plan, ShortForm } from '../../core/contract/types.ts';
import { withInstance } from '../../core/contract/with-instance.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { Intervention } from '../../core/model/intervention.ts';
import { memberChangesIn, originalOf } from '../../core/model/members.ts';
import type { Renumbered } from '../../core/model/retarget.ts';
import { joinsLive } from './instances.ts';
import { numberOf, renumber, renumberDocument } from './renumber.ts';
import { expandShort, shortFormOf } from './short/describe.ts';
import { partOfInstance } from './short/part-nodes.ts';
import { withServerLists } from '../../core/model/server-lists.ts';

/**
 * Whether an action's instances can join or leave during the run, without a restart.
 * @param meansDesign whether the user wants to change the design itself
 * @param all the side-by-side runs, of which only `own` need have the action's instances
 */
export function changesLive(action: Intervention, meansDesign: boolean, own: Setup, all: readonly Setup[]): boolean {
  return memberChangesIn(action).every(({ member, copy }) => {
    const original = originalOf(member, own.interventions);
    const isOnlyInRun = !copy && original !== member;
    const part = partOfInstance(original, own.scenario);
    return (!meansDesign || isOnlyInRun) && all.every(({ scenario, registry }) => joinsLive(part, scenario, registry));
  });
}

/**
 * Plans the edit of the parts' counts that adds or removes an action's instances, or says why there is none.
 * @throws InputError if the new design has errors
 */
export function planDesign(action: Intervention, { scenario, interventions, registry }: Setup): Plan {
  const original = shortFormOf(scenario, registry);
  let form = original;
  const removed: ShortForm['instances'][number][] = [];
  for (const { member, copy } of memberChangesIn(action)) {
    const instance = form.instances.find(({ id }) => id === member) ?? {
      id: member,
      part: partOfInstance(member, { ...scenario, interventions }),
      region: null,
    };
    const name = instance.part;
    if (!copy && !numberOf(instance)) return { says: { key: 'members.last', args: { name: member } } };
    // All shards of a database lose the same replica at once.
    if (removed.some((other) => other.part === name && numberOf(other) === numberOf(instance))) continue;
    const changed = withInstance(form, name, copy ? 1 : -1);
    if (!changed) return { says: { key: copy ? 'members.no-copy' : 'members.last', args: { name } } };
    form = { ...form, document: changed };
    if (!copy) removed.push(instance);
  }
  const renumbered = removed.length > 0 && renumber(form, removed, scenario.topology.links);
  const counted = renumbered ? renumberDocument(form, renumbered) : form.document;
  const document = withServerLists(original.document, counted, { removed: removed.map(({ id }) => id) });
  const source = { document, text: form.text };
  expandShort(source.document, registry);
  const drawing = { kind: 'source', source, rerun: true } as const;
  if (!renumbered) return { edit: { kind: 'draw', do: drawing } };
  return { edit: { kind: 'draw', do: { ...drawing, renumbered } }, says: describeRemoval(form, renumbered) };
}

function describeRemoval({ instances }: ShortForm, renumbered: Renumbered): NonNullable<Plan['says']> {
  const changed = Object.entries(renumbered).filter(([old]) => instances.some(({ id }) => id === old));
  const gone = changed.flatMap(([old, now]) => (now ? [] : old));
  const moves = changed.flatMap(([old, now]) => (now ? `${old} → ${now}` : []));
  const args = { moves: moves.length > 3 ? [moves[0]!, '…', moves.at(-1)!] : moves };
  return {
    key: 'members.removed',
    args: { gone },
    findings: moves.length > 0 ? [{ key: 'members.renamed', args }] : [],
  };
}
