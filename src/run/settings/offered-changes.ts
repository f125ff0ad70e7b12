import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Translate } from '../../base/i18n/text.ts';
import { controlsOf } from './catalogue.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** A role that a node can be given with one click, and the intervention that gives the role. */
export type OfferedChange = { readonly id: string; readonly name: string; readonly action: Intervention };

/** The roles that a node can be given with one click, such as the source of paths. */
export function offeredChangesAt(scenario: Scenario, node: NodeId, text: Translate): readonly OfferedChange[] {
  return [...new Set(scenario.processes.map(({ protocol }) => protocol))].flatMap((process) =>
    controlsOf(scenario, process)
      .filter(({ here }) => here)
      .map(({ setting }) => ({
        id: setting,
        name: text(runtimeKey(`setting.${setting}.here`)),
        action: { kind: 'configure', process, set: { [setting]: node } },
      })),
  );
}
