/** The JSON Schema of the short form, made of the declarations by which that form is read. */
import { stageViewKinds } from '../../core/model/presentation/stage-view.ts';
import { TEMPORARY_KINDS } from '../scenarios/short/temporary-faults.ts';
import { ROLLING_RESTART, ROLLING_UPDATE, rollingRestartSettings } from '../scenarios/short/rolling-restart.ts';
import { clientKeys } from '../scenarios/short/clients.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Fields, Settings, Shape } from '../../core/model/setting.ts';
import { quantityOf } from '../../core/model/units.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { autoscalingSettings, callOptions, kindNames, partKinds } from '../../protocols/systems/parts/kinds.ts';
import { clockSettings, eventKinds } from '../scenarios/short/events.ts';
import { suggestedViews } from '../../core/model/presentation/suggestion.ts';
import { openingKeys, plainKeys, TEXT_KEYS } from '../scenarios/short/expand.ts';
import { directionSettings, linkValues, pairValues, SHAPES } from '../scenarios/short/links.ts';
import { runnablesOf } from '../scenarios/short/run.ts';
import { mayBeUnlimited, writtenValue } from '../scenarios/short/values.ts';
import { schemaOfOne } from './settings-schema.ts';

const reference = (name: string): JsonObject => ({ $ref: `#/definitions/${name}` });
const listOf = (items: JsonObject): JsonObject => ({ type: 'array', items });
const oneOrList = (item: JsonObject): JsonObject => ({ anyOf: [item, listOf(item)] });
const tableOf = (value: JsonObject): JsonObject => ({ type: 'object', additionalProperties: value });

/** A key without a value counts as an empty object. */
function objectOf(properties: JsonObject, required: readonly string[] = []): JsonObject {
  return {
    type: ['object', 'null'],
    properties,
    ...(required.length > 0 && { required }),
    additionalProperties: false,
  };
}

const name: JsonObject = { type: ['string', 'number'] };
const names = oneOrList(name);
const count: JsonObject = { type: 'integer', minimum: 1 };

function schemaOfItem(shape: Shape, key: string): JsonObject {
  if (shape.type === 'json' || shape.type === 'variant') return {};
  if (shape.type === 'object') return objectOf(propertiesOf(shape.fields));
  if (shape.orBoolean) return { anyOf: [reference('duration'), { type: 'boolean' }] };
  const quantity = quantityOf(shape, key);
  if (quantity === 'duration') return reference('duration');
  if (quantity !== null) return { anyOf: [schemaOfOne(shape), reference('withUnit')] };
  if (mayBeUnlimited(shape, key)) return { anyOf: [schemaOfOne(shape), { const: 'unlimited' }] };
  // YAML reads the choice `1` as a number.
  if (shape.choices) {
    return { enum: shape.choices.flatMap((choice) => (/^-?\d+$/.test(choice) ? [choice, Number(choice)] : [choice])) };
  }
  return shape.type === 'text' || shape.type === 'node' ? name : schemaOfOne(shape);
}

function propertiesOf(settings: Settings | Fields): JsonObject {
  const entries = Object.entries<Settings[string] | Fields[string]>(settings).map(([key, shape]) => {
    const item = schemaOfItem(shape, key);
    const schema = 'list' in shape ? oneOrList(item) : item;
    if (!('default' in shape)) return [key, schema];
    const orNull = shape.default === null ? { anyOf: [schema, { type: 'null' }] } : schema;
    return [key, { ...orNull, default: writtenValue(shape, shape.default, key) }];
  });
  return Object.fromEntries(entries);
}

function parts(): JsonObject {
  const ofKinds = kindNames.map((kind) => {
    const arrows = Object.fromEntries(Object.keys(partKinds[kind].arrows).map((arrow) => [arrow, names]));
    const plain = propertiesOf(partKinds[kind].settings);
    const or = (key: string, other: JsonObject): JsonObject =>
      key in plain ? { [key]: { anyOf: [plain[key]!, other] } } : {};
    const point = objectOf({ at: reference('duration'), rate: plain['rate'] ?? {} }, ['at', 'rate']);
    const properties = {
      is: { const: kind },
      region: names,
      ...arrows,
      ...plain,
      ...or('work', reference('work')),
      ...(kind === 'clients' && {
        ...or('rate', listOf(point)),
        ...or('trace', { type: 'string' }),
        calls: { anyOf: [names, tableOf({})] },
      }),
      ...(kind === 'service' && or('count', objectOf(propertiesOf(autoscalingSettings), ['max']))),
      ...(partKinds[kind].hasSteps && { steps: reference('steps'), endpoints: tableOf(reference('steps')) }),
    };
    return objectOf(properties, ['is']);
  });
  return tableOf({ anyOf: [{ enum: kindNames }, ...ofKinds] });
}

function steps(): JsonObject {
  const work = objectOf({ work: reference('work'), errors: {} }, ['work']);
  const parallel = objectOf({ parallel: listOf(reference('call')) }, ['parallel']);
  return oneOrList({ anyOf: [work, reference('call'), parallel, objectOf({ publish: name }, ['publish'])] });
}

function links(): JsonObject {
  const values = propertiesOf(linkValues);
  const ends = { ...listOf(names), minItems: 2, maxItems: 2 };
  const withCost = { type: 'array', items: [names, names, { type: 'number', minimum: 0 }], minItems: 3, maxItems: 3 };
  const back = objectOf(propertiesOf(directionSettings));
  const pairs = listOf({
    anyOf: [ends, withCost, objectOf({ ends, id: name, back, ...propertiesOf(pairValues) }, ['ends'])],
  });
  const shape = { enum: SHAPES };
  return {
    anyOf: [shape, pairs, objectOf({ shape, within: objectOf(values), between: objectOf(values), pairs, ...values })],
  };
}

