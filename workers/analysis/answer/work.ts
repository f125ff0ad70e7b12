/** Tells the weightiest finding about the work of two runs, with its figures. */
import {
  groupKinds,
  type Finding,
  type GroupCounts,
  type RunRecord,
  type UnitsRecord,
} from '../../core/contract/effect.ts';
import { percentile } from '../../core/model/histogram.ts';
import {
  formatFigure,
  type AnswerSentence,
  type ComparedFigure,
  type RunDifference,
} from '../../core/model/presentation/answer.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import { countBad, countDelayed } from '../../core/model/work/counts.ts';
import {
  FEW_UNITS,
  findGroup,
  isClear,
  isNotable,
  isSameGroup,
  isUnserved,
  missingShare,
  riseOfShare,
} from '../runs/effect/effect.ts';
import { noUnits } from '../runs/effect/units.ts';
import { countHarmed, formatTime, nameHarm, nameWork } from '../runs/effect/words.ts';
import { tellRecovery } from './recovery.ts';
import type { RunWatch } from './run-watch.ts';
import { readWork, type TwoRuns } from './two-runs.ts';
import { formatShare } from '../../core/util/share.ts';

export type Told = Pick<RunDifference, 'sentences' | 'figures' | 'group' | 'harm' | 'harmed'>;

const formatCount = (count: number): string => formatFigure('', count);

const countInTime = (counts: GroupCounts): number => counts.judged - countBad(counts);

/**
 * The sentence for a finding: about delay, about how much work is offered, or else about harmed units.
 * @param isStalled an outage is told too, so the counts stand without a verdict
 */
function sentenceOf(finding: Finding, isStalled: boolean): AnswerSentence {
  const { kind, size, without, with: changed } = finding;
  if (kind === 'slower') {
    const args = { now: formatFigure('Ms', changed.delayMeanMs!), before: formatFigure('Ms', without.delayMeanMs!) };
    return { key: 'answer.work.delay', args };
  }
  // A group may hold nothing but failures, such as the messages that a broker cannot route.
  if (changed.offered + changed.judged === 0 && without.failed > 0 && without.failed === without.judged) {
    return { key: 'answer.work.gone', args: { before: formatCount(without.failed) } };
  }
  // The totals of the other sentences leave out pending work, so a second total would contradict them.
  if (kind === 'missing' && without.offered > 0 && changed.offered > 0) {
    const percent = formatCount((100 * Math.abs(changed.offered - without.offered)) / without.offered);
    return { key: size > 0 ? 'answer.work.fewer' : 'answer.work.more', args: { percent } };
  }
  if (kind === 'missing' || changed.offered === 0) {
    return {
      key: 'answer.work.offered',
      args: { now: formatCount(changed.offered), before: formatCount(without.offered) },
    };
  }
  return tellCounts(finding, isStalled);
}

/** A share that moves against its count has changed by its total alone. */
function hasVerdict(finding: Finding): boolean {
  const rise = countHarmed(finding, 'with') - countHarmed(finding, 'without');
  return finding.size * rise > 0 && finding.without.judged > 0 && finding.with.judged > 0;
}

/** The harmed units of both runs, with a verdict only where the difference is clear, or clearly none. */
function tellCounts(finding: Finding, isStalled: boolean): AnswerSentence {
  const { kind, size, without, with: changed } = finding;
  const [before, now] = [countHarmed(finding, 'without'), countHarmed(finding, 'with')];
  const args = { now: formatCount(now), all: formatCount(changed.judged), before: formatCount(before) };
  if (now === before && now > 0) return { key: 'answer.work.same', args };
  const isNew = countBad(without) === 0 && countBad(changed) > 0;
  const differ = (a: number, b: number): boolean => Math.abs(a - b) >= Math.min(a, b, FEW_UNITS) && isNotable(a, b);
  const countsDiffer = differ(without.failed, changed.failed) || differ(countDelayed(without), countDelayed(changed));
  if (kind === 'none' && !isStalled && !isNew && !countsDiffer && !hasUnclearDelay(finding)) {
    return { key: 'answer.work.none', args };
  }
  if (countBad(without) + countBad(changed) === 0) return { key: 'answer.work.unharmed', args };
  if (!hasVerdict(finding)) return { key: 'answer.work.counts', args };
  // The runs' totals differ, if only by the work that is pending at the end, so shares are compared.
  const shares = { share: formatShare(now / changed.judged), shareBefore: formatShare(before / without.judged) };
  return { key: size > 0 ? 'answer.work.worse' : 'answer.work.better', args: { ...args, ...shares } };
}

