/** Follows one unit of work by replay: its steps, its outcome, and where its time went. */
import type { Followed, FollowQuery } from '../../core/contract/follow.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { EventPlace } from '../../core/model/presentation/answer.ts';
import type { FamilySteps } from '../../core/model/presentation/key-steps.ts';
import type { InEachLanguage } from '../../core/model/presentation/language.ts';
import type { UnitTrace, Tracer } from '../../core/model/presentation/tracer.ts';
import { isSameAction } from '../../core/model/same-action.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { isNamed, REFUSED } from '../../core/model/work/account.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { observationsOf } from '../key-steps/observations.ts';
import { fillIn, namesIn } from '../key-steps/wording.ts';
import { describeDelay, describeLast, describeRetries, listChecks, type OutcomeReason } from './reasons.ts';
import { facts, verdicts } from './sentences.ts';
import { findCriticalPath, listSpans } from './spans.ts';
import { isStep, listSteps, makeStep } from './steps.ts';
import { Trail } from './trail.ts';
import {
  countsInFigures,
  delayOf,
  findExample,
  findOutcome,
  findLostKey,
  findRequestAccount,
  findSent,
  listOpen,
  tracerOf,
  type Outcome,
  type TracedRun,
} from './units.ts';
import { wholeTopology } from '../../core/model/members.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';
import { formatDelay } from '../runs/effect/words.ts';

type Run = TracedRun & {
  readonly wording: FamilySteps;
  readonly earlier: readonly AddressedIntervention[];
};

/** A packet is sought among this many of the open units, the newest first. Each of them reads every event. */
const CANDIDATES_MAX = 200;
/** Each earlier request costs a replay after each action. */
const SENT_MAX = 8;

/** The trace of a request that has not become a unit. Its one event is its refusal, or its arrival at a frozen node. */
const traceRefusal = (tracer: Tracer): UnitTrace => ({
  read(notes, { input, node }, worldView) {
    if (input.kind !== 'wait') return tracer.readRequest?.(notes, node) ?? notes;
    return [{ key: node && worldView.isPaused(node) ? 'lost.paused' : 'unread', args: { node } }];
  },
  carries: () => false,
});

function startTrail(run: Run, { account, key }: Outcome): Trail {
  const roles = Object.values(run.tracers).flatMap((tracer) => Object.entries(tracer.roles ?? {}));
  const tracer = tracerOf(run, account)!;
  const trace = key === REFUSED ? traceRefusal(tracer) : tracer.trace(key, run.tracers);
  return new Trail(trace, {
    unread: 'hold',
    'lost.paused': 'refusal',
    'caller.crash': 'end',
    ...Object.fromEntries(roles),
  });
}

/** Replays the unit's lifetime into a trail, and goes on while its trace says that its story is not over. */
function* readTrail(run: Run, outcome: Outcome, sent: AddressedIntervention | undefined) {
  const first = (sent && (yield* run.tape.eventOf(sent.id, run.until))) ?? 0;
  const isRefused = outcome.key === REFUSED;
  const kernel = yield* kernelBefore(run.tape, outcome.since, { folds: 'invariants' });
  const trail = startTrail(run, outcome);
  yield* replayUntil(kernel, outcome.time, (event) => {
    const isEnd = event.event === outcome.event;
    if (isEnd || (!isRefused && event.event >= first)) trail.see(event, kernel, isEnd);
    return isEnd;
  });
  const isOver = (): boolean => !trail.trace.continuesAfterOutcome?.();
  if (isOver()) return { trail, kernel };
  yield* replayUntil(kernel, run.until, (event) => {
    trail.see(event, kernel);
    return isOver();
  });
  return { trail, kernel };
}

function chooseVerdict({ key, how, receivers }: Outcome, { trace }: Trail) {
  if (receivers) return verdicts.partly;
  if (key === REFUSED) return how === 'failed' ? verdicts.refused : verdicts.unstarted;
  return trace.verdict?.(how === 'done') ?? verdicts[how];
}

/** The reason for a message that waits in a queue without a consumer, which it would do whatever has failed. */
function explainNoConsumer({ tape: { head, setup } }: Run, { account, group, how }: Outcome): OutcomeReason[] | null {
  const isUnread = head.folds.accounts(head.world)[account]?.account.headline.isUnread?.(setup.scenario, group);
  return how === 'waiting' && isNamed(group) && isUnread ? [{ says: facts.noConsumer, args: {} }] : null;
}