function run(registry: Registry): JsonObject {
  const runnables = [...runnablesOf(registry)];
  const settings = runnables.map(([key, { entry }]) => [
    key,
    objectOf({ on: names, cluster: name, ...propertiesOf(entry.settings) }),
  ]);
  return { anyOf: [{ enum: runnables.map(([key]) => key) }, objectOf(Object.fromEntries(settings))] };
}

function event(): JsonObject {
  const common = {
    at: reference('duration'),
    id: name,
    done: { type: 'integer' },
    order: { type: 'integer' },
    target: { type: 'object' },
  };
  const values = propertiesOf({ ...linkValues, ...clockSettings });
  const ofKinds = Object.entries(eventKinds).map(([kind, { keys }]) => {
    const own = keys.map((key) => [key, (kind === 'damage' ? undefined : values[key]) ?? {}]);
    const lasts = TEMPORARY_KINDS.includes(kind) && { for: reference('duration') };
    return objectOf({ ...common, ...lasts, [kind]: {}, ...Object.fromEntries(own) }, [kind]);
  });
  const rolling = objectOf({ ...common, [ROLLING_RESTART]: names, ...propertiesOf(rollingRestartSettings) }, [
    ROLLING_RESTART,
  ]);
  return {
    anyOf: [
      ...ofKinds,
      rolling,
      objectOf({ ...common, [ROLLING_UPDATE]: names }, [ROLLING_UPDATE]),
      objectOf({ ...common, do: { type: 'object' } }, ['do']),
    ],
  };
}

function slider(text: JsonObject): JsonObject {
  const amount = { anyOf: [{ type: 'number' }, reference('withUnit')] };
  const range = { from: amount, to: amount, step: amount };
  const look = { label: text, unit: { type: ['string', 'object'] }, hue: { enum: [1, 2, 3] } };
  const item = { type: 'integer', minimum: 0 };
  return objectOf({ setting: { type: 'string' }, item, ...range, ...look }, ['setting', 'from', 'to']);
}

function suggestion(label: JsonObject): JsonObject {
  return objectOf({
    label,
    set: { type: 'object' },
    bugs: oneOrList(name),
    seed: { type: 'integer', minimum: 0 },
    without: oneOrList(name),
    at: { anyOf: [reference('duration'), { type: 'object' }] },
    do: oneOrList({ anyOf: [reference('event'), objectOf({ 'drop-message': name })] }),
    later: listOf({ type: 'object', required: ['after', 'do'] }),
    within: reference('duration'),
    select: name,
    open: { enum: suggestedViews },
    expect: oneOrList({ anyOf: [{ type: 'string' }, { type: 'object' }] }),
    answer: label,
    figures: oneOrList({ type: 'object', required: ['name'] }),
    steps: oneOrList({ type: 'object' }),
    stepsBefore: oneOrList({ type: 'object' }),
  });
}

/** Draft 7, which editors of YAML know best. */
export function shortSchema(registry: Registry): JsonObject {
  const text = { anyOf: [name, objectOf({ en: name, zh: name })] };
  const request = { at: reference('duration'), request: {}, on: names, process: name };
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'Netsplit scenario, short form',
    ...objectOf({
      ...Object.fromEntries(TEXT_KEYS.map((key) => [key, text])),
      parts: parts(),
      nodes: { anyOf: [count, tableOf(count), listOf({ anyOf: [name, { type: 'object', required: ['id'] }] })] },
      regions: tableOf({ anyOf: [names, { type: 'null' }] }),
      links: links(),
      code: { type: 'string', description: 'The source of an algorithm, or the name of its .js or .ts file.' },
      clients: { anyOf: [{ type: 'integer', minimum: 0 }, objectOf(propertiesOf(clientKeys))] },
      run: oneOrList(reference('run')),
      events: oneOrList({ allOf: [reference('event'), { type: 'object', required: ['at'] }] }),
      failures: oneOrList({ type: 'object', properties: { every: name, for: name }, required: ['every'] }),
      expect: oneOrList({ type: 'string' }),
      positions: tableOf({ ...listOf({ type: 'number' }), minItems: 2, maxItems: 2 }),
      accept: oneOrList({ anyOf: [name, listOf(name)] }),
      suggestion: suggestion(text),
      workload: oneOrList(objectOf(request, ['at', 'request', 'on'])),
      bugs: oneOrList({ enum: [...new Set(registry.flatMap(({ bugs }) => bugs.map((bug) => bug.name)))] }),
      opening: objectOf(propertiesOf(openingKeys)),
      allows: { type: 'object' },
      view: { anyOf: [{ enum: stageViewKinds }, { type: 'object', properties: { kind: { enum: stageViewKinds } } }] },
      sliders: oneOrList(slider(text)),
      ...propertiesOf(plainKeys),
    }),
    definitions: {
      duration: { anyOf: [{ const: 0 }, { type: 'string', pattern: '^[+-]?[0-9.]+ *(ns|us|µs|μs|ms|s|min|h)$' }] },
      withUnit: { type: 'string', pattern: '^[+-]?[0-9.]+ *[^0-9 ]+$' },
      work: {
        anyOf: [reference('duration'), tableOf({ anyOf: [reference('duration'), tableOf({ type: 'number' })] })],
      },
      call: {
        anyOf: [
          name,
          objectOf(
            { call: name, otherwise: reference('call'), undo: reference('call'), ...propertiesOf(callOptions) },
            ['call'],
          ),
        ],
      },
      steps: steps(),
      run: run(registry),
      event: event(),
    },
  };
}