/** The weightiest of the clear findings, as a reader would weigh them. */
function chooseClear(first: Finding, findings: readonly Finding[]): Finding {
  if (first.kind === 'lost' && first.size > 0) return first;
  // The mean delay leaves out the units that fail, so it is no measure where many more do in one run.
  const riseOfLoss = riseOfShare([first.without, first.with], ({ failed }) => failed);
  if (first.kind === 'slower' && riseOfLoss !== 0) return { ...first, kind: 'lost', size: riseOfLoss };
  // Clients that are stuck or dead have one bad unit each, and the news is that they send no more.
  const stoppedSending = findings.find(
    ({ kind, size, group }) => kind === 'missing' && size > 0.5 && isSameGroup(first.group, group),
  );
  // Another group's harm and new failures come before a gain: failures alone may make the rest seem quicker.
  const failing = findings.find(({ without, with: changed }) => without.failed === 0 && changed.failed > 0);
  // Requests that fail send nothing on to other groups.
  const isStarved = (stoppedSending ?? first).kind === 'missing' && failing && !isSameGroup(failing.group, first.group);
  if (!isStarved && (stoppedSending || first.size > 0)) return stoppedSending ?? first;
  const harmed = findings.find((each) => isUnserved(each) && !isSameGroup(each.group, first.group));
  if (harmed) return harmed;
  if (failing) return { ...failing, kind: 'lost', size: failing.with.failed / failing.with.judged };
  return findings.find((each) => each.kind === first.kind && hasVerdict(each)) ?? first;
}

/** The units of a group without the change and with it. */
type UnitsOf = (group: Finding['group']) => readonly [before: UnitsRecord, now: UnitsRecord];

/**
 * The group whose count of bad units has changed most, then that of stuck ones. If none has changed, a group that is
 * not served at all, or else the largest group of clients.
 */
function chooseUnclear(findings: readonly Finding[], unitsOf: UnitsOf): Finding | undefined {
  const stuck = ({ group }: Finding): number => {
    const [before, now] = unitsOf(group);
    return Math.abs(now.overdue - before.overdue);
  };
  const change = (finding: Finding): number => Math.abs(countBad(finding.with) - countBad(finding.without));
  const size = (finding: Finding): number => finding.with.judged + finding.without.judged;
  // Messages without a reader wait in both runs, and are never judged.
  const active = findings.filter((each) => size(each) > 0 || each.with.offered !== each.without.offered);
  const rank = ({ group, with: now }: Finding): number =>
    countBad(now) > 0 && countInTime(now) === 0 ? -1 : groupKinds.indexOf(group.kind);
  const [most] = active.sort(
    (a, b) => change(b) - change(a) || stuck(b) - stuck(a) || rank(a) - rank(b) || size(b) - size(a),
  );
  // Work that is late in the place of failing is as bad as before, but its failures are the news.
  return most && Math.abs(most.with.failed - most.without.failed) > 2 * change(most) ? { ...most, kind: 'lost' } : most;
}

/** The mean delays differ notably, but not beyond chance: the change may be real, and the run too short. */
function hasUnclearDelay({ size, without: { delayMeanMs: before }, with: { delayMeanMs: now } }: Finding): boolean {
  return size === 0 && !!before && !!now && isNotable(before, now);
}

/** The rows for one finding: its mean delay if `showsDelay`, and its counts if the bad or the offered work differs. */
function listFigures(
  finding: Finding,
  findings: readonly Finding[],
  showsDelay: boolean,
  unitsOf: UnitsOf,
): ComparedFigure[] {
  const { kind, without, with: now } = finding;
  const delay = { name: 'delayMeanMs', without: without.delayMeanMs, with: now.delayMeanMs };
  // Only a sentence about late work names the deadline.
  const name = countDelayed(without) + countDelayed(now) > 0 ? 'doneInTime' : 'done';
  const [usual, units] = unitsOf(finding.group);
  const pending = { name: 'pending', without: usual.offered - without.judged, with: units.offered - now.judged };
  const rest = [{ name, without: countInTime(without), with: countInTime(now) }, pending];
  const counts = [
    { name: 'failed', without: without.failed, with: now.failed },
    { name: 'late', without: without.late, with: now.late },
    { name: 'overdue', without: without.overdue, with: now.overdue },
    ...(kind === 'missing' ? [figureOf(finding, findings)] : rest),
  ];
  // Where no more and no fewer go wrong, the number that is done differs only by those under way at the end.
  const isAlike = kind !== 'missing' && without.failed === now.failed && countDelayed(without) === countDelayed(now);
  const changed = counts.filter((figure) => !isAlike && (figure.without || figure.with));
  return [...(showsDelay ? [delay] : []), ...changed];
}

