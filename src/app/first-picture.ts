/** For the build (`workers/dev/tools/prefetch.js`): which modules the first picture of each built-in scenario loads. */
import type { Family } from '../../workers/core/model/presentation/family.ts';
import type { Scenario } from '../../workers/core/model/scenario.ts';
import { kindsIn, loadAppearances } from '../base/protocols/appearance.ts';
import { FIRST_SCENARIO } from '../run/persistence/route.ts';
import { slidersOf } from '../run/settings/sliders.ts';
import { planLanes } from '../stage/lanes/plan.ts';
import { hasTickets } from '../stage/lanes/rows.ts';

const families = import.meta.glob<Family>('/workers/protocols/*/scenarios.ts', { eager: true, import: 'family' });
const definitions = Object.keys(import.meta.glob('/workers/protocols/**/definition.ts'));

/** The module that a scenario with a `source` loads. */
const SHORT_FORM = '/workers/io/scenarios/short/source.ts';

/** A family's `first` scenario loads its own module in place of the family. */
const OWN_MODULES = new Map([
  [FIRST_SCENARIO, '/workers/protocols/routing/scenarios/abilene.ts'],
  ['broker-same-job', '/workers/protocols/brokers/scenarios/same-job.ts'],
  ['system-checkout', '/workers/protocols/systems/scenarios/checkout.ts'],
]);

const LAPTOP = { width: 1000, height: 500 };

type Modules = { readonly page: readonly string[]; readonly worker: readonly string[] };

/** The modules to prefetch for a scenario. A module missing here still loads, only later. */
function modulesOf(scenario: Scenario, family: string): Modules {
  const exchanged = scenario.parameters.flatMap(({ exchanges, choices = [] }) => (exchanges ? choices : []));
  const names = new Set([...scenario.processes.map(({ protocol }) => protocol), ...exchanged]);
  const own = definitions.filter((path) => names.has(path.split('/').at(-2)!));
  const appearances = own.flatMap((path) =>
    ['appearance.ts', 'text.en.ts', '../text.en.ts', '../../text.en.ts'].map(
      (file) => new URL(file, `file://${path}`).pathname,
    ),
  );
  const { nodes, links } = scenario.topology;
  const kinds = kindsIn(scenario);
  const hasTiers = nodes[0]?.column !== undefined;
  const hasLanes = [...kinds.values()].some(({ column }) => column !== undefined);
  return {
    page: [
      ...appearances,
      ...(hasLanes ? ['/src/stage/lanes/mount-lanes.ts'] : []),
      ...(hasTickets(scenario) ? ['/src/stage/lanes/band.ts'] : []),
      ...(hasTiers ? ['/src/stage/lanes/tiers.ts'] : []),
      ...(hasTiers || planLanes(kinds, links, LAPTOP) ? [] : ['/src/stage/layout/layout.ts']),
      ...(scenario.opening.beside ? ['/src/panels/compare/second-run.ts'] : []),
    ],
    worker: ['/workers/service/simulator.worker.ts', family, ...(scenario.source ? [SHORT_FORM] : []), ...own],
  };
}

await loadAppearances();

/** The default scenario, the modules to prefetch by scenario id, and in that order the numbers of sliders. */
export default {
  withoutAddress: FIRST_SCENARIO,
  modules: new Map(
    Object.entries(families).flatMap(([path, { scenarios }]) =>
      scenarios.map((scenario) => [scenario.id, modulesOf(scenario, OWN_MODULES.get(scenario.id) ?? path)]),
    ),
  ),
  sliders: Object.values(families).flatMap(({ scenarios }) => scenarios.map((each) => slidersOf(each).length)),
};
