/**
 * Replaces `io/scenarios/short/source.ts` in the built worker (see vite.config.ts), to keep the code for short-form
 * (user-written) scenarios out of the initial bundle. The catalog loads the real module, together with the
 * protocols of such a scenario. It also replaces `short/maelstrom.ts`, which a system does not need, and
 * `instances.ts`, which only a user's actions need.
 */
import type * as Instances from '../io/scenarios/instances.ts';
import type * as Maelstrom from '../io/scenarios/short/maelstrom.ts';
import type * as Source from '../io/scenarios/short/source.ts';
import type { Catalog } from '../protocols/catalog.ts';

let loaded: typeof Source | null = null;
let instances: typeof Instances | null = null;
let maelstrom: typeof Maelstrom | null = null;

async function loadShortForm(isBuiltin = false): Promise<void> {
  loaded = await import('../io/scenarios/short/source.ts');
  if (!isBuiltin) instances = await import('../io/scenarios/instances.ts');
}

async function loadMaelstrom(): Promise<void> {
  maelstrom = await import('../io/scenarios/short/maelstrom.ts');
}

export function withShortForm(catalog: Catalog): Catalog {
  return {
    ...catalog,
    loadShortForm,
    protocols: async (names) =>
      (await Promise.all([catalog.protocols(names), names.includes('maelstrom') && loadMaelstrom()]))[0],
    registry: async (needs) => (await Promise.all([catalog.registry(needs), loadShortForm(), loadMaelstrom()]))[0],
  };
}

function shortForm(): typeof Source {
  if (!loaded) throw new Error('The short form is needed before it has been loaded');
  return loaded;
}

export const completedTest: typeof Maelstrom.completedTest = (...args) => maelstrom!.completedTest(...args);
export const withDefaultsOfTest: typeof Maelstrom.withDefaultsOfTest = (...args) =>
  maelstrom!.withDefaultsOfTest(...args);
export const expansionOf: typeof Source.expansionOf = (scenario, registry) =>
  scenario.source ? shortForm().expansionOf(scenario, registry) : null;
export const sourceWarnings: typeof Source.sourceWarnings = (scenario, registry) =>
  scenario.source ? shortForm().sourceWarnings(scenario, registry) : [];
export const withSource: typeof Source.withSource = (...args) => shortForm().withSource(...args);
export const withSourceSettings: typeof Source.withSourceSettings = (...args) =>
  shortForm().withSourceSettings(...args);
export const ratesAtLoad: typeof Source.ratesAtLoad = (...args) => shortForm().ratesAtLoad(...args);
export const transportBugsOf: typeof Source.transportBugsOf = (scenario, registry) =>
  scenario.source ? shortForm().transportBugsOf(scenario, registry) : [];
export const withActionsAgain: typeof Instances.withActionsAgain = (all, ...args) =>
  instances?.withActionsAgain(all, ...args) ?? all;
export const partOfInstance: typeof Source.partOfInstance = (...args) => shortForm().partOfInstance(...args);
export const partsByNode: typeof Source.partsByNode = (scenario) =>
  scenario.source ? shortForm().partsByNode(scenario) : {};
