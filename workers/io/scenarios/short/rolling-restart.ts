/** The events `rolling-restart`, which keeps to a timetable, and `rolling-update`, which a control plane paces. */
import { defaultsOf, type Settings } from '../../../core/model/setting.ts';
import { DAY, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { controlPlaneOf } from '../../../protocols/systems/parts/part.ts';
import type { Names } from './nodes.ts';
import type { PartChanges } from './part-changes.ts';
import { itemsOf, picked, type Path, type Reader } from './reader.ts';
import { readSettings } from './values.ts';

export const ROLLING_RESTART = 'rolling-restart';

export const ROLLING_UPDATE = 'rolling-update';

export const rollingRestartSettings = {
  /** How long each node is down. */
  down: { type: 'duration', default: 5 * SECOND, maximum: DAY },
  /** How long callers drain a node before its graceful stop; 0: the node is killed without notice. */
  drain: { type: 'duration', default: 0, maximum: DAY },
  /** The wait between one node's return and the start of the next node's turn. */
  wait: { type: 'duration', default: SECOND, maximum: DAY },
  /** The number of nodes that restart together. */
  batch: { type: 'integer', default: 1, minimum: 1 },
} as const satisfies Settings;

type Context = { readonly reader: Reader; readonly names: Names; readonly parts: PartChanges | undefined };

/** @returns the equivalent plain events, each with its time from the start. They must be written in time order */
export function readRollingRestart(
  given: JsonObject,
  path: Path,
  { reader, names, parts }: Context,
): readonly { readonly after: Nanoseconds; readonly write: () => JsonObject }[] {
  const own = readSettings(reader, rollingRestartSettings, given, path, null, ['at', 'id', ROLLING_RESTART]);
  const { down, drain, wait, batch } = { ...defaultsOf(rollingRestartSettings), ...own };
  const listed = names.list(given[ROLLING_RESTART], [...path, ROLLING_RESTART]);
  // Monitors and control planes are no instances.
  const nodes = listed.some((node) => parts?.find(node)) ? listed.filter((node) => parts?.find(node)) : listed;
  return Array.from({ length: Math.ceil(nodes.length / batch) }, (_round, round) => {
    const some = nodes.slice(round * batch, (round + 1) * batch);
    const stopping = round * (drain + down + wait) + drain;
    const at = (after: Nanoseconds, write: () => JsonObject) => ({
      after,
      write: () => ({ ...picked(given, ['id']), ...write() }),
    });
    const draining = (after: Nanoseconds, isOn: boolean) =>
      drain > 0 && parts ? [at(after, () => ({ do: parts.drain(some, isOn) }))] : [];
    return [
      ...draining(stopping - drain, true),
      at(stopping, () => ({ [drain > 0 ? 'stop' : 'crash']: some })),
      at(stopping + down, () => ({ restart: some })),
      ...draining(stopping + down, false),
    ];
  }).flat();
}

/** The names of the parts that events update. */
export function listUpdated(events: Json | undefined): readonly Json[] {
  return itemsOf(events, []).flatMap(([event]) => objectIn(event)[ROLLING_UPDATE] ?? []);
}

/** @returns the plain event that gives the parts' control planes a new revision */
export function readRollingUpdate(given: JsonObject, path: Path, context: Context, revision: number): JsonObject {
  const { reader, names, parts } = context;
  reader.fields(given, path, ['at', 'id', ROLLING_UPDATE]);
  const known = parts?.names.filter((name) => ['service', 'cache'].includes(parts.find(name)!.is)) ?? [];
  const items = names.isIncomplete ? [] : itemsOf(given[ROLLING_UPDATE], [...path, ROLLING_UPDATE]);
  const updated = items.flatMap(([item, at]) => reader.choice(item, at, known) ?? []);
  const nodes = updated.map((name) => controlPlaneOf(parts!.find(name)!));
  const changes = nodes.map((node) => ({ kind: 'configure', node, process: 'service', set: { revision } }));
  return { ...picked(given, ['id']), do: changes };
}
