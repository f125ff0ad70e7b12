import * as v from 'valibot';
import { EXPECTATION_LENGTH_MAX, EXPECTATIONS_MAX } from '../../core/model/expectation.ts';
import { FILTER_LENGTH_MAX } from '../../core/model/filter.ts';
import { CONDITIONS_MAX } from '../../core/model/presentation/lesson.ts';
import { summaryFields } from '../../core/model/headline.ts';
import { KEY_STEPS_MAX } from '../../core/model/presentation/key-steps.ts';
import { SLIDER_STEPS_MAX, SLIDERS_MAX } from '../../core/model/presentation/slider.ts';
import { stageViewKinds } from '../../core/model/presentation/stage-view.ts';
import { suggestedViews } from '../../core/model/presentation/suggestion.ts';
import { SECOND } from '../../core/model/time.ts';
import { dropMessage, fact, inEachLanguage, number, soughtMoment, words } from './condition-schema.ts';
import { LINKS_MAX, NODES_MAX } from '../graphs/limits.ts';
import {
  amount,
  clockDrift,
  clockOffset,
  degrees,
  json,
  jsonObject,
  list,
  name,
  object,
  place,
  probability,
  time,
  whole,
} from '../text/validate.ts';

/** Processes, workload and interventions that a document may hold: far beyond what a person writes. */
export const ENTRIES_MAX = 100_000;
export const PARAMETERS_MAX = 200;
/** Characters of a scenario in the short form. */
export const SOURCE_LENGTH_MAX = 2_000_000;

const sentence = v.pipe(v.string(), v.maxLength(2_000, 'value.id'));
const scenarioText = object({ title: sentence, watch: sentence, try: sentence });

const coordinate = v.pipe(v.number(), v.finite());

const label = v.pipe(v.string(), v.maxLength(500, 'value.id'));

export const nodeSpec = object({
  id: name,
  label,
  name: v.exactOptional(v.pipe(v.string(), v.maxLength(500, 'value.id'))),
  position: v.exactOptional(object({ longitude: degrees(180), latitude: degrees(90) })),
  drawn: v.exactOptional(object({ x: coordinate, y: coordinate })),
  column: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(1000))),
  region: v.exactOptional(label),
  clock: v.exactOptional(object({ offset: clockOffset, drift: clockDrift })),
});

const directionEntries = {
  cost: amount,
  latency: time,
  jitter: time,
  bandwidth: amount,
  queue: whole,
  loss: probability,
  duplication: probability,
  reordering: v.exactOptional(probability),
};
const direction = object(directionEntries);
const directionChange = object({
  cost: v.exactOptional(amount),
  latency: v.exactOptional(time),
  jitter: v.exactOptional(time),
  bandwidth: v.exactOptional(amount),
  queue: v.exactOptional(whole),
  loss: v.exactOptional(probability),
  duplication: v.exactOptional(probability),
  reordering: v.exactOptional(probability),
} satisfies { [parameter in keyof typeof directionEntries]: v.GenericSchema });

const linkSpec = object({
  id: name,
  ends: v.strictTuple([name, name]),
  directions: v.strictTuple([direction, direction]),
  detection: v.nullable(time),
  oneWay: v.exactOptional(v.literal(true)),
});

const processSpec = object({
  protocol: name,
  nodes: v.union([v.literal('all'), list(name, NODES_MAX)]),
  config: jsonObject,
  transport: v.exactOptional(v.picklist(['messages', 'connected'])),
  cluster: v.exactOptional(name),
});

const runs = object({
  what: v.exactOptional(name),
  first: v.exactOptional(name),
  roles: v.exactOptional(list(object({ node: name, role: name }), NODES_MAX)),
  traffic: v.exactOptional(v.literal(true)),
  sender: v.exactOptional(name),
});

export const sourceSchema = object({
  document: jsonObject,
  text: v.exactOptional(v.pipe(v.string(), v.maxLength(SOURCE_LENGTH_MAX, 'value.id'))),
});

