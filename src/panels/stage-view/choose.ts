import type { FamilyViews, StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { folderOfProtocol } from '../../base/protocols/appearance.ts';
import { branchWithAncestors } from '../../run/state/branches.ts';
import type { SessionState } from '../../run/state/types.ts';

const families = Object.values(
  import.meta.glob<FamilyViews>('/workers/protocols/*/stage-views.ts', { eager: true, import: 'stageViews' }),
);
const named = new Map(families.flatMap((family) => Object.entries(family.named)));
const defaults = new Map(families.flatMap((family) => Object.entries(family.defaults)));
const ofSettings = new Map(families.flatMap((family) => Object.entries(family.ofSettings ?? {})));

const NETWORK: StageView = { kind: 'network' };

const SEQUENCE: StageView = { kind: 'sequence' };
/** A network of more nodes needs the whole stage, unless its scenario names a view. */
const SHARING_MAX = 12;

/** The view that a scenario names, or else the default of its highest protocol. */
export function viewOfScenario(scenario: Scenario): StageView {
  return scenario.view ?? named.get(scenario.id) ?? defaultView(scenario);
}

/** The view for the latest of the user's changed settings that has one. */
export function viewOfSettings({ branches, branch }: SessionState): StageView | undefined {
  const changed = branchWithAncestors(branches, branch)
    .flatMap(({ edit }) => (edit?.kind === 'add' && edit.do.kind === 'configure' ? edit.do : []))
    .flatMap(({ process, set }) => Object.keys(set).map((setting) => ofSettings.get(process)?.[setting]));
  return changed.find(Boolean);
}

function defaultView({ processes, topology: { nodes }, runs }: Scenario): StageView {
  // A sheet must not shrink under the hand that draws on it.
  if (runs || nodes.length > SHARING_MAX) return NETWORK;
  const view = processes.map(({ protocol }) => defaults.get(folderOfProtocol(protocol))).findLast(Boolean) ?? NETWORK;
  return view.kind === NETWORK.kind && nodes.length === 2 ? SEQUENCE : view;
}
