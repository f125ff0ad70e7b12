import type { FamilyViews, StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { folderOfProtocol } from '../../base/protocols/appearance.ts';

const families = Object.values(
  import.meta.glob<FamilyViews>('/workers/protocols/*/stage-views.ts', { eager: true, import: 'stageViews' }),
);
const named = new Map(families.flatMap((family) => Object.entries(family.named)));
const defaults = new Map(families.flatMap((family) => Object.entries(family.defaults)));

const NETWORK: StageView = { kind: 'network' };

/** The view that a scenario names, or else the default of its highest protocol. */
export function viewOfScenario({ id, processes }: Scenario): StageView {
  const usual = processes.map(({ protocol }) => defaults.get(folderOfProtocol(protocol))).findLast(Boolean);
  return named.get(id) ?? usual ?? NETWORK;
}