/** A parameter's missing properties come from the first setting that it sets. */
const parameter = object({
  name,
  type: v.exactOptional(v.picklist(['integer', 'number', 'boolean', 'text', 'duration', 'node', 'trace'])),
  list: v.exactOptional(v.literal(true)),
  default: v.exactOptional(json),
  minimum: v.exactOptional(v.number()),
  maximum: v.exactOptional(v.number()),
  unit: v.exactOptional(v.picklist(['share', 'rate', 'bytes'])),
  orBoolean: v.exactOptional(v.literal(true)),
  prime: v.exactOptional(v.literal(true)),
  choices: v.exactOptional(list(v.string(), 1_000)),
  between: v.exactOptional(v.string()),
  sets: list(object({ protocol: name, config: name }), 100),
  places: v.exactOptional(object({ protocol: name })),
  exchanges: v.exactOptional(v.literal(true)),
  implies: v.exactOptional(jsonObject),
  counts: v.exactOptional(object({ protocol: name, config: name })),
});

/** The number of faults on one explored path. */
const faults = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(100));

const cutEntries = { link: name, position: v.exactOptional(place), from: v.exactOptional(name) };

const setLink = object({ kind: v.literal('set-link'), link: name, from: v.exactOptional(name), set: directionChange });
const comingAndGoing = [
  object({ kind: v.literal('add-node'), node: nodeSpec, like: v.exactOptional(name) }),
  object({ kind: v.literal('remove-node'), node: name, leaves: v.exactOptional(v.literal(true)) }),
  object({ kind: v.literal('add-link'), link: linkSpec }),
  object({ kind: v.literal('remove-link'), link: name }),
] as const;
const changes = [...comingAndGoing, setLink] as const;
const changesSchema = list(v.variant('kind', changes), NODES_MAX + LINKS_MAX);
const redraw = object({ kind: v.literal('redraw'), changes: changesSchema });

const bugsAndSeed = { bugs: v.exactOptional(list(name, 100)), seed: v.exactOptional(whole) };

export const interventionSchema = v.variant('kind', [
  object({ kind: v.literal('cut'), ...cutEntries }),
  object({ kind: v.literal('restore'), link: name }),
  object({ kind: v.literal('partition'), cuts: list(object(cutEntries), LINKS_MAX) }),
  object({ kind: v.literal('heal'), links: list(name, LINKS_MAX) }),
  setLink,
  object({ kind: v.literal('crash'), node: name, disk: v.exactOptional(v.picklist(['kept', 'synced', 'lost'])) }),
  object({ kind: v.literal('stop'), node: name }),
  object({ kind: v.literal('restart'), node: name }),
  object({ kind: v.literal('pause'), node: name, for: v.exactOptional(time) }),
  object({ kind: v.literal('resume'), node: name }),
  object({
    kind: v.literal('set-clock'),
    node: name,
    offset: v.exactOptional(clockOffset),
    drift: v.exactOptional(clockDrift),
  }),
  object({ kind: v.literal('drop'), packet: name }),
  object({
    kind: v.literal('drop-next'),
    message: jsonObject,
    from: v.exactOptional(name),
    to: v.exactOptional(name),
    nth: v.exactOptional(v.pipe(v.number(), v.safeInteger(), v.minValue(1))),
  }),
  object({ kind: v.literal('delay'), packet: name, by: time }),
  object({ kind: v.literal('hold'), packet: name }),
  object({ kind: v.literal('release'), packet: name }),
  object({ kind: v.literal('duplicate'), packet: name }),
  object({ kind: v.literal('change'), packet: name, message: json }),
  object({
    kind: v.literal('damage'),
    packet: name,
    offset: whole,
    bytes: v.pipe(v.string(), v.regex(/^([0-9a-f]{2}){1,64}$/, 'value.hex')),
  }),
  object({ kind: v.literal('set-breakpoint'), filter: v.pipe(v.string(), v.maxLength(FILTER_LENGTH_MAX)) }),
  object({ kind: v.literal('clear-breakpoint'), filter: v.pipe(v.string(), v.maxLength(FILTER_LENGTH_MAX)) }),
  ...comingAndGoing,
  object({ kind: v.literal('request'), node: name, process: name, request: json }),
  object({
    kind: v.literal('configure'),
    node: v.exactOptional(name),
    process: name,
    set: jsonObject,
    of: v.exactOptional(object({ node: name, place: v.exactOptional(whole) })),
  }),
  redraw,
]);

