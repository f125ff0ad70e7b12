import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { LinkId, NodeId } from '../../../core/model/topology.ts';
import { scheduleSpf } from './routes/backoff.ts';
import { checksumFunction } from './checksum.ts';
import { CHECK_AGE, MAX_AGE } from './constants.ts';
import { flood, forgetFlushed } from './flood.ts';
import { lsaCopy, isSound, olderBy, sameLinks, subjectOf } from './lsa.ts';
import type { Process } from './neighbours.ts';
import { eachRecord, findLsaRecord, wholeSeconds, withRecords } from './records.ts';
import { isSummary, summariesChanged } from './routes/summaries.ts';
import type { Batch, Copy, Lsa, State } from './state.ts';

/** How many recently learnt LSAs a router remembers, so that the page can show them. */
const RECENT_MAX = 64;

/** Whether replacing the LSA `before` by `after` may change any route. */
function matters(before: Copy | undefined, after: Copy): boolean {
  if (!before || before.age === MAX_AGE || after.age === MAX_AGE) return true;
  return !sameLinks(before.lsa.links, after.lsa.links);
}

/**
 * The result of installing LSAs: the new state, the installed LSAs sorted by origin, and the instances that they
 * replaced.
 */
export type Installed = { readonly state: State; readonly batch: Batch; readonly replaced: readonly Lsa[] };

/** Installs instances in the database (RFC 2328, 13.2), and schedules an SPF run if their content has changed. */
export function installLsas(self: Process, state: State, given: readonly Copy[]): Installed {
  const copies = given.length < 2 ? given : [...given].sort((a, b) => (a.lsa.origin < b.lsa.origin ? -1 : 1));
  const batch: Batch = { learnt: self.monotonic, copies };
  if (copies.length === 0) return { state, batch, replaced: [] };
  const replaced: Lsa[] = [];
  let changed = false;
  let summaries = false;
  let oldest = -1;
  for (const copy of copies) {
    const before = findLsaRecord(state.database, copy.lsa.origin)?.copy;
    if (before) replaced.push(before.lsa);
    if (isSummary(copy.lsa)) summaries ||= matters(before, copy);
    else changed ||= matters(before, copy);
    if (copy.age < MAX_AGE) oldest = Math.max(oldest, copy.age);
  }
  const agesAt =
    oldest < 0 ? state.agesAt : Math.min(state.agesAt ?? Infinity, self.monotonic + (MAX_AGE - oldest) * SECOND);
  const after: State = {
    ...state,
    agesAt,
    database: withRecords(state.database, batch),
    recent: withRecent(state.recent, copies, originsOf(replaced)),
    flushed: withFlushed(state.flushed, copies),
  };
  if (agesAt !== null && agesAt !== state.agesAt) self.setTimer('age', agesAt - self.monotonic, true);
  const told = summaries ? summariesChanged(self, after) : after;
  return { state: changed ? scheduleSpf(self, told) : told, batch, replaced };
}

export function originsOf(lsas: readonly Lsa[]): ReadonlySet<NodeId> {
  return new Set(lsas.map(({ origin }) => origin));
}

function withRecent(
  recent: readonly NodeId[],
  copies: readonly Copy[],
  replaced: ReadonlySet<NodeId>,
): readonly NodeId[] {
  const kept = replaced.size === 0 ? recent : recent.filter((origin) => !replaced.has(origin));
  const origins = copies.slice(-RECENT_MAX).map(({ lsa }) => lsa.origin);
  return [...kept.slice(Math.max(0, kept.length + origins.length - RECENT_MAX)), ...origins];
}

function withFlushed(flushed: readonly NodeId[], copies: readonly Copy[]): readonly NodeId[] {
  const more = copies.filter(({ age }) => age === MAX_AGE).map(({ lsa }) => lsa.origin);
  if (flushed.length + more.length === 0) return flushed;
  return [...flushed.filter((origin) => !copies.some(({ lsa }) => lsa.origin === origin)), ...more];
}

/** Floods the LSAs that were just installed. @param except the link over which they arrived, which is skipped */
export function floodInstalled(
  self: Process,
  { state, batch, replaced }: Installed,
  except: LinkId | null = null,
): State {
  return flood(self, state, batch, originsOf(replaced), except);
}

/**
 * Handles the LSAs that have reached MaxAge because nobody refreshed them: floods them with that age, and then removes
 * them (RFC 2328, 14).
 */
export function ageExpired(self: Process, state: State): State {
  if (self.bug('no-age')) return state;
  const expired: Copy[] = [];
  let next: number | null = null;
  eachRecord(state.database, (copy, learnt) => {
    if (copy.age === MAX_AGE) return;
    if (olderBy(copy, wholeSeconds(self.monotonic - learnt)).age === MAX_AGE) expired.push(lsaCopy(copy.lsa, MAX_AGE));
    else next = Math.min(next ?? Infinity, learnt + (MAX_AGE - copy.age) * SECOND);
  });
  if (next !== null) self.setTimer('age', next - self.monotonic, true);
  const installed = installLsas(self, { ...state, agesAt: next }, expired);
  for (const { lsa } of expired) self.note('link-state.aged-out', { node: self.id, origin: subjectOf(lsa) });
  return forgetFlushed(floodInstalled(self, installed));
}

/**
 * Whether the periodic check of the database finds a bad checksum. An LSA is checked if its age has passed a multiple
 * of CheckAge after the time `since` (RFC 2328, section 14).
 */
export function corruptedSince(self: Process, { database, agesAt }: State, since: Nanoseconds): boolean {
  // If even the oldest LSA is younger than CheckAge, no LSA is due for a check.
  if (agesAt === null || agesAt - self.monotonic > (MAX_AGE - CHECK_AGE) * SECOND) return false;
  const sum = checksumFunction(self);
  let found = false;
  eachRecord(database, ({ lsa, age }, learnt) => {
    const checks = (time: Nanoseconds): number => Math.floor((age + wholeSeconds(time - learnt)) / CHECK_AGE);
    found ||= checks(self.monotonic) > checks(since) && !isSound(lsa, sum);
  });
  return found;
}
