/** A fault's consequence in words: what was lost and for how long, and what is different now. */
import type { Consequence, Path, Rerouting } from '../../../workers/core/model/consequence.ts';
import type { HeadlineUnit, RunOutage } from '../../../workers/core/model/headline.ts';
import { MILLISECOND, type Nanoseconds } from '../../../workers/core/model/time.ts';
import { isWell } from '../../../workers/core/model/work/state.ts';
import { formatCount } from '../../base/i18n/format.ts';
import { isolated } from '../../base/i18n/isolate.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { translate } from '../../base/i18n/text.ts';
import { brokenLine } from '../../run/checks/violations.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';
import { formatAmount } from '../charts/amounts.ts';
import { outageCounts, shortInstant, spanOf } from '../headline/state.ts';

/** The sentences of the first line, and of the line below it. */
export type Summary = { readonly main: readonly Sentence[]; readonly more: readonly Sentence[] };

/** `work`: requests and messages together. */
type Unit = HeadlineUnit | 'work';

/** A median delay is told where it has changed by this factor. */
const DELAY_FACTOR = 1.25;
/** Of a longer path, the middle is left out. */
const PATH_MAX = 9;

const formatSpan = (time: Nanoseconds): string => formatAmount(time, 'time');

function pathText({ nodes }: Path, names: DisplayNames): string {
  const labels = nodes.map((node) => isolated(names.node(node)));
  return (labels.length > PATH_MAX ? [...labels.slice(0, 4), '…', ...labels.slice(-3)] : labels).join(' → ');
}

function tellOutage(outage: RunOutage, units: string, { followedUntil, leader, end, outages }: Consequence): Sentence {
  const { from, to, failed, late, overdue } = outage;
  const kind = failed + late + overdue > 0 ? 'outage' : leader ? 'leaderless' : 'locked';
  const args = { units, counts: outageCounts(outage, translate), counted: shortInstant(end.time) };
  if (outages > 1) {
    const period = { count: outages, since: shortInstant(from), until: shortInstant(to ?? end.time) };
    return { key: to === null ? 'consequence.outages.last' : 'consequence.outages', args: period };
  }
  if (to !== null) return { key: `consequence.${kind}`, args: { ...args, span: formatSpan(to - from) } };
  if (followedUntil === null && failed > 0 && overdue === 0) return { key: 'consequence.outage.last', args };
  const lasting = { ...args, since: shortInstant(from), until: shortInstant(followedUntil ?? from) };
  return { key: `consequence.${kind}.${followedUntil === null ? 'stays' : 'lasts'}`, args: lasting };
}

/** Null where no useful work was measured. */
function tellWork(consequence: Consequence, unit: Unit): Sentence | null {
  const { outage, done, failed, state, fault, end } = consequence;
  const units = translate(runtimeKey(`consequence.unit.${unit}`));
  if (outage) return tellOutage(outage, units, consequence);
  if (unit === 'packets' || done + failed === 0) return null;
  const period = { since: shortInstant(fault.time), until: shortInstant(end.time) };
  const args = { units, ...period, done: formatCount(done), failed: formatCount(failed) };
  if (failed > 0) return { key: 'consequence.strays', args };
  return { key: isWell(state) ? 'consequence.unharmed' : 'consequence.backlog', args };
}

function tellRouteLoss({ example, mended, severed }: Rerouting): Sentence | null {
  if (!example) return { key: 'consequence.routes.unchanged', args: {} };
  const { from, to, before, paths, lostFor } = example;
  if (!before || !paths.at(-1)?.path) return null;
  if (lostFor > 0) return { key: 'consequence.route.broken', args: { from, to, span: formatSpan(lostFor) } };
  return mended + severed === 0 ? { key: 'consequence.routes.unharmed', args: {} } : null;
}

function tellRoute({ example }: Rerouting, names: DisplayNames): Sentence | null {
  if (!example) return null;
  const { from, to, before, paths, lostFor } = example;
  const path = paths.at(-1)?.path;
  if (!path) return { key: 'consequence.route.severed', args: { from, to } };
  const args = { from, to, hops: pathText(path, names), span: formatSpan(lostFor) };
  if (!before) return { key: lostFor > 0 ? 'consequence.route.reached' : 'consequence.route.new', args };
  return { key: path.links.join() === before.links.join() ? 'consequence.route.same' : 'consequence.route.new', args };
}

