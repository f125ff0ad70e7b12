/** The remedies of the search for weak spots against one failure, each as a changed design. */
import type { DesignChange } from '../../core/contract/availability.ts';
import type { Failure, Spot } from '../../core/contract/weak-spots.ts';
import { USUAL_DURATION } from '../../core/model/fault.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { readAccepted } from '../../io/scenarios/short/accept.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { numberOf } from '../../protocols/systems/parts/part.ts';
import type { Runnable } from '../runs/run.ts';
import {
  describeDesign,
  describeEdit,
  describeNotes,
  FixFinder,
  listSettings,
  nameRemedies,
} from '../weak-spots/system/fixes.ts';
import { findPart } from '../weak-spots/system/owners.ts';
import {
  listForOutage,
  listIdempotent,
  listRemedies,
  listRisks,
  type Design,
  type Remedy,
} from '../weak-spots/system/remedies.ts';

/** The healthy run's bad work is like that of a part which answers with errors, or else like that of more load. */
function findSpots(finder: FixFinder, { scenario, registry }: Runnable, failure: Failure | null): Spot[] {
  const search = finder.search([], scenario.seed);
  const listed = search?.plan.trials.map((trial) => trial.failure) ?? [];
  const erring = expansionOf(scenario, registry)!.parts.filter((part) => numberOf(part, 'errors') > 0);
  const ofErrors = erring.flatMap(
    ({ name }) => listed.find(({ fault, parts }) => fault === 'errors' && parts[0] === name) ?? [],
  );
  const ofHealthy = ofErrors.length > 0 ? ofErrors : listed.filter(({ fault }) => fault === 'burst');
  const spotOf = (each: Failure) => search?.try(each, true) ?? search?.try({ ...each, fault: 'crash' }, true) ?? [];
  return (failure ? [failure] : ofHealthy).flatMap(spotOf);
}

/**
 * @param subject with all protocols, because a remedy may need another
 * @param original the design that the changed lines are counted from
 * @returns the smallest first, but changes of a stated fact last; none for the parts that the scenario accepts
 */
export function listChanges(subject: Runnable, original: Scenario, failure: Failure | null): DesignChange[] {
  const { scenario, registry } = subject;
  if (!expansionOf(scenario, registry)?.parts.length) return [];
  const faults = failure ? [...new Set([failure.fault, 'crash'] as const)] : (['errors', 'burst'] as const);
  const finder = new FixFinder(subject, { faults });
  // Writes are repeated as a failure begins, so a short one shows them.
  const brief = new FixFinder(subject, { faults, duration: USUAL_DURATION });
  const accepted = readAccepted(scenario.source!.document['accept']);
  const isAllowed = ({ set }: Remedy): boolean =>
    Object.keys(set).every((name) => !accepted.includes(name.split('.')[0]!));

  function describe(design: Design, spot: Spot | null, remedies: readonly Remedy[]): DesignChange | [] {
    const changed = brief.change(remedies);
    if (!changed) return [];
    const risks = listRisks(design, expansionOf(changed, registry)!.parts, remedies);
    const repeatsOf = (some: readonly Remedy[]) =>
      spot ? brief.search(some, scenario.seed)?.try(spot, true) : undefined;
    const after = risks.some(({ key }) => key === 'note.twice') ? repeatsOf(remedies) : undefined;
    if (after?.writesRepeated && after.writesRepeated > (repeatsOf([])?.writesRepeated ?? 0)) {
      const keys = listIdempotent(design, after);
      const isMended =
        keys.length > 0 && keys.every(isAllowed) && !remedies.some(({ title }) => title.key === keys[0]!.title.key);
      return isMended ? describe(design, spot, [...remedies, ...keys]) : [];
    }
    const set = listSettings(remedies).map((setting) => setting.join('='));
    const words = { title: nameRemedies(remedies), note: describeNotes(remedies, risks) };
    return { ...words, set, scenario: changed, diff: describeEdit(original, changed).diff };
  }

  const search = finder.search([], scenario.seed);
  if (!search) return [];
  const designAt = describeDesign(search);
  const { bottleneck } = search.plan.terms.baseline.outage ?? {};
  if (bottleneck) {
    const design = designAt({ findings: [] });
    const parts = design.parts.filter(({ name }) => name === findPart(scenario, bottleneck));
    const all = parts.flatMap((part) => listForOutage(design, part)).filter((remedies) => remedies.every(isAllowed));
    return all.flatMap((remedies) => describe(design, null, remedies));
  }
  return findSpots(finder, subject, failure).flatMap((spot) => {
    const design = designAt(spot);
    const isFact = (remedies: readonly Remedy[]): number => Number(remedies.some((each) => each.isFact));
    return listRemedies(design, spot)
      .filter((remedies) => remedies.every(isAllowed))
      .sort((a, b) => isFact(a) - isFact(b))
      .flatMap((remedies) => describe(design, spot, remedies));
  });
}
