/** Loads protocols and scenarios when they are needed. The worker and the command line are each given one catalog. */
import type { Family } from '../core/model/presentation/family.ts';
import type { FamilySteps } from '../core/model/presentation/key-steps.ts';
import type { FamilyDefinition, ProtocolEntry, Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { CodePermission } from '../core/model/fault.ts';
import revisions from './revisions/current.json' with { type: 'json' };

/** A family's metadata and loaders, available before its code is loaded. */
export type FamilyLoader = {
  /** The ids of the family's scenarios begin with this id. */
  readonly id: string;
  readonly scenarios: () => Promise<{ readonly family: Family }>;
  /** A scenario that does not wait for the rest of its family: the first screen, or the one with the most code. */
  readonly first?: { readonly id: string; readonly load: () => Promise<Scenario> };
  readonly keySteps?: () => Promise<{ readonly keySteps: FamilySteps }>;
  /** By the protocol's name. */
  readonly protocols: { readonly [name: string]: () => Promise<ProtocolEntry> };
};

/** The ids of families and the names of protocols that a document refers to. */
export type Needs = { readonly families: readonly string[]; readonly protocols: readonly string[] };

export interface Catalog {
  /**
   * The protocols of the families that are needed, in the catalog's order.
   * @param needs Without it, all protocols. An unknown name gives all too, so that an error can list the known ones.
   */
  registry(needs?: Needs): Promise<Registry>;
  /** These protocols without the rest of their families, in the catalog's order. */
  protocols(names: readonly string[]): Promise<Registry>;
  /** A built-in scenario. Loads at most the scenarios of its family, and no protocol. */
  scenario(id: string): Promise<Scenario | undefined>;
  /** All built-in scenarios, in the order of the gallery. */
  scenarios(): Promise<readonly Scenario[]>;
  families(): Promise<readonly FamilyDefinition[]>;
  /** The wording of key steps in these families, and in the families of these protocols. */
  keySteps(needs: Needs): Promise<FamilySteps>;
  /** Loads the code that expands a scenario's `source`. Absent if that code is always loaded. */
  loadShortForm?(isBuiltin?: boolean): Promise<void>;
  /** Whether an algorithm's source may be loaded. Absent: any may. */
  mayRun?(code: string): Promise<CodePermission>;
}

export function createCatalog(loaders: readonly FamilyLoader[]): Catalog {
  const revised = once(async (scenario: Scenario) => withRevision(scenario));
  const familyOf = once(async (loader: FamilyLoader): Promise<Family> => {
    const { family } = await loader.scenarios();
    return { ...family, scenarios: await Promise.all(family.scenarios.map(revised)) };
  });
  const all = loaders.flatMap(({ id, protocols }) =>
    Object.entries(protocols).map(([name, load]) => ({ family: id, name, load })),
  );
  const entryOf = once(async ({ family, load }: (typeof all)[number]) => ({ ...(await load()), family }));
  const protocolsOf = (chosen: readonly FamilyLoader[]): Promise<Registry> =>
    Promise.all(all.filter(({ family }) => chosen.some(({ id }) => id === family)).map(entryOf));
  const scenariosOf = async (chosen: readonly FamilyLoader[]): Promise<Scenario[]> =>
    (await Promise.all(chosen.map(familyOf))).flatMap(({ scenarios }) => scenarios);
  return {
    registry: (needs) => protocolsOf(needs ? needed(loaders, needs) : loaders),
    protocols: (names) => Promise.all(all.filter(({ name }) => names.includes(name)).map(entryOf)),
    async scenario(id) {
      const first = loaders.find((loader) => loader.first?.id === id)?.first;
      if (first) return revised(await first.load());
      const scenarios = await scenariosOf(loaders.filter((family) => `${id}-`.startsWith(`${family.id}-`)));
      return scenarios.find((scenario) => scenario.id === id);
    },
    scenarios: () => scenariosOf(loaders),
    keySteps: (needs) => loadKeySteps(loaders, needs),
    families: () =>
      Promise.all(
        loaders.map(async (loader) => ({ ...(await familyOf(loader)), protocols: await protocolsOf([loader]) })),
      ),
  };
}

async function loadKeySteps(loaders: readonly FamilyLoader[], needs: Needs): Promise<FamilySteps> {
  const used = loaders.filter(
    ({ id, protocols }) => needs.families.includes(id) || needs.protocols.some((name) => name in protocols),
  );
  const loaded = await Promise.all(used.map(async (loader) => (await loader.keySteps?.())?.keySteps));
  return {
    sentences: Object.assign({}, ...loaded.map((each) => each?.sentences)),
    tracers: Object.assign({}, ...loaded.map((each) => each?.tracers)),
    labels: Object.assign({}, ...loaded.map((each) => each?.labels)),
    named: Object.assign({}, ...loaded.map((each) => each?.named)),
  };
}

/** Keeps the first result for each key. A failed load is not kept. */
function once<Key, Value>(load: (key: Key) => Promise<Value>): (key: Key) => Promise<Value> {
  const loaded = new Map<Key, Value>();
  return async (key) => {
    if (!loaded.has(key)) {
      const value = await load(key);
      loaded.set(key, loaded.get(key) ?? value);
    }
    return loaded.get(key)!;
  };
}

function needed(loaders: readonly FamilyLoader[], { families, protocols }: Needs): readonly FamilyLoader[] {
  const found = [
    ...families.map((id) => loaders.find((loader) => loader.id === id)),
    ...protocols.map((name) => loaders.find((loader) => Object.hasOwn(loader.protocols, name))),
  ];
  return found.includes(undefined) ? loaders : loaders.filter((loader) => found.includes(loader));
}

/** A new scenario has no revision until `npm run pin` gives it one. */
function withRevision(scenario: Scenario): Scenario {
  const known: { readonly [id: string]: number } = revisions;
  const revision = known[scenario.id];
  return revision === undefined ? scenario : { ...scenario, revision };
}
