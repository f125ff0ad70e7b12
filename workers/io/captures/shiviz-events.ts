/** The events of a log with vector clocks. ShiViz is given a regular expression for them; here their form is inferred. */
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';

export type Logged = {
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
  readonly says: string;
  readonly line: number;
};

/** A line with a clock. `host` is null where no host of the clock is named before it. */
type Stamp = {
  readonly host: string | null;
  readonly clock: ReadonlyMap<string, number>;
  readonly before: string;
  readonly after: string;
  /** TLA+ names the host in the line above, and the action above that. */
  readonly isHostAbove: boolean;
};

const LINE_END = /\r\n?|\n/;
const CLOCK = /\{\s*\\?"[^{}]*\}/g;
const DELIMITER = /^===.*===\s*$/;
/** The first line of a file for ShiViz may be the expression that parses the others. */
const EXPRESSION = /\(\?<clock>/;

function clockIn(text: string): ReadonlyMap<string, number> | null {
  try {
    const entries = Object.entries(JSON.parse(text.startsWith('{\\') ? text.replaceAll('\\"', '"') : text) as object);
    return entries.every(([, count]) => Number.isInteger(count) && count >= 0) ? new Map(entries) : null;
  } catch {
    return null;
  }
}

/** The host whose name ends a text, also in brackets or as the end of a path. */
function hostAtEnd(text: string, clock: ReadonlyMap<string, number>): string | null {
  const ends = [text.trimEnd(), text.slice(-300).replace(/[\s\]):|>,"'-]{1,9}$/, '')];
  const isAtEnd = (host: string): boolean =>
    ends.some((end) => end.endsWith(host) && !/[\p{L}\p{N}_-]/u.test(end.at(-host.length - 1) ?? ''));
  return [...clock.keys()].filter(isAtEnd).toSorted((a, b) => b.length - a.length)[0] ?? null;
}

function stampOf(line: string, above = ''): Stamp | null {
  const stamps = [...line.matchAll(CLOCK)].flatMap(({ 0: written, index }): Stamp[] => {
    const clock = clockIn(written);
    if (!clock) return [];
    const [before, after] = [line.slice(0, index), line.slice(index + written.length)];
    const isHostAbove = /clock = "$/i.test(before) && /host = /i.test(above);
    return [{ host: hostAtEnd(isHostAbove ? above : before, clock), clock, before, after: after.trim(), isHostAbove }];
  });
  return stamps.find(({ host }) => host !== null) ?? stamps[0] ?? null;
}

export function isShiViz(text: string): boolean {
  const lines = text.slice(0, 100_000).split(LINE_END, 200);
  return lines.some((line, at) => typeof stampOf(line, lines[at - 1])?.host === 'string');
}

/** @throws InputError where a line has the clock of known hosts, but no entry for its own host */
function stampsOf(lines: readonly string[]): readonly (Stamp | null)[] {
  const all = lines.map((line, at) => stampOf(line, lines[at - 1]));
  const hosts = new Set(all.map((stamp) => stamp?.host));
  return all.map((stamp, at) => {
    if (!stamp || stamp.host !== null) return stamp;
    const host = stamp.before.trim();
    if (!/^\S+$/.test(host) || ![...stamp.clock.keys()].every((other) => hosts.has(other))) return null;
    throw fileError('shiviz.clock', { line: at + 1, host, found: shown(Object.fromEntries(stamp.clock)) });
  });
}

/** The stamps' indexes for each execution. A delimiter starts a new one, as does a host that counts from 1 again. */
function executionsOf(lines: readonly string[], stamps: readonly (Stamp | null)[]): readonly (readonly number[])[] {
  const executions: number[][] = [[]];
  const begun = new Set<string>();
  for (const [at, stamp] of stamps.entries()) {
    const isFirst = stamp?.clock.get(stamp.host!) === 1;
    if (DELIMITER.test(lines[at]!) || (isFirst && begun.has(stamp.host!))) {
      executions.push([]);
      begun.clear();
    }
    if (isFirst) begun.add(stamp.host!);
    if (stamp) executions.at(-1)!.push(at);
  }
  return executions.filter((places) => places.length > 0);
}

/** @returns the events of each execution, and the number of lines that belong to no event */
export function eventsIn(text: string): {
  readonly executions: readonly (readonly Logged[])[];
  readonly others: number;
} {
  const lines = text.split(LINE_END);
  const stamps = stampsOf(lines);
  const unused = new Set(lines.keys());
  const isText = (at: number): boolean =>
    !stamps[at] && /\S/.test(lines[at] ?? '') && !DELIMITER.test(lines[at]!) && !EXPRESSION.test(lines[at]!);
  const take = (at: number): string => (isText(at) && unused.delete(at) ? lines[at]!.trim() : '');
  const places = executionsOf(lines, stamps);
  const expression = lines.slice(0, 2).find((line) => EXPRESSION.test(line));
  const isTextAbove = expression
    ? /\(\?<event>.*\(\?<clock>/.test(expression)
    : isText((places[0]?.[0] ?? 0) - 1) && !isText((places.at(-1)?.at(-1) ?? 0) + 1);
  const eventAt = (at: number): Logged => {
    const { host, clock, before, after, isHostAbove } = stamps[at]!;
    if (isHostAbove) take(at - 1);
    const action = isHostAbove ? take(at - 2).replace(/^State \d+: <(\w+).*/, '$1') : after;
    const says = action || take(isTextAbove ? at - 1 : at + 1) || before.slice(0, before.lastIndexOf(host!)).trim();
    return { host: host!, clock, says, line: at + 1 };
  };
  return { executions: places.map((own) => own.map(eventAt)), others: [...unused].filter(isText).length };
}
