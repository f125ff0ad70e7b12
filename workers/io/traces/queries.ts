/** Derives each query's statement and connection from the spans of a request. */
import { grouped } from '../../core/util/list.ts';
import { maskTokens } from '../text/secrets.ts';
import { isCheckout, type SpanCall } from './calls.ts';
import { ROUNDING, type Placed } from './tree.ts';

type Facts = SpanCall['facts'];

const STATEMENT_LENGTH_MAX = 2000;

const endOf = ({ start, span }: Placed): number => start + span.duration;
const byStart = (a: Placed, b: Placed): number => a.start - b.start || a.span.duration - b.span.duration;

/** The statement without its values and comments. */
function statementOf({ at: { span } }: SpanCall): string {
  const text = span.tags.get('db.query.text') ?? span.tags.get('db.statement') ?? span.tags.get('sql.query') ?? '';
  return text
    .slice(0, STATEMENT_LENGTH_MAX)
    .replace(/'[^']*('|$)|\$\$.*|\/\*.*?(\*\/|$)|\$?\b\d+/gs, '?')
    .replace(/\?(\s*,\s*\?)+/g, '?');
}

const hasVerb = (query: SpanCall, verb: RegExp): boolean =>
  verb.test(statementOf(query).slice(0, 20) || query.at.span.name);
const isBegin = (query: SpanCall): boolean => hasVerb(query, /(^|[.:])(begin|start transaction)/i);
const isCommit = (query: SpanCall): boolean => hasVerb(query, /(^|[.:])(commit|rollback(?! to))/i);

/** Only the verb and the table are taken from a statement, which may hold secrets. */
function nameStatement(query: SpanCall): string {
  const statement = statementOf(query);
  const verb = /^\W*(select|insert|update|delete|with|begin|commit|rollback)\b/i.exec(statement)?.[1]?.toUpperCase();
  const table = /\b(?:from|into|update)\s+["`]?([\w.]{1,30})/i.exec(statement)?.[1];
  return verb ? maskTokens([verb, table ?? []].flat().join(' ')) : query.at.span.name.slice(0, 40);
}

/** A name for each statement of each caller: `SELECT items (orders)`, `SELECT items 2 (orders)`. */
function nameQueries(queries: readonly SpanCall[]): ReadonlyMap<SpanCall, string> {
  const names = new Map<SpanCall, string>();
  for (const atDatabase of grouped(queries, ({ to }) => to).values()) {
    const callers = grouped(atDatabase, ({ from }) => from);
    for (const [caller, own] of callers) {
      for (const [name, alike] of grouped(own, nameStatement)) {
        [...grouped(alike, statementOf).values()].forEach((same, at) => {
          const whole = `${name}${at > 0 ? ` ${at + 1}` : ''}${callers.size > 1 ? ` (${caller})` : ''}`;
          for (const query of same) names.set(query, whole);
        });
      }
    }
  }
  return names;
}

/** An ORM and its driver may both write a span for one query, side by side. The outer one counts. */
function withoutRepeats(queries: readonly SpanCall[]): readonly SpanCall[] {
  return queries.filter(({ at }, place) => {
    const outer = queries[place - 1]?.at;
    return !outer || outer.span.library === at.span.library || endOf(outer) < endOf(at);
  });
}

/** Each query takes the first checkout of its request to complete, if that has completed before the query. */
function findCheckouts(queries: readonly SpanCall[], checkouts: readonly Placed[]): readonly (Placed | undefined)[] {
  const open = checkouts.toSorted((a, b) => endOf(a) - endOf(b));
  return queries.map(({ at }) =>
    open[0] && open[0].start <= at.start && endOf(open[0]) <= at.start + ROUNDING ? open.shift() : undefined,
  );
}

/** A request holds its connection up to a COMMIT, and for each query that has no checkout of its own. */
function describeConnections(queries: readonly SpanCall[], checkouts: readonly Placed[]): readonly Facts[] {
  const taken = findCheckouts(queries, checkouts);
  const facts: Facts[] = [];
  const later = new Map<string, { readonly place: number; readonly isInTransaction: boolean }>();
  for (const [place, query] of [...queries.entries()].reverse()) {
    const [checkout, next] = [taken[place], later.get(query.to)];
    const isTied = next && (checkouts.length > 0 ? !taken[next.place] : next.isInTransaction);
    const isFreed = isCommit(query) || (next && taken[next.place]);
    const isInTransaction = isCommit(query) || (next?.isInTransaction === true && !isBegin(query));
    later.set(query.to, { place, isInTransaction });
    facts[place] = {
      ...(checkout && { waited: query.at.start - checkout.start, checkout: Math.round(checkout.span.duration) }),
      ...((isTied || isFreed) && { hold: isTied === true }),
    };
  }
  return facts;
}

export function describeQueries(calls: readonly SpanCall[], spans: readonly Placed[]): readonly SpanCall[] {
  const isQuery = ({ kind }: SpanCall): boolean => kind === 'database';
  const outermost = spans.filter((one) => isCheckout(one) && !(one.parent && isCheckout(one.parent)));
  const checkouts = grouped(outermost, ({ request }) => request);
  const queries = calls.filter(isQuery).sort((a, b) => byStart(a.at, b.at));
  const names = nameQueries(queries);
  const described = new Map<SpanCall, SpanCall>();
  for (const [request, all] of grouped(queries, ({ at }) => at.request ?? at)) {
    const own = withoutRepeats(all);
    describeConnections(own, checkouts.get(request) ?? []).forEach((facts, at) => {
      const query = own[at]!;
      described.set(query, { ...query, facts: { ...query.facts, ...facts, endpoint: names.get(query)! } });
    });
  }
  return calls.flatMap((call) => (isQuery(call) ? (described.get(call) ?? []) : call));
}