/** Tells how long a user's request waited before its node took it up, which is not part of its delay. */
function explainStart({ since }: Outcome, sent: AddressedIntervention | undefined): OutcomeReason[] {
  if (sent?.do.kind !== 'request' || sent.at.time >= since) return [];
  return [{ says: facts.before, args: { node: sent.do.node, time: formatDelay(since - sent.at.time) } }];
}

/** Where the verdict is shown: at the unit's end, or at its last step if that is later. */
function placeAnswer(steps: Followed['steps'], end: EventPlace): Followed['answerAt'] {
  const lastStep = steps.at(-1)?.last;
  return lastStep ? { ...(end.event > lastStep.event ? end : lastStep), run: null } : null;
}

function explainOutcome(run: Run, outcome: Outcome, { worldView }: Kernel, trail: Trail, spans: Followed['spans']) {
  const isDone = outcome.how === 'done';
  const checks = listChecks(trail);
  const loss = checks.find(({ args }) => findLostKey(run, args['invariant'], args) === outcome.key);
  const verdict = loss ? verdicts.lost : chooseVerdict(outcome, trail);
  const fromState = explainNoConsumer(run, outcome) ?? trail.trace.explain?.(worldView, isDone);
  if (fromState) return { verdict, reasons: [fromState].flat() };
  if (isDone) return { verdict, reasons: loss ? [loss] : [...checks.slice(-1), ...describeDelay(spans)] };
  return { verdict, reasons: describeLast(trail, outcome, (event) => isStep(event, run.wording)) };
}

function* followOutcome(
  run: Run,
  counted: Outcome | undefined,
  sent?: AddressedIntervention,
): Pausable<Followed | null> {
  if (!counted || !tracerOf(run, counted.account)) return null;
  const { account, key, since, how } = counted;
  const { setup } = run.tape;
  const { trail, kernel } = yield* readTrail(run, counted, sent);
  const { end } = trail.trace;
  const outcome = end && how === 'done' ? { ...counted, time: end.time, event: end.event } : counted;
  const topology = wholeTopology(setup.scenario, setup.interventions);
  const names = namesIn(topology);
  const path = findCriticalPath(trail, outcome);
  const spans = listSpans(path, outcome, (node) => names.get(node) ?? '–');
  const steps = listSteps(trail, path, setup, run.wording);
  const { verdict, reasons } = explainOutcome(run, outcome, kernel, trail, spans);
  const textOf = (reason: OutcomeReason | InEachLanguage) => {
    if ('en' in reason) return reason;
    if ('says' in reason) return fillIn(reason.says, [reason], topology);
    // The step of a loss names all copies that are lost alike.
    const step = steps.find(({ first }) => reason.source === 'lost' && first.event === reason.event.event);
    return (step ?? makeStep([reason], setup, run.wording)).sentence;
  };
  // Alone, the number of retries would read as the reason.
  const retries = reasons.length > 0 ? describeRetries(trail) : [];
  const texts = [...reasons, ...retries, ...explainStart(outcome, sent)].map(textOf);
  const isTimed = verdict === verdicts.partly || verdict.en.includes('{delay}');
  const event = (how === 'waiting' ? null : outcome.event) ?? (isTimed ? yield* run.tape.locate(outcome.time) : -1);
  return {
    unit: { account, key, since },
    ...(sent && { sentBy: sent }),
    outcome: how,
    delay: delayOf(outcome),
    verdict: fillIn(verdict, [{ args: { ...outcome.receivers, delay: formatDelay(delayOf(outcome)) } }], topology),
    reasons: texts,
    spans,
    isTimed,
    steps,
    answerAt: placeAnswer(steps, { event, time: outcome.time }),
    view: trail.trace.view?.(),
  };
}

