/** Repeats a run after its source was edited, so that a fixed algorithm or design meets the same faults. */
import type { Setup } from '../../core/kernel/world.ts';
import { isFollowUp, type AddressedIntervention, type Intervention } from '../../core/model/intervention.ts';
import type { Kept } from '../../core/model/placement.ts';
import type { Designs, Renumbered } from '../../core/model/retarget.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import type { Json } from '../../core/util/json.ts';
import { bugsOf, namesOf, isValidIntervention } from './scenario.ts';
import { expansionOf } from './short/source.ts';
import { listSpared } from './counterparts.ts';
import { repeatAction } from './instances.ts';
import { rename } from './targets.ts';

/** The scenario's own values of the settings that an intervention changes. */
function overriddenBy(action: Intervention, { processes }: Scenario): Json {
  if (action.kind !== 'configure') return null;
  const { process, node, set } = action;
  const spec = processes.find(
    ({ protocol, nodes }) => protocol === process && (node === undefined || nodes === 'all' || nodes.includes(node)),
  );
  return Object.keys(set).map((key) => spec?.config[key] ?? null);
}

/** The events of the new source, except that those which the user has removed or replaced in the run stay so. */
function scriptedEvents(before: Setup, designs: Designs): AddressedIntervention[] {
  const [declared, after] = designs;
  // An unedited event on a whole part has other targets once the part has other instances.
  const isUnedited = isSameJson(declared.source?.document['events'], after.source?.document['events']);
  return after.interventions.flatMap((event) => {
    const alike = declared.interventions.filter(
      (old) => old.at.time === event.at.time && old.do.kind === event.do.kind,
    );
    const same = alike.find((old) => isSameJson(rename(old.do, designs), event.do));
    const old = same ?? (isUnedited ? alike[0] : undefined);
    if (!old) return event;
    const done = before.interventions.find(({ id }) => id === old.id);
    if (!done) return [];
    return same ? { ...event, do: rename(done.do, designs) } : event;
  });
}

/** What an edited scenario keeps of the run: the user's actions, and seed, bugs and horizon unless they are edited. */
export function rerun(before: Setup, after: Scenario, registry: Registry, renumbered?: Renumbered): Kept {
  const declared = expansionOf(before.scenario, before.registry)?.scenario ?? before.scenario;
  const kept = <Key extends 'seed' | 'bugs' | 'horizon'>(key: Key): Scenario[Key] =>
    (isSameJson(declared[key], after[key]) ? before.scenario : after)[key];
  const switches = bugsOf(after, registry);
  const bugs = kept('bugs').filter((bug) => switches.includes(bug));
  const added = before.interventions.filter(({ id }) => !declared.interventions.some((own) => own.id === id));
  const interventions = scriptedEvents(before, [declared, after, renumbered]);
  const fits = (one: AddressedIntervention): boolean =>
    isValidIntervention(one.do, namesOf(after, [...interventions, one], registry)) &&
    !interventions.some(({ id }) => id === one.id);
  const dropped = new Set<AddressedIntervention>();
  const runs: Designs = [{ ...before.scenario, interventions: before.interventions }, after, renumbered];
  for (const each of added.filter((one) => !isFollowUp(one))) {
    const again = repeatAction(each, runs, { registry, interventions });
    if (!again) dropped.add(each);
    for (const moved of again ?? []) {
      const isWrittenDown = after.interventions.some((own) => isSameJson([own.at, own.do], [moved.at, moved.do]));
      if (isWrittenDown) continue;
      const undoesEdit =
        each.do.kind === 'configure' &&
        !isSameJson(overriddenBy(each.do, before.scenario), overriddenBy(moved.do, after));
      if (!undoesEdit && fits(moved)) interventions.push(moved);
      else if (!isFollowUp(moved)) dropped.add(each);
    }
  }
  const spared = listSpared(before, { scenario: after, interventions });
  return {
    seed: kept('seed'),
    horizon: kept('horizon'),
    bugs,
    interventions,
    dropped: [...dropped],
    ...(spared.length > 0 && { spared }),
  };
}
