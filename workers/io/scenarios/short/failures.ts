/** The key `failures`: events that recur, with `every` in the place of `at`. Only availability reads them. */
import { failureKinds, isDeploy, readPeriod, type FailureKind } from '../../../core/model/stated-failures.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { shown } from '../../text/input-error.ts';
import { readActions, type Context } from './events.ts';
import { itemsOf, omitted, type Path, type Reader } from './reader.ts';
import { readRollingRestart, readRollingUpdate, ROLLING_RESTART, ROLLING_UPDATE } from './rolling-restart.ts';

const FAILURES_MAX = 100;

function checkTimes(reader: Reader, given: JsonObject, path: Path, kind: FailureKind): void {
  const [every, length] = (isDeploy(kind) ? ['every'] : ['every', 'for']).map((key) => {
    if (given[key] === undefined) return reader.report([...path, key], 'value.missing');
    return readPeriod(given[key]) ?? reader.report([...path, key], 'short.period', { found: shown(given[key]) });
  });
  if (every && length && length >= every) reader.report([...path, 'for'], 'short.never-up');
}

/** @param contextOf gives each failure its own, because reading a changed setting changes the context */
export function checkFailures(reader: Reader, written: Json | undefined, contextOf: () => Context): void {
  const items = itemsOf(written, ['failures']);
  if (items.length > FAILURES_MAX) reader.refuse(['failures'], 'short.many-entries', { maximum: FAILURES_MAX });
  for (const [item, path] of items) {
    const kind = isObject(item) && failureKinds.find((each) => each in item);
    if (!kind) {
      reader.report(path, 'short.no-kind', { known: [...failureKinds] });
      continue;
    }
    if ('at' in item) reader.unknownKey([...path, 'at'], ['every']);
    checkTimes(reader, item, path, kind);
    if (isDeploy(kind) && 'for' in item) reader.unknownKey([...path, 'for'], []);
    const event = omitted(item, ['at', 'every', 'for']);
    if (kind === ROLLING_UPDATE) readRollingUpdate(event, path, contextOf(), 1);
    else if (kind === ROLLING_RESTART) readRollingRestart(event, path, contextOf());
    else readActions(event, path, contextOf(), 0);
  }
}
