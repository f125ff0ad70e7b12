import * as v from 'valibot';
import { COMMENT_LENGTH_MAX, RECORDING_VERSION } from '../model/recording.ts';
import { addressSchema, drawingSchema, interventionSchema, interventionsSchema, scenarioSchema, speedSchema } from './scenario-schema.ts';
import { list, name, object, time, whole } from './validate.ts';

/** Far more than a person makes. */
const BRANCHES_MAX = 1_000;

/** Far more than all protocols have together. */
const INVARIANTS_MAX = 1_000;

const edit = v.variant('kind', [
  object({ kind: v.literal('add'), id: name, at: addressSchema, do: interventionSchema }),
  object({ kind: v.literal('remove'), id: name }),
  object({ kind: v.literal('replace'), id: name, do: interventionSchema }),
  object({ kind: v.literal('draw'), do: drawingSchema }),
]);

/** A table by names that are not ours. */
function tableOf<const Entry extends v.GenericSchema>(entry: Entry) {
  return v.record(v.pipe(v.string(), v.notValues(['__proto__', 'constructor', 'prototype'], 'value.json')), entry);
}

/** Far beyond any sheet that can be looked at. */
const COORDINATE_MAX = 100_000;
const coordinate = v.pipe(v.number(), v.minValue(-COORDINATE_MAX), v.maxValue(COORDINATE_MAX));

/** −1: before the first. */
const numberOfEvent = v.pipe(v.number(), v.safeInteger('value.playhead'), v.minValue(-1, 'value.playhead'));

/** How somebody had the run before them. */
const sight = {
  time: v.exactOptional(time),
  selection: v.exactOptional(v.nullable(object({ kind: v.picklist(['node', 'link', 'packet']), id: name }))),
  speed: v.exactOptional(speedSchema),
  positions: v.exactOptional(tableOf(v.strictTuple([coordinate, coordinate]))),
  undone: v.exactOptional(list(whole, BRANCHES_MAX)),
  story: v.exactOptional(object({ id: name, step: numberOfEvent, told: list(object({ branch: whole, event: numberOfEvent, time }), 100) })),
};

const oneRun = {
  ...sight,
  netsplit: v.literal(RECORDING_VERSION),
  scenario: scenarioSchema,
  seed: whole,
  interventions: interventionsSchema,
  branches: list(object({ parent: whole, edit }), BRANCHES_MAX),
  branch: whole,
  playhead: numberOfEvent,
  behaviours: tableOf(whole),
  events: whole,
  digest: v.exactOptional(v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/, 'value.digest'))),
  violations: v.exactOptional(list(object({ invariant: name, event: numberOfEvent, time }), INVARIANTS_MAX)),
  comment: v.exactOptional(v.pipe(v.string(), v.maxLength(COMMENT_LENGTH_MAX, 'value.id'))),
};

export const recordingSchema = object({ ...oneRun, beside: v.exactOptional(object(oneRun)) });