function countRoutes(rerouting: Rerouting, fault: Nanoseconds): Sentence[] {
  const { routes, mended, severed, isSample, mendedAt, streams } = rerouting;
  const all = isSample ? translate('consequence.routes.sample', { count: routes }) : routes;
  const span = formatSpan((mendedAt?.time ?? fault) - fault);
  const repairs = mended > 0 ? [{ key: 'consequence.routes.mended', args: { count: mended, all, span } } as const] : [];
  const isMixed = streams && streams.broken > 0 && streams.broken < streams.all;
  return [
    ...(isMixed ? [{ key: 'consequence.streams', args: streams } as const] : repairs),
    ...(severed > 0 ? [{ key: 'consequence.routes.severed', args: { count: severed, all } } as const] : []),
  ];
}

/** The outage of one stream is longer than the break in its route, and that of several can be shorter. */
function explainOutage({ rerouting, outage }: Consequence): Sentence | null {
  if (!rerouting?.example?.lostFor || !outage?.to) return null;
  const [{ lostFor }, span] = [rerouting.example, outage.to - outage.from];
  if (rerouting.streams?.broken && span < lostFor) return { key: 'consequence.streams.outage', args: {} };
  if (!rerouting.carriesTraffic || span <= lostFor) return null;
  return { key: 'consequence.route.outage', args: { span: formatSpan(lostFor) } };
}

function tellLeader({ leader }: Consequence): Sentence | null {
  if (!leader?.after) return null;
  const args = { node: leader.after, peer: leader.before };
  if (leader.before === null) return { key: 'consequence.leader', args };
  return { key: leader.before === leader.after ? 'consequence.leader.same' : 'consequence.leader.new', args };
}

function tellDelay({ delay: { before, after, window }, outage, end }: Consequence, unit: Unit): Sentence | null {
  if (unit === 'packets' || before === null || after === null || outage?.to === null) return null;
  if (Math.max(before, after) <= DELAY_FACTOR * Math.min(before, after)) return null;
  const args = { before: formatSpan(before * MILLISECOND), after: formatSpan(after * MILLISECOND) };
  return { key: 'consequence.delay', args: { ...args, window: formatSpan(window), until: shortInstant(end.time) } };
}

function tellPackets({ done, failed, fault, end }: Consequence, unit: Unit): Sentence {
  const { from: since, to: until } = spanOf(fault.time, end.time);
  const args = { count: failed, since, until };
  if (unit === 'packets' && done + failed === 0) return { key: 'consequence.packets.idle', args };
  if (since === until && failed === 0) return { key: 'consequence.nothing-yet', args };
  if (unit !== 'packets') return { key: 'consequence.no-work', args };
  return { key: failed > 0 ? 'consequence.packets' : 'consequence.packets.none', args };
}

/** What is wrong, or else the key event, each with its time. */
function tellEvent({ violation, keyEvent }: Consequence, keyLine: Sentence | null): readonly Sentence[] {
  const [time, line] = violation ? [violation.time, brokenLine(violation)] : [keyEvent?.time ?? 0, keyLine];
  return line ? [{ key: 'consequence.at', args: { time: shortInstant(time) } }, line] : [];
}

/** Whether the sentences on routes say what has become of the probes, so that the key event would repeat it. */
function tellsTraffic(rerouting: Rerouting | null): boolean {
  return rerouting !== null && (rerouting.carriesTraffic || (rerouting.streams?.broken ?? 0) > 0);
}

/** @param keyLine what the caption says of the consequence's key event */
export function summarise(
  consequence: Consequence,
  unit: Unit,
  names: DisplayNames,
  keyLine: Sentence | null,
): Summary {
  const { rerouting, fault } = consequence;
  const [work, leader] = [tellWork(consequence, unit), tellLeader(consequence)];
  const loss = rerouting && tellRouteLoss(rerouting);
  const route = rerouting && tellRoute(rerouting, names);
  const withoutWork = rerouting ? [loss, route] : [leader ? null : tellPackets(consequence, unit)];
  const event = tellEvent(consequence, leader || tellsTraffic(rerouting) ? null : keyLine);
  // A broken rule matters more than the news that nothing has failed.
  const leads = consequence.violation !== null && consequence.outage === null;
  const result = [...(work ? [work, rerouting?.carriesTraffic ? route : null] : withoutWork), leader];
  const main = leads ? event : result;
  const more = [
    ...(leads ? result : []),
    ...(work && rerouting?.example && !rerouting.carriesTraffic ? [loss, route] : []),
    explainOutage(consequence),
    tellDelay(consequence, unit),
    ...(rerouting ? countRoutes(rerouting, fault.time) : []),
    ...(leads ? [] : event),
  ];
  return { main: main.filter((each) => each !== null), more: more.filter((each) => each !== null) };
}
