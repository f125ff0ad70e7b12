/** An access log with the time of each request, as the spans of one server. */
import { SECOND } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { isInWholeSeconds, linesOf, listAccesses, valueOf } from '../scenarios/access-log.ts';
import { withoutIds } from './calls.ts';
import { readDuration, readStatus } from './log-fields.ts';
import type { Span } from './spans.ts';

type Logged = ReturnType<typeof readDuration> & { name: string; status: string; isStampedAtStart: boolean };

function readRequest(line: string): Logged {
  if (!line.trimStart().startsWith('{')) {
    const [, name = '', status = '', rest = ''] = /"(\w+ \S+)[^"]*" (\d{3})\b(.*)/.exec(line.slice(0, 5000)) ?? [];
    const bare = rest.replace(/"[^"]*"/g, '');
    const seconds = /\b(?:rt|request_time)=([\d.]+)/.exec(bare) ?? /\s(\d+\.\d{3})(?=\s|$)/.exec(bare);
    return { name, status, duration: SECOND * Number(seconds?.[1]), isStampedAtStart: false };
  }
  const entry = JSON.parse(line) as Json;
  const method = valueOf(entry, ['request_method', 'method', 'RequestMethod', 'requestMethod', 'http_method']);
  const path = valueOf(entry, ['request_uri', 'uri', 'path', 'RequestPath']);
  return {
    name:
      path === undefined
        ? (valueOf(entry, ['request']) ?? '').split(' ', 2).join(' ')
        : `${method ?? ''} ${path}`.trim(),
    status: readStatus(entry),
    ...readDuration(entry),
    isStampedAtStart: valueOf(entry, ['start_time', 'StartUTC']) !== undefined,
  };
}

/** Whether one of the first requests has a duration. */
export function hasDurations(text: string): boolean {
  return linesOf(text, 20).some((line) => {
    try {
      return Number.isFinite(readRequest(line).duration);
    } catch {
      // Its JSON is broken.
      return false;
    }
  });
}

/** Requests without a time are dropped, and counted among the left-out spans. @throws InputError */
export function listLoggedSpans(text: string): readonly Span[] {
  const lines = linesOf(text);
  const accesses = listAccesses(text);
  const isCoarse = isInWholeSeconds(accesses);
  let random = 1;
  return accesses.map(({ at: stamp, line }) => {
    // Requests that were spread evenly over their second would never queue.
    random = (random * 48_271) % 2_147_483_647;
    const at = Number(stamp) + (isCoarse ? Math.floor((random / 2_147_483_647) * SECOND) : 0);
    const { name, status, duration, guessed, isStampedAtStart } = readRequest(lines[line - 1]!);
    return {
      trace: String(line),
      id: '1',
      parent: '',
      service: 'server',
      instance: '',
      name: withoutIds(name).slice(0, 80) || 'requests',
      kind: 'server',
      start: Number.isFinite(duration) ? at - (isStampedAtStart ? 0 : duration) : NaN,
      duration,
      failed: Number(status) >= 500,
      lacksStatus: status === '',
      guessedUnit: guessed,
      tags: new Map([['http.response.status_code', status]]),
    };
  });
}