/** The outcome of the unit that a packet carries just after an event. */
function* findCarried(run: Run, packet: string, event: number): Pausable<Outcome | undefined> {
  const now = yield* run.tape.kernelAt(event + 1);
  if (!now) return undefined;
  const open = listOpen(now, now.world.time).filter(countsInFigures(now));
  const candidates = open.sort((a, b) => b.since - a.since).slice(0, CANDIDATES_MAX);
  const trails = candidates.map((outcome) => ({ outcome, trail: startTrail(run, outcome) }));
  const kernel = yield* kernelBefore(run.tape, candidates.at(-1)?.since ?? now.world.time, { folds: 'invariants' });
  yield* replayUntil(kernel, now.world.time, (each) => {
    for (const { outcome, trail } of trails) if (each.time >= outcome.since) trail.see(each, kernel);
    return each.event === event;
  });
  const found = trails.find(({ trail }) => trail.senders.has(packet));
  return found && (yield* findOutcome(run, found.outcome));
}

function findLastAction({ tape: { setup }, earlier }: Run) {
  return setup.interventions.findLast(({ id }) => !earlier.some((own) => own.id === id));
}

const wordsOf = ({ verdict, steps }: Followed) => [verdict, ...steps.map(({ sentence }) => sentence)];

/** Inserts the action at the event `actedAt` as a step, unless a step covers it or none comes before it. */
function* withActionStep({ tape, wording }: Run, followed: Followed, actedAt: number): Pausable<Followed> {
  const { steps } = followed;
  const isInSteps = steps.some(({ first, last }) => first.event <= actedAt && actedAt <= last.event);
  const at = steps.findLastIndex(({ last }) => last.event < actedAt);
  const before = steps[at];
  const kernel = before && !isInSteps ? yield* tape.kernelAt(actedAt) : null;
  const event = kernel?.step();
  const [action] = kernel && event ? observationsOf(event, kernel) : [];
  if (!before || action?.source !== 'action') return followed;
  return { ...followed, steps: steps.toSpliced(at + 1, 0, { ...before, ...makeStep([action], tape.setup, wording) }) };
}

/** The unit's story, or null if the user's last action has not changed it: that action then gets its own answer. */
function* keepIfChanged(run: Run, followed: Followed | null): Pausable<Followed | null> {
  const last = findLastAction(run);
  if (!last || !followed) return followed;
  const actedAt = (yield* run.tape.eventOf(last.id, run.until)) ?? 0;
  const end = followed.outcome === 'waiting' ? followed.steps.at(-1)?.last : followed.answerAt;
  if ((end?.event ?? -1) < actedAt) return null;
  const others = run.tape.setup.interventions.filter((each) => each !== last && !isSameAction(each, last));
  const unchanged = { ...run, tape: run.tape.fork(others) };
  const without = yield* followOutcome(unchanged, yield* findOutcome(unchanged, followed.unit));
  if (without && isSameJson(wordsOf(followed), wordsOf(without))) return null;
  return yield* withActionStep(run, followed, actedAt);
}

function* followSent(run: Run, ids: readonly string[]): Pausable<Followed | null> {
  const requests = run.tape.setup.interventions.filter(({ id }) => ids.includes(id));
  for (const sent of requests.slice(-SENT_MAX).reverse()) {
    const followed = yield* followOutcome(run, yield* findSent(run, sent), sent);
    if (sent === findLastAction(run)) return followed;
    const changed = yield* keepIfChanged(run, followed);
    if (changed) return changed;
  }
  return null;
}

export function canFollow(tape: Tape, { tracers = {} }: FamilySteps): boolean {
  return tracerOf({ tape, tracers, until: 0 }, 0) !== undefined;
}

/**
 * @param earlier interventions that are not the user's last action, even if they come later in the run
 * @returns null if the run has no such unit up to `until`
 */
export function* follow(
  tape: Tape,
  query: FollowQuery,
  wording: FamilySteps,
  until: Nanoseconds,
  earlier = tape.setup.scenario.interventions,
  onProgress?: TracedRun['onProgress'],
): Pausable<Followed | null> {
  const run = { tape, wording, until, earlier, onProgress, tracers: wording.tracers ?? {} };
  if (!tracerOf(run, findRequestAccount(tape))) return null;
  if ('sent' in query) return yield* followSent(run, query.sent);
  if ('packet' in query) return yield* followOutcome(run, yield* findCarried(run, query.packet, query.event));
  if ('example' in query) return yield* followOutcome(run, yield* findExample(run, query));
  const followed = yield* followOutcome(run, yield* findOutcome(run, query.unit));
  return query.hasActed ? yield* keepIfChanged(run, followed) : followed;
}
