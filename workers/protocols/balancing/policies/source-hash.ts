import { areMembers, membersOf, nobody, type Members } from './members.ts';
import { commonDivisor, greatestOf, type Candidate, type Policy } from './policy.ts';
import { remainderOf, xxhash64 } from './xxhash64.ts';

/** HAProxy's greatest weight. Its weights are integers. */
const WEIGHT_MAX = 256;

/**
 * The number of hash-table entries for each server: the weights as integers, divided by their greatest common divisor.
 */
function entriesOf(candidates: readonly Candidate[]): readonly number[] {
  const most = greatestOf(candidates, ({ weight }) => weight);
  const isKnown = most <= WEIGHT_MAX && candidates.every(({ weight }) => Number.isInteger(weight));
  const whole = candidates.map(({ weight }) =>
    isKnown ? weight : Math.max(1, Math.round((weight * WEIGHT_MAX) / most)),
  );
  const divisor = whole.reduce(commonDivisor, 0);
  return whole.map((weight) => weight / divisor);
}

/**
 * HAProxy's map (recalc_server_map): for each entry, every server's score grows by its weight; the first server with
 * the highest score gets the entry, and its score falls by the sum of the weights.
 */
export function mapOf(candidates: readonly Candidate[]): readonly number[] {
  const entries = entriesOf(candidates);
  const size = entries.reduce((sum, count) => sum + count, 0);
  const scores = entries.map(() => 0);
  return Array.from({ length: size }, () => {
    let best = 0;
    let furthest = -1;
    for (let at = 0; at < entries.length; at++) {
      scores[at] = scores[at]! + entries[at]!;
      const ahead = Math.floor((scores[at]! + size) / size);
      if (ahead <= furthest) continue;
      furthest = ahead;
      best = at;
    }
    scores[best] = scores[best]! - size;
    return candidates[best]!.index;
  });
}

type Table = { readonly members: Members; readonly table: readonly number[] };

/** How many of a server's table entries the explanation lists. */
const EXPLAINED_MAX = 12;

function entriesText(server: string, entries: readonly number[]): string {
  const more = entries.length > EXPLAINED_MAX ? ' …' : '';
  return `${server}: ${entries.slice(0, EXPLAINED_MAX).join(' ')}${more}`;
}

/** The key's hash modulo the total weight of the available servers. When one server leaves, nearly every key moves. */
export const sourceHash: Policy<Table> = {
  id: 'source-hash',
  source: 'HAProxy `balance source` with `hash-type map-based`',
  initial: () => ({ members: nobody, table: [] }),
  pick(state, candidates, { key }) {
    const after = areMembers(state.members, candidates)
      ? state
      : { members: membersOf(candidates), table: mapOf(candidates) };
    const { table } = after;
    const place = remainderOf(xxhash64(key), table.length);
    const server = table[place]!;
    // Collect the table entries that belong to the chosen server, for the explanation. They are omitted if the server
    // has a single entry whose position equals the server's index.
    const own: number[] = [];
    for (let at = table.indexOf(server); at >= 0 && own.length <= EXPLAINED_MAX; at = table.indexOf(server, at + 1)) {
      own.push(at);
    }
    const isObvious = own.length === 1 && place === server;
    const each = isObvious ? [] : [entriesText(candidates.find(({ index }) => index === server)!.server, own)];
    return { server, state: after, why: () => ({ steps: [`h(${key}) mod ${table.length} = ${place}`, ...each] }) };
  },
};
