/** The key `recorded`: how a scenario that was made of a capture or a trace compares with it. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Json } from '../../../core/util/json.ts';
import { itemsOf, objectOf } from './reader.ts';

/** What a recording does not show. Each has the sentence `warning.guessed-NAME`. */
export const GUESSES = ['workers', 'work', 'rate', 'groups', 'producer'] as const;

const figures = {
  type: 'object',
  optional: true,
  fields: { rate: { type: 'text', optional: true }, latency: { type: 'text', optional: true } },
} as const;

const flow = { from: { type: 'text' }, to: { type: 'text' }, recorded: figures, simulated: figures } as const;

export const recordedKey = {
  type: 'object',
  fields: {
    compared: { type: 'object', list: true, fields: flow, optional: true },
    guessed: { type: 'text', list: true, choices: GUESSES, optional: true },
    leftOut: { type: 'text', list: true, optional: true },
  },
  default: null,
} as const;

const listOf = (value: Json | undefined): readonly Json[] => itemsOf(value, []).map(([item]) => item);
const textOf = (value: Json | undefined): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '–';

function comparisonOf(written: Json): ProtocolWarning {
  const { from, to, recorded, simulated } = objectOf(written);
  const [there, here] = [objectOf(recorded), objectOf(simulated)];
  const args = {
    from: textOf(from),
    to: textOf(to),
    rate: textOf(there['rate']),
    latency: textOf(there['latency']),
    simulatedRate: textOf(here['rate']),
    simulatedLatency: textOf(here['latency']),
  };
  return { key: 'warning.compared', args };
}

export function recordedWarnings(recorded: Json | undefined): readonly ProtocolWarning[] {
  const { compared, guessed, leftOut } = objectOf(recorded);
  const names = listOf(leftOut).map(textOf);
  return [
    ...listOf(compared).map(comparisonOf),
    ...GUESSES.filter((guess) => listOf(guessed).includes(guess)).map(
      (guess) => ({ key: `warning.guessed-${guess}`, args: {} }) as const,
    ),
    ...(names.length > 0 ? [{ key: 'warning.not-simulated', args: { names } } as const] : []),
  ];
}
