/**
 * Earlier definitions of the built-in scenarios. A link holds only its differences from one revision, so every revision
 * is kept: as the JSON Patch (RFC 6902) that restores it from the next one. `npm run pin` writes the patches.
 */
import type { Patch } from 'rfc6902';
import type { JsonObject } from '../../core/util/json.ts';
import { withoutSuggestion, type Scenario } from '../../core/model/scenario.ts';
import { canonicalText } from '../../core/util/canonical.ts';
import type { Catalog } from '../../protocols/catalog.ts';

/** By the id of a scenario, then by the revision that the patch restores. */
export type Patches = { readonly [id: string]: { readonly [revision: string]: Patch } };

/**
 * The definition that a built-in scenario had at a revision.
 * @returns null where the scenario never had that revision
 */
export async function definitionAt(builtin: Scenario, revision: number): Promise<JsonObject | null> {
  const { id, revision: current = 0 } = builtin;
  // The suggestion is written for today's definition.
  const definition: JsonObject = JSON.parse(JSON.stringify(revision < current ? withoutSuggestion(builtin) : builtin));
  if (revision >= current) return revision === current ? definition : null;
  const { applyPatch, patches } = await import('./revision-patches.ts');
  for (let restored = current - 1; restored >= revision; restored--) {
    const patch = patches[id]?.[restored];
    if (!patch) return null;
    applyPatch(definition, patch);
  }
  return definition;
}

/** The keys of a scenario that decide its events. */
const RUN_KEYS = ['seed', 'topology', 'processes', 'workload', 'interventions', 'bugs', 'ttl', 'horizon'] as const;

/**
 * Whether the built-in scenario from which a scenario derives is set up otherwise today. New wording does not count.
 */
export async function hasBuiltinChanged({ id, revision }: Scenario, catalog: Catalog): Promise<boolean> {
  const builtin = await catalog.scenario(id);
  if (!builtin || revision === undefined) return false;
  const earlier = await definitionAt(builtin, revision);
  return (
    earlier !== null && RUN_KEYS.some((key) => canonicalText(earlier[key] ?? null) !== canonicalText(builtin[key]))
  );
}
