/** The rows of the table of failures, stated or empty, and the edits of the document that the panel makes. Pure. */
import { listStatedFailures, itemsUnder, type StatedFailure } from '../../../../workers/core/model/stated-failures.ts';
import { isSameJson } from '../../../../workers/core/util/canonical.ts';
import { objectIn, type JsonObject } from '../../../../workers/core/util/json.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { partsOf, withValue } from '../../../stage/editor/system/document.ts';

export type Times = { readonly every: string; readonly for: string };

export type FailureRow = Pick<StatedFailure, 'fault' | 'target' | 'event'> &
  Times & {
    /** Stays the same when an empty row is filled in. */
    readonly id: string;
    /** The index in `failures`; null for an empty row. */
    readonly index: number | null;
    readonly isOfEach: boolean;
    readonly isRegion: boolean;
  };

type Design = Pick<ShortForm, 'document' | 'instances' | 'kinds'>;

function listPossible({ document, instances, kinds }: Design): JsonObject[] {
  // No call leads to clients, whose failure says nothing of the design.
  const reachable = kinds.flatMap(({ arrows: { connects: _network, ...arrows } }) => Object.values(arrows).flat());
  const deployed = kinds.flatMap(({ name, autoscaling }) => (autoscaling ? name : []));
  const parts = [...partsOf(document)].filter(([, { is }]) => reachable.some((kind) => kind === is));
  const names = parts.map(([name]) => name);
  const regions = [...new Set(instances.flatMap(({ part, region }) => (names.includes(part) && region) || []))];
  return [
    ...names.map((crash) => ({ crash })),
    ...regions.map((crash) => ({ crash })),
    ...(regions.length > 1 ? regions : []).map((partition) => ({ partition })),
    ...parts.flatMap(([name, { is }]) => (deployed.some((kind) => kind === is) ? { 'rolling-update': name } : [])),
  ];
}

export function listRows(design: Design): FailureRow[] {
  const { document, instances } = design;
  const written = itemsUnder(document, 'failures');
  const events = listStatedFailures(document).map(({ event }) => event);
  const offered = listPossible(design).filter((event) => !events.some((other) => isSameJson(other, event)));
  const all = [...written, ...offered];
  return listStatedFailures({ failures: all }).map(({ fault, target, event }, at) => {
    const { every, for: length } = objectIn(all[at]);
    const own = instances.filter(
      ({ part, isControlPlane, isMonitor }) => part === target && !isControlPlane && !isMonitor,
    );
    return {
      fault,
      target,
      event,
      every: typeof every === 'string' ? every : '',
      for: typeof length === 'string' ? length : '',
      id: JSON.stringify([event, events.slice(0, at).filter((other) => isSameJson(other, event)).length]),
      index: at < written.length ? at : null,
      isOfEach: ['crash', 'stop', 'pause'].includes(fault) && own.length > 1,
      isRegion: instances.some(({ region }) => region === target),
    };
  });
}

/** The document with a row's times. Without any, the failure is taken out. */
export function withTimes(design: Design, id: string, times: Partial<Times> | null): JsonObject {
  const row = listRows(design).find((each) => each.id === id);
  if (!row) return design.document;
  const written = itemsUnder(design.document, 'failures');
  const changed = times ? [{ ...objectIn(written[row.index ?? -1] ?? row.event), ...times }] : [];
  const failures = written.toSpliced(row.index ?? written.length, 1, ...changed);
  return withValue(design.document, ['failures'], failures.length > 0 ? failures : undefined);
}

/** Makes a fix's changes in a document that may have been edited since, unless the edit has changed the same keys. */
export function withFix(document: JsonObject, before: JsonObject, fixed: JsonObject): JsonObject {
  const changed = Object.entries(fixed).filter(([key, value]) => !isSameJson(value, before[key]));
  return changed.every(([key]) => isSameJson(document[key], before[key]))
    ? { ...document, ...Object.fromEntries(changed) }
    : document;
}