/** A row of the table that names its group. */
function figureOf(finding: Finding, findings: readonly Finding[]): ComparedFigure {
  const { kind, group, without, with: now } = finding;
  const work = nameWork(group, findings);
  const harm = nameHarm(finding);
  const named = (figure: string, en: string, zh: string) => ({
    name: `${group.name || group.unit}.${figure}`,
    label: { en, zh },
  });
  if (kind === 'slower') {
    const row = named('delayMeanMs', `Mean delay of ${work.en}`, `${work.zh}的平均时延`);
    return { ...row, without: without.delayMeanMs, with: now.delayMeanMs };
  }
  if (kind === 'missing') {
    return {
      ...named('offered', `New ${work.en}`, `${work.zh}（新增）`),
      without: without.offered,
      with: now.offered,
    };
  }
  const row = named('harmed', `Number of ${work.en} that ${harm.en}`, `${work.zh}：${harm.zh}`);
  return { ...row, without: countHarmed(finding, 'without'), with: countHarmed(finding, 'with') };
}

/** The other clear findings that get a row. Endpoints are left out: their work is that of their clients. */
function listOthers(told: Finding, findings: readonly Finding[]): Finding[] {
  return findings
    .filter((each) => isClear(each) && each !== told && each.group.kind !== 'endpoint')
    .filter((each) => !isSameGroup(each.group, told.group) || (told.kind === 'missing' && each.kind === 'slower'));
}

/** The wait of a unit that is still open is only a lower bound, and so is rounded down. */
function formatLongest({ longest, waiting }: UnitsRecord): string {
  if ((percentile(waiting, 100) ?? 0) < longest) return formatTime(longest / MILLISECOND);
  const secondDigit = 10 ** (Math.floor(Math.log10(longest)) - 1);
  return `≥ ${formatTime((longest - (longest % secondDigit)) / MILLISECOND)}`;
}

/** Tells the longest wait if the runs differ in it widely. A client that waits has too few units for a finding. */
function tellLongestWait(findings: readonly Finding[], unitsOf: UnitsOf) {
  const waits = findings.flatMap(({ group }) => {
    const [usual, changed] = unitsOf(group);
    const before = usual.longest;
    const now = changed.longest;
    const shorter = Math.min(before, now);
    if (shorter === 0 || Math.max(before, now) <= Math.max(DEADLINE_MIN, 2 * shorter)) return [];
    const args = { now: formatLongest(changed), before: formatLongest(usual) };
    const sentence: AnswerSentence = { key: 'answer.work.longest', args, words: { work: nameWork(group, findings) } };
    return { sentence, group, harm: now > before ? 'waits' : 'improves' } as const;
  });
  // Work that fails waits no longer, which is no gain.
  const failsMore = findings.some((each) => each.with.failed > each.without.failed);
  return waits.find(({ harm }) => harm === 'waits') ?? (failsMore ? undefined : waits[0]);
}

/** Tells how much work still waits, if all does, or if work is stuck in only one run and no count shows that. */
function tellWaiting(finding: Finding, unitsOf: UnitsOf, isInOutage: boolean): AnswerSentence | null {
  const { kind, without, with: changed } = finding;
  const [before, now] = unitsOf(finding.group);
  const wasStuck = before.overdue > 0;
  const isStuck = now.overdue > 0 || (isInOutage && now.waiting.count > before.waiting.count);
  const countsTell = isClear(finding) || countBad(changed) > countBad(without) || now.failed !== before.failed;
  const allWait = kind !== 'missing' && changed.offered > 0 && changed.judged === 0;
  if (!allWait && (countsTell || wasStuck === isStuck)) return null;
  return {
    key: 'answer.work.pending',
    args: { now: formatCount(now.waiting.count), before: formatCount(before.waiting.count) },
  };
}

/** The kind of harm that a sentence tells, by which the answer's cause chooses its example. */
function findHarm({ kind, size, without, with: changed }: Finding, { key }: AnswerSentence): Told['harm'] {
  const remains = countBad(changed) > 0 ? 'remains' : undefined;
  if (kind === 'slower' && size > 0) return 'waits';
  // More work has more bad units without any harm.
  if (kind === 'missing' && size < 0) return remains;
  const failures = changed.failed - without.failed;
  const waits = kind === 'lost' ? 0 : countDelayed(changed) - countDelayed(without);
  if (key !== 'answer.work.none' && failures + waits > 0) return failures >= waits ? 'fails' : 'waits';
  const isLess = countBad(changed) < countBad(without) && isNotable(countBad(changed), countBad(without));
  return size < 0 || (key === 'answer.work.counts' && isLess) ? 'improves' : remains;
}

/** A finding of missing work, without the work that was under way at the change: that was not offered anew. */
function withNewOffers(finding: Finding, { from, with: { underWay } }: TwoRuns): Finding {
  // No action changes the writes that a scenario sends. Fewer are counted only because followers refuse them.
  if (finding.group.unit === 'entries' && from > 0) return { ...finding, kind: 'none', size: 0 };
  const earlier = findGroup(underWay, finding.group)?.units.offered ?? 0;
  const newOf = (counts: GroupCounts): GroupCounts => ({ ...counts, offered: Math.max(0, counts.offered - earlier) });
  const counts = { without: newOf(finding.without), with: newOf(finding.with) };
  return { ...finding, ...counts, size: missingShare([counts.without, counts.with]) };
}

