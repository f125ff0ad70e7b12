/** Loads families of protocols when they are needed. The worker and the command line are each given one catalog. */
import type { FamilyDefinition, Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import revisions from './revisions/current.json' with { type: 'json' };

/** What is known of a family before its code is loaded. */
export type FamilyLoader = {
  /** The ids of the family's scenarios begin with this id. */
  readonly id: string;
  /** The names of the family's protocols. */
  readonly protocols: readonly string[];
  readonly load: () => Promise<{ readonly definition: FamilyDefinition }>;
};

/** The ids of families and the names of protocols that a document refers to. */
export type Needs = { readonly families: readonly string[]; readonly protocols: readonly string[] };

export interface Catalog {
  /**
   * The protocols of the families that are needed, in the catalog's order.
   * @param needs Without it, all protocols. An unknown name gives all too, so that an error can list the known ones.
   */
  registry(needs?: Needs): Promise<Registry>;
  /** A built-in scenario. Loads only the scenario's own family. */
  scenario(id: string): Promise<Scenario | undefined>;
  /** All built-in scenarios, in the order of the gallery. */
  scenarios(): Promise<readonly Scenario[]>;
  families(): Promise<readonly FamilyDefinition[]>;
}

export function createCatalog(loaders: readonly FamilyLoader[]): Catalog {
  const loaded = new Map<FamilyLoader, FamilyDefinition>();
  const load = async (loader: FamilyLoader): Promise<FamilyDefinition> => {
    const { definition } = await loader.load();
    const family = loaded.get(loader) ?? completed(definition);
    loaded.set(loader, family);
    return family;
  };
  const scenariosOf = async (chosen: readonly FamilyLoader[]): Promise<Scenario[]> =>
    (await Promise.all(chosen.map(load))).flatMap(({ scenarios }) => scenarios);
  return {
    async registry(needs) {
      const families = await Promise.all((needs ? needed(loaders, needs) : loaders).map(load));
      return families.flatMap(({ protocols }) => protocols);
    },
    async scenario(id) {
      const scenarios = await scenariosOf(loaders.filter((family) => `${id}-`.startsWith(`${family.id}-`)));
      return scenarios.find((scenario) => scenario.id === id);
    },
    scenarios: () => scenariosOf(loaders),
    families: () => Promise.all(loaders.map(load)),
  };
}

function needed(loaders: readonly FamilyLoader[], { families, protocols }: Needs): readonly FamilyLoader[] {
  const found = [
    ...families.map((id) => loaders.find((loader) => loader.id === id)),
    ...protocols.map((name) => loaders.find((loader) => loader.protocols.includes(name))),
  ];
  return found.includes(undefined) ? loaders : loaders.filter((loader) => found.includes(loader));
}

/** Adds the family's id to each protocol, and the current revision to each scenario. */
function completed(family: FamilyDefinition): FamilyDefinition {
  return {
    ...family,
    protocols: family.protocols.map((entry) => ({ ...entry, family: family.id })),
    scenarios: family.scenarios.map(withRevision),
  };
}

/** A new scenario has no revision until `npm run pin` gives it one. */
function withRevision(scenario: Scenario): Scenario {
  const known: { readonly [id: string]: number } = revisions;
  const revision = known[scenario.id];
  return revision === undefined ? scenario : { ...scenario, revision };
}
