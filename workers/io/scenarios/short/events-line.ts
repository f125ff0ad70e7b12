import { withoutTarget, type AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import { objectIn, type Json } from '../../../core/util/json.ts';
import { omitted } from './reader.ts';
import { actionOf, eventsOf } from './shorten.ts';
import { writeOnOneLine } from './write.ts';

/** The key `events` of a scenario file, on one line. @param updated the part whose new revision is a rolling update */
export function writeEventsLine(
  interventions: readonly AddressedIntervention[],
  registry: Registry,
  updated?: string,
): string {
  // A cut is at the middle of its link unless the event gives a position.
  const events = eventsOf(interventions.map(withoutTarget), (action) =>
    omitted(actionOf(action, registry), action.kind === 'cut' && action.position === 0.5 ? ['position'] : []),
  );
  const named = (event: Json): Json => {
    const { at = 0, set } = objectIn(event);
    return updated && 'revision' in objectIn(set) ? { at, 'rolling-update': updated } : event;
  };
  return `events: ${writeOnOneLine([events].flat().map(named))}`;
}