/** After a sentence on losses, tells the late work too, lest all the rest seem to be done in time. */
function tellLate({ kind, with: now }: Finding, { args }: AnswerSentence): AnswerSentence[] {
  const late = countDelayed(now);
  if (kind !== 'lost' || !('all' in args) || late === 0) return [];
  return [{ key: 'answer.work.late', args: { now: formatCount(late) } }];
}

/** Failures from before the change are in its counts only if it undoes them, which nobody would guess. */
function tellTurnedUp(usual: RunRecord, changed: RunRecord, { group }: Finding, findings: readonly Finding[]) {
  const count = (findGroup(changed, group)?.turnedUp ?? 0) - (findGroup(usual, group)?.turnedUp ?? 0);
  const sentence: AnswerSentence = {
    key: 'answer.work.turned-up',
    args: { count },
    words: { work: nameWork(group, findings) },
  };
  return count > 0 ? [sentence] : [];
}

/** A table names its group where its rows do not, and the run has others. */
function nameTable(
  rows: readonly ComparedFigure[],
  { group: { name } }: Finding,
  findings: readonly Finding[],
): string {
  return rows.some(({ label }) => !label) && findings.some(({ group }) => group.name !== name) ? name : '';
}

function compareWork(runs: TwoRuns, found: readonly Finding[]): Told {
  const [usual, changed] = readWork(runs);
  const unitsOf: UnitsOf = (group) => [
    findGroup(usual, group)?.units ?? noUnits,
    findGroup(changed, group)?.units ?? noUnits,
  ];
  const findings = found.map((each) => (each.kind === 'missing' ? withNewOffers(each, runs) : each));
  const clear = findings.find(isClear);
  const told = clear ? chooseClear(clear, findings) : chooseUnclear(findings, unitsOf);
  const recovery = tellRecovery(runs, findings, told);
  if (!told) return { sentences: recovery, figures: [] };
  const isStalled = recovery.length > 0;
  const waiting = tellWaiting(told, unitsOf, recovery[0]?.key === 'answer.outage.lasts');
  const wait = clear ? undefined : tellLongestWait(findings, unitsOf);
  // The wait of work that is stuck for good is only the length of the run.
  const isStuck = unitsOf(told.group).some(({ overdue }) => overdue > 0);
  const longest = waiting && isStuck ? undefined : wait;
  const words = { work: nameWork(told.group, findings), harm: nameHarm(told) };
  const sentence = longest?.sentence ?? { ...(waiting ?? sentenceOf(told, isStalled)), words };
  const delayDiffers = sentence.key === 'answer.work.unharmed' && hasUnclearDelay(told);
  const doubt: AnswerSentence[] = delayDiffers ? [{ key: 'answer.work.chance', args: {} }] : [];
  const others = listOthers(told, findings).map((other) => figureOf(other, findings));
  // Beside the rows of other groups, a row has to name its own.
  const showsDelay = told.kind === 'slower' || delayDiffers;
  const own = others.length > 0 ? [figureOf(told, findings)] : listFigures(told, findings, showsDelay, unitsOf);
  return {
    sentences: [
      sentence,
      ...tellLate(told, sentence),
      ...tellTurnedUp(usual, changed, told, findings),
      ...(isStalled ? recovery : doubt),
    ],
    figures: [...own, ...others],
    group: nameTable(own, told, findings),
    harm: longest?.harm ?? findHarm(told, sentence),
    harmed: longest?.group ?? told.group,
  };
}

/** Compares the work of two runs. If only a new subscriber's work differs, that is counted instead. */
export function tellWork(runs: TwoRuns, findings: readonly Finding[]): Told {
  const hasNode = ({ kernel }: RunWatch, { group }: Finding): boolean => kernel.world.nodeIndices.has(group.name);
  const added = findings
    .filter((each) => each.without.judged === 0 && each.with.judged > 0)
    .find((each) => hasNode(runs.with, each) && !hasNode(runs.without, each));
  const others = findings.filter(({ group }) => group.name !== added?.group.name);
  if (!added || others.some(isClear)) return compareWork(runs, findings);
  const args = { now: formatCount(countInTime(added.with)), all: formatCount(added.with.judged) };
  return {
    sentences: [{ key: 'answer.work.new', args, words: { work: nameWork(added.group, findings) } }],
    figures: [],
    harm: countBad(added.with) > 0 ? 'remains' : undefined,
    harmed: added.group,
  };
}