export const addressSchema = object({ time, done: whole, order: whole });

const nodeGroup = object({
  node: v.exactOptional(name),
  part: v.exactOptional(name),
  region: v.exactOptional(label),
  withoutClients: v.exactOptional(v.literal(true)),
});
const side = list(nodeGroup, NODES_MAX);

export const targetSchema = v.union([nodeGroup, object({ side, otherSide: v.exactOptional(side) })]);

export const addressedEntries = {
  id: name,
  at: addressSchema,
  do: interventionSchema,
  target: v.exactOptional(targetSchema),
};

export const interventionsSchema = list(object(addressedEntries), ENTRIES_MAX);

const kept = object({
  seed: whole,
  bugs: list(name, 100),
  horizon: time,
  interventions: interventionsSchema,
  dropped: interventionsSchema,
  spared: v.exactOptional(list(name, NODES_MAX)),
});

/** An edit of a run's initial network. */
export const drawingSchema = v.variant('kind', [
  ...changes,
  redraw,
  object({ kind: v.literal('source'), source: sourceSchema, kept: v.exactOptional(kept) }),
  object({
    kind: v.literal('settings'),
    set: jsonObject,
    ...bugsAndSeed,
    replacesLive: v.exactOptional(v.literal(true)),
    bySlider: v.exactOptional(v.literal(true)),
  }),
  object({ kind: v.literal('rename'), node: name, label }),
  object({ kind: v.literal('run'), runs, changes: changesSchema }),
]);

/** Handwritten interventions: omitted fields follow from the entry's position in the list. */
export const handWrittenInterventionsSchema = list(
  object({
    id: v.exactOptional(name),
    at: v.union(
      [v.string(), object({ time, done: v.exactOptional(whole), order: v.exactOptional(whole) })],
      'value.when',
    ),
    do: interventionSchema,
    target: addressedEntries.target,
  }),
  ENTRIES_MAX,
);

export const speedSchema = v.union([v.literal('even'), v.pipe(v.number(), v.finite(), v.gtValue(0))], 'value.speed');

export const expectationSchema = v.pipe(v.string(), v.maxLength(EXPECTATION_LENGTH_MAX));

export const lessonActionSchema = v.variant('kind', [...interventionSchema.options, dropMessage]);

const optionalText = v.exactOptional(v.union([words, inEachLanguage]));

const answerFigure = object({
  name,
  label: optionalText,
  metric: v.exactOptional(name),
  since: v.exactOptional(v.picklist(summaryFields)),
  count: v.exactOptional(name),
  first: v.exactOptional(name),
  last: v.exactOptional(name),
  slots: v.exactOptional(jsonObject),
  slot: v.exactOptional(name),
  sent: v.exactOptional(name),
  role: v.exactOptional(name),
  number: v.exactOptional(name),
  node: v.exactOptional(name),
  route: v.exactOptional(v.strictTuple([name, name])),
});

/** One written action may stand for one on each link, and on the page each makes a branch. */
const SUGGESTED_ACTIONS_MAX = 400;

const { after: _after, ...stepMoment } = soughtMoment.entries;
const namedStep = object({
  ...stepMoment,
  in: v.exactOptional(v.picklist(['A', 'B'])),
  count: v.exactOptional(v.pipe(whole, v.minValue(1))),
  says: optionalText,
  why: optionalText,
});

