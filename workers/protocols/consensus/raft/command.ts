import { isObject } from '../../../core/util/json.ts';
import { dataText, valueText } from '../../shared/layers/command-text.ts';
import type { Entry } from './state.ts';

/**
 * An entry in a few characters, such as `x ← 3`. It names fields and values only, so it is the same in every language.
 */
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
 * An entry in a panel or a chart. A record with a `kind`, such as Kafka's metadata, is `kind name=value …` there; notes
 * keep its JSON, which scripts read.
 */
export function commandLabel(entry: Entry): string {
  const written = commandText(entry);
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
