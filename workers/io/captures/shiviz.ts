/** Logs with vector clocks, as ShiViz reads them: a host with its clock, and what it did in the next line. */
import { InputError, shown } from '../text/input-error.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import type { Sighting } from '../../protocols/messaging/capture/state.ts';
import { PACKETS_MAX } from './file.ts';
import { idOf, linkOf, nodesOf } from './hosts.ts';
import { scenarioOf } from './scenario.ts';

type Logged = {
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
  readonly says: string;
  readonly line: number;
};

const LINE_END = /\r\n?|\n/;
const CLOCK = /^\s*(\S+)\s+(\{\s*"[^{}]*\})\s*(.*)$/;

export function isShiViz(text: string): boolean {
  return text.split(LINE_END, 20).some((line) => CLOCK.test(line) && clockIn(line) !== null);
}

function clockIn(line: string): ReadonlyMap<string, number> | null {
  try {
    const clock: unknown = JSON.parse(CLOCK.exec(line)?.[2] ?? '');
    const entries = Object.entries(clock ?? {});
    return entries.length > 0 && entries.every(([, count]) => Number.isInteger(count) && count > 0)
      ? new Map(entries)
      : null;
  } catch {
    return null;
  }
}

/** What happened stands beside the clock, in the line behind it, or in the one before. */
function eventsOf(text: string): readonly Logged[] {
  const lines = text.split(LINE_END);
  const places = lines.flatMap((line, at) => (CLOCK.test(line) ? [at] : []));
  const before = places[0]! > 0 && places.at(-1) === lines.findLastIndex((line) => line.trim() !== '');
  return places.map((at): Logged => {
    const [, host = '', clock = '', beside = ''] = CLOCK.exec(lines[at]!)!;
    const read = clockIn(lines[at]!);
    if (!read?.has(host)) throw new InputError('shiviz.clock', { line: at + 1, host, found: shown(clock) });
    return { host, clock: read, says: (beside || lines[before ? at - 1 : at + 1] || '').trim(), line: at + 1 };
  });
}

/** An event comes later than all that its clock knows of: a step each. */
const STEP = 10 * MILLISECOND;

/**
 * What one host knows of another for the first time, it was told: by a message that left after the newest event it
 * knows of.
 */
function messagesOf(events: readonly Logged[]): readonly Sighting[] {
  const named = new Map(events.map((event) => [`${event.host} ${event.clock.get(event.host)}`, event]));
  const depths = new Map<Logged, number>();
  const known = new Map<string, ReadonlyMap<string, number>>();
  const found: Sighting[] = [];
  for (const event of events.toSorted((a, b) => sumOf(a) - sumOf(b) || a.line - b.line)) {
    const { host, clock, says } = event;
    const before = known.get(host) ?? new Map<string, number>();
    const news = [...clock].flatMap(([other, count]) =>
      other !== host && count > (before.get(other) ?? 0) ? (named.get(`${other} ${count}`) ?? []) : [],
    );
    // Of those that are new, the one who told it knows all the others.
    const teller = news.find((one) =>
      news.every((other) => (one.clock.get(other.host) ?? 0) >= other.clock.get(other.host)!),
    );
    const own = named.get(`${host} ${clock.get(host)! - 1}`);
    const depth = 1 + Math.max(own ? (depths.get(own) ?? 0) : 0, ...news.map((one) => depths.get(one) ?? 0));
    depths.set(event, depth);
    known.set(host, clock);
    if (teller) {
      found.push({
        time: (depths.get(teller) ?? 0) * STEP,
        from: idOf(teller.host),
        to: [idOf(host)],
        protocol: 'log',
        name: teller.says.slice(0, 60) || 'message',
        about: says.slice(0, 120),
        length: 0,
      });
    }
  }
  return found.toSorted((a, b) => a.time - b.time);
}

const sumOf = ({ clock }: Logged): number => [...clock.values()].reduce((sum, count) => sum + count, 0);

/** @throws InputError that names the line */
export function readShiViz(text: string, title: string): Scenario {
  const events = eventsOf(text);
  if (events.length > PACKETS_MAX) throw new InputError('capture.too-many', { maximum: PACKETS_MAX });
  const packets = messagesOf(events);
  const hosts = [...new Set(events.map(({ host }) => host))];
  const pairs = new Map(
    packets.map(({ from, to: [to = ''] }) => [[from, to].toSorted().join(' '), [from, to] as const]),
  );
  return scenarioOf({
    title,
    nodes: nodesOf(hosts, new Map()),
    links: [...pairs.values()].map(([a, b]) => linkOf(a, b, STEP / 2)),
    packets,
    warnings: [{ key: 'warning.log-steps', args: {} }],
  });
}