export const suggestionSchema = object({
  label: optionalText,
  in: v.exactOptional(v.picklist(['A', 'B'])),
  set: v.exactOptional(jsonObject),
  ...bugsAndSeed,
  without: v.exactOptional(list(name, CONDITIONS_MAX)),
  at: v.exactOptional(v.union([time, soughtMoment])),
  do: v.exactOptional(list(lessonActionSchema, SUGGESTED_ACTIONS_MAX)),
  later: v.exactOptional(list(object({ after: time, do: interventionSchema }), SUGGESTED_ACTIONS_MAX)),
  // No work is late sooner.
  within: v.exactOptional(v.pipe(time, v.minValue(SECOND))),
  select: v.exactOptional(name),
  open: v.exactOptional(v.picklist(suggestedViews)),
  expect: v.exactOptional(list(v.union([expectationSchema, fact]), CONDITIONS_MAX)),
  compares: v.exactOptional(v.literal(true)),
  answer: optionalText,
  figures: v.exactOptional(list(answerFigure, CONDITIONS_MAX)),
  steps: v.exactOptional(list(namedStep, KEY_STEPS_MAX)),
  stepsBefore: v.exactOptional(list(namedStep, KEY_STEPS_MAX)),
});

export const stageViewSchema = object({
  kind: v.picklist(stageViewKinds),
  id: v.exactOptional(name),
  nodes: v.exactOptional(list(name, CONDITIONS_MAX)),
  mark: v.exactOptional(v.union([name, whole])),
  alone: v.exactOptional(v.boolean()),
});

const positive = v.pipe(number, v.gtValue(0, 'value.above-zero'));

export const sliderSchema = v.pipe(
  object({
    setting: name,
    item: v.exactOptional(v.pipe(whole, v.maxValue(NODES_MAX))),
    label: v.exactOptional(inEachLanguage),
    from: number,
    to: number,
    step: v.exactOptional(positive),
    unit: v.exactOptional(object({ en: words, zh: words, size: v.exactOptional(positive) })),
    hue: v.exactOptional(v.picklist([1, 2, 3])),
  }),
  v.check(({ from, to }) => from < to, 'value.slider-ends'),
  v.check(({ from, step }) => step !== undefined || from > 0, 'value.slider-logarithmic'),
  v.check(({ from, to, step = Infinity }) => (to - from) / step <= SLIDER_STEPS_MAX, 'value.slider-steps'),
);
export const slidersSchema = list(sliderSchema, SLIDERS_MAX);

export const scenarioSchema = object({
  /** Where an editor finds the published schema; it means nothing to a run. */
  $schema: v.exactOptional(v.string()),
  version: v.literal(1),
  id: v.pipe(v.string(), v.regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/, 'value.scenario-id')),
  revision: v.exactOptional(whole),
  family: name,
  text: object({ en: scenarioText, zh: scenarioText }),
  suggestion: v.exactOptional(suggestionSchema),
  view: v.exactOptional(stageViewSchema),
  sliders: v.exactOptional(slidersSchema),
  seed: whole,
  topology: object({ nodes: list(nodeSpec, NODES_MAX), links: list(linkSpec, LINKS_MAX) }),
  processes: list(processSpec, ENTRIES_MAX),
  runs: v.exactOptional(runs),
  source: v.exactOptional(sourceSchema),
  parameters: list(parameter, PARAMETERS_MAX),
  workload: list(object({ time, node: name, process: name, request: json }), ENTRIES_MAX),
  interventions: interventionsSchema,
  bugs: list(name, 100),
  ttl: v.pipe(v.number(), v.integer('value.ttl'), v.minValue(1, 'value.ttl'), v.maxValue(255, 'value.ttl')),
  horizon: time,
  overdueAfter: v.exactOptional(v.pipe(time, v.minValue(1))),
  expect: v.exactOptional(list(expectationSchema, EXPECTATIONS_MAX)),
  allows: v.exactOptional(
    object({
      losses: v.exactOptional(faults),
      duplicates: v.exactOptional(v.union([faults, v.literal('any')])),
      crashes: v.exactOptional(faults),
    }),
  ),
  opening: object({
    time,
    speed: speedSchema,
    select: v.exactOptional(name),
    paused: v.exactOptional(v.boolean()),
    beside: v.exactOptional(jsonObject),
  }),
});
