import { isObject } from '../../../core/util/json.ts';
import { dataLabel, dataText, valueText } from '../../shared/layers/command-text.ts';
import type { Entry } from './state.ts';

/** A log entry as a short text, such as `x ← 3`. It has field names and values only, so it needs no translation. */
export function commandText(entry: Entry): string {
  switch (entry.kind) {
    case 'no-op':
      return 'no-op';
    case 'configuration': {
      const { voters, votersOld } = entry.configuration;
      return votersOld.length === 0 ? `{${voters.join(', ')}}` : `{${votersOld.join(', ')}} + {${voters.join(', ')}}`;
    }
    case 'command':
      return dataText(entry.data);
  }
}

/**
 * A log entry's label in a panel or a chart. An object with a `kind`, such as a Kafka metadata record, is shown as
 * `kind name=value …`; the event log keeps the JSON, because scripts read that.
 */
export function commandLabel(entry: Entry): string {
  const written = entry.kind === 'command' ? dataLabel(entry.data) : commandText(entry);
  if (entry.kind !== 'command' || !isObject(entry.data) || written !== valueText(entry.data)) return written;
  const { kind, ...fields } = entry.data;
  return typeof kind === 'string'
    ? [
        kind,
        ...Object.keys(fields)
          .sort()
          .map((name) => `${name}=${valueText(fields[name])}`),
      ].join(' ')
    : written;
}
