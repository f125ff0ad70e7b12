import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import { omitted } from './reader.ts';
import { actionOf, eventsOf } from './shorten.ts';
import { writeOnOneLine } from './write.ts';

/** The key `events` of a scenario file, on one line. */
export function writeEventsLine(interventions: readonly AddressedIntervention[], registry: Registry): string {
  // A cut is at the middle of its link unless the event gives a position.
  const events = eventsOf(interventions, (action) =>
    omitted(actionOf(action, registry), action.kind === 'cut' && action.position === 0.5 ? ['position'] : []),
  );
  return `events: ${writeOnOneLine(events)}`;
}
