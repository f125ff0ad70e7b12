/** The key `recorded`: how a scenario that was made of a capture or a trace compares with it. */
import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import {
  listPoolSizes,
  listOverloadedParts,
  listUnansweredParts,
  type PoolSize,
} from '../../../core/model/recorded.ts';
import { objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { itemsOf } from './reader.ts';

/** Properties that a recording does not show, and that are guessed. Each has the sentence `warning.guessed-NAME`. */
export const GUESSES = [
  'workers',
  'work',
  'rate',
  'groups',
  'producer',
  'sampling',
  'proxy',
  'causes',
  'hold',
  'parents',
  'retries',
  'background',
  'deliveries',
] as const;

const figures = {
  type: 'object',
  optional: true,
  fields: { rate: { type: 'text', optional: true }, latency: { type: 'text', optional: true } },
} as const;

const flow = { from: { type: 'text' }, to: { type: 'text' }, recorded: figures, simulated: figures } as const;

/** `curve`: the delays at `CURVE_PERCENTS`. */
const summary = {
  type: 'object',
  fields: {
    count: { type: 'integer' },
    failed: { type: 'integer' },
    p50: { type: 'text' },
    p99: { type: 'text' },
    curve: { type: 'text', optional: true },
  },
} as const;

/** `misses`: the model is off by more than 20%. */
const endpoint = {
  name: { type: 'text' },
  recorded: summary,
  simulated: summary,
  misses: { type: 'boolean', optional: true },
} as const;

/**
 * A limit has a `value` where queueing shows it. Otherwise `atLeast` is the peak use, and earlier releases assumed a
 * `value`. `held`: the time that one is held per request to the system, and `error`: its relative sampling error (two
 * standard errors). `given`: it was confirmed. `overloaded`: nearly all recorded requests waited.
 */
const workers = {
  name: { type: 'text' },
  value: { type: 'integer', optional: true },
  held: { type: 'text', optional: true },
  error: { type: 'number', minimum: 0, optional: true },
  atLeast: { type: 'integer', optional: true },
  given: { type: 'boolean', optional: true },
  overloaded: { type: 'boolean', optional: true },
} as const;

/** `count` of the `of` calls to a part went unanswered, without any error being recorded. */
const unanswered = { name: { type: 'text' }, count: { type: 'integer' }, of: { type: 'integer' } } as const;

export const recordedKey = {
  type: 'object',
  fields: {
    requestsPerS: { type: 'number', minimum: 0, optional: true },
    /** The traces state that they are sampled at one in this many. */
    sampled: { type: 'number', minimum: 1, optional: true },
    endpoints: { type: 'object', list: true, fields: endpoint, optional: true },
    workers: { type: 'object', list: true, fields: workers, optional: true },
    unanswered: { type: 'object', list: true, fields: unanswered, optional: true },
    compared: { type: 'object', list: true, fields: flow, optional: true },
    guessed: { type: 'text', list: true, choices: GUESSES, optional: true },
    /** The services whose instances are those of manifests, and those that the manifests lack. */
    deployed: { type: 'text', list: true, optional: true },
    notDeployed: { type: 'text', list: true, optional: true },
    leftOut: { type: 'text', list: true, optional: true },
    /** The number of spans whose names were masked. */
    masked: { type: 'integer', minimum: 0, optional: true },
  },
  default: null,
} as const;

const listOf = (value: Json | undefined): readonly Json[] => itemsOf(value, []).map(([item]) => item);
const textOf = (value: Json | undefined): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '–';

const naming = (key: ProtocolWarning['key'], list: Json | undefined): readonly ProtocolWarning[] =>
  listOf(list).length > 0 ? [{ key, args: { names: listOf(list).map(textOf) } }] : [];

function comparisonOf(written: Json): ProtocolWarning {
  const { from, to, recorded, simulated } = objectIn(written);
  const [there, here] = [objectIn(recorded), objectIn(simulated)];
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

function endpointWarnings(endpoints: readonly JsonObject[]): readonly ProtocolWarning[] {
  const names = endpoints.flatMap(({ name, misses }) => (misses === true ? textOf(name) : []));
  const compare = ({ name, recorded, simulated }: JsonObject): ProtocolWarning => {
    const both = (key: string): string => [recorded, simulated].map((side) => textOf(objectIn(side)[key])).join(' | ');
    return {
      key: 'warning.compared-endpoint',
      args: { name: textOf(name), p50: both('p50'), p99: both('p99'), count: both('count'), failed: both('failed') },
    };
  };
  return [...naming('warning.model-misses', names), ...endpoints.map(compare)];
}

function poolWarnings(sizes: readonly PoolSize[]): readonly ProtocolWarning[] {
  const list = (wanted: PoolSize['origin']): readonly string[] =>
    sizes.flatMap(({ name, value, origin, atLeast }) =>
      origin === wanted ? `${name}=${value}${atLeast === null ? '' : ` (≥ ${atLeast})`}` : [],
    );
  const [assumed, inferred] = [list('assumed'), list('inferred')];
  const names = sizes.flatMap(({ name, origin }) => (origin === 'unknown' ? name : []));
  const tooFew = sizes.flatMap(({ name, kind, value, atLeast }) =>
    kind !== 'requests' && atLeast !== null && value !== null && value < atLeast
      ? ({ key: 'warning.too-few-workers', args: { name, value, atLeast } } as const)
      : [],
  );
  return [
    ...tooFew,
    ...(assumed.length > 0 ? [{ key: 'warning.assumed-workers', args: { assumed } } as const] : []),
    ...(inferred.length > 0 ? [{ key: 'warning.inferred-workers', args: { inferred } } as const] : []),
    ...naming('warning.unknown-limits', names),
  ];
}

export function recordedWarnings(document: JsonObject): readonly ProtocolWarning[] {
  const { compared, endpoints, guessed, leftOut, deployed, notDeployed, masked, sampled } = objectIn(
    document['recorded'],
  );
  return [
    ...listUnansweredParts(document).map((args) => ({ key: 'warning.unanswered', args }) as const),
    ...endpointWarnings(listOf(endpoints).map(objectIn)),
    ...naming('warning.overloaded-recording', listOverloadedParts(document)),
    ...poolWarnings(listPoolSizes(document)),
    ...listOf(compared).map(comparisonOf),
    ...GUESSES.filter((guess) => listOf(guessed).includes(guess)).map(
      (guess) => ({ key: `warning.guessed-${guess}`, args: {} }) as const,
    ),
    ...(typeof sampled === 'number' ? [{ key: 'warning.sampled', args: { sampled } } as const] : []),
    ...naming('warning.deployed', deployed),
    ...naming('warning.not-deployed', notDeployed),
    ...naming('warning.not-simulated', leftOut),
    ...(typeof masked === 'number' ? [{ key: 'warning.spans-masked', args: { count: masked } } as const] : []),
  ];
}
