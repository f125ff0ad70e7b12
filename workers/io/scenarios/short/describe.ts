/** The data that the page needs to edit a scenario as a sheet of parts or as text. */
import type { KindOfPart, ShortForm } from '../../../core/contract/types.ts';
import { withPartPositions, type PartPositions } from '../../../core/model/part-positions.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import type { Scenario, Source } from '../../../core/model/scenario.ts';
import { autoscalingSettings, callOptions, kindNames, partKinds } from '../../../protocols/systems/parts/kinds.ts';
import { InputError } from '../../text/input-error.ts';
import { partsByNode } from './part-nodes.ts';
import { shortened } from './shorten.ts';
import { partRanges, readShort, writeShort } from './yaml.ts';

export { expandShort } from './expand.ts';
export { keepsText, loadShort, restoreCut } from './yaml.ts';

/** As JSON, which leaves out the functions of a declaration. */
const kinds: readonly KindOfPart[] = JSON.parse(
  JSON.stringify(
    kindNames.map((name) => {
      const { icon, hue, settings, countedBy, arrows, hasSteps } = partKinds[name];
      return {
        name,
        icon,
        hue,
        settings,
        countedBy,
        arrows,
        ...(name === 'balancer' && { forwards: true }),
        ...(hasSteps && { callOptions }),
        ...(name === 'service' && { autoscaling: autoscalingSettings }),
      };
    }),
  ),
);

export function shortFormOf(
  scenario: Scenario,
  registry: Registry,
  positions?: PartPositions,
  earlier?: Source,
): ShortForm {
  const source = shortened(withPartPositions(scenario, positions), registry, earlier);
  const text = writeShort(source);
  const parts = partsByNode(scenario);
  const form = { document: source.document, text, kinds, parts, ranges: {}, problems: [], instances: [] };
  try {
    const ranges = partRanges(text);
    return { ...form, ranges, instances: readShort(text, registry).instances };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { ...form, problems: error.problem.placed ?? [] };
  }
}
