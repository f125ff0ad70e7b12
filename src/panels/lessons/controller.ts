/** Moves a run through the steps of its lesson, and has the worker judge the learner's attempts. */
import { createStore } from 'zustand/vanilla';
import type { Result, BranchId, RunPoint, PlannedStep, Problem, Verdict } from '../../../workers/service/contract.ts';
import type {
  Attempt,
  CourseLesson,
  Lesson,
  LessonProgress,
  Response,
} from '../../../workers/core/model/presentation/lesson.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { findBranch } from '../../run/state/branches.ts';
import { isPlayingLesson, noProgress, type LessonState } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { attemptIn, branchWith, findHome, idsIn, isEmpty, isSameAttempt } from './branches.ts';

/** The duration of the playback between two steps, while the learner reads the new text (ms). */
const PASSING = 2_400;

/** A lesson that is ready to be played. */
export type LoadedLesson = {
  readonly lesson: Lesson;
  readonly plan: readonly PlannedStep[];
  readonly home: BranchId;
  /** The lesson that follows in the course. */
  readonly next: CourseLesson | undefined;
};

export type ControllerState = {
  readonly loaded: LoadedLesson | null;
  /** The current task's verdict on the current branch; null while the learner has done nothing. */
  readonly verdict: Verdict | null;
  /** The verdict is out of date: the worker is running the current branch. */
  readonly isJudging: boolean;
  /** The choice that is marked in the current question, before its answer is shown. */
  readonly picked: number | null;
  /** The answer to the current question is shown. */
  readonly isRevealed: boolean;
  /** The run is on its way to another step, and is not the current step's meanwhile. */
  readonly isMoving: boolean;
  /** The branch that shows the lesson's own solution, which earns no point. */
  readonly solution: BranchId | null;
  /** The error of the lesson, or of its last command. */
  readonly problem: Problem | null;
};

class Refusal extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.key);
    this.problem = problem;
  }
}

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Refusal(result.problem);
  return result.value;
}

async function contentOf({ content }: LessonState, scenario: string): Promise<Pick<LoadedLesson, 'lesson' | 'next'>> {
  if (typeof content !== 'string') return { lesson: content, next: undefined };
  const { course } = await importWithRetry(() => import('../../../workers/protocols/course.ts'));
  const index = course.findIndex((each) => each.id === content && each.scenario === scenario);
  if (index < 0) throw new Refusal({ key: 'lesson.unknown', args: { id: content } });
  return { lesson: course[index]!, next: course[index + 1] };
}

function solutionOf({ lesson, plan }: LoadedLesson, step: number): Attempt {
  const set = lesson.steps[step]?.task?.solution;
  return { interventions: plan[step]?.solution ?? [], ...(set && { set }) };
}

/** Each method waits for those called before it. The progress is in the session's store, under `lesson`. */
export class LessonController {
  readonly store = createStore<ControllerState>(() => ({
    loaded: null,
    verdict: null,
    isJudging: false,
    picked: null,
    isRevealed: false,
    isMoving: false,
    solution: null,
    problem: null,
  }));
  readonly #session: Session;
  #queue: Promise<void> = Promise.resolve();
  /** The learner's last attempt at each task, solved or not, by step. */
  readonly #attempts = new Map<number, Attempt>();
  /** Caches the last verdict: new settings request it twice, once directly and once through their branch. */
  #lastJudged: { readonly step: number; readonly attempt: Attempt; readonly verdict: Verdict } | null = null;
  /** Whether the run was reopened in the middle of a lesson, and so keeps its position. */
  #resumes: boolean;

  constructor(session: Session) {
    this.#session = session;
    const { recorded } = session.store.getState().info;
    this.#resumes = recorded?.progress !== undefined && recorded.progress.mode !== 'edit' && recorded.playhead >= 0;
    session.store.subscribe((now, before) => {
      if (!isPlayingLesson(now)) return;
      if (!isPlayingLesson(before)) this.#load();
      // A value that a slider only passes is no attempt.
      else if (!now.isSliding && (now.branch !== before.branch || before.isSliding)) {
        void this.#whenLoaded((loaded) => this.#judge(loaded), false);
      }
    });
    if (isPlayingLesson(session.store.getState())) this.#load();
  }

  /** Resolves when all queued commands have finished. */
  settled(): Promise<void> {
    return this.#queue;
  }

  /** Goes to a step, by its index. A task is shown as the learner has left it. */
  goTo(step: number): Promise<void> {
    return this.#whenLoaded((loaded) => this.#show(loaded, step));
  }

  /** Whether the step is a question whose answer is hidden, or an untouched task whose solution is. */
  get hidesAnswer(): boolean {
    const { loaded, isRevealed, verdict, solution } = this.store.getState();
    const { step } = this.#progress;
    if (!loaded?.lesson.steps[step]?.task) return Boolean(loaded?.plan[step]?.answer) && !isRevealed;
    const isUntouched = !verdict && solution === null && !this.#responseTo(step);
    return isUntouched && !loaded.plan[step]?.problem && !isEmpty(solutionOf(loaded, step));
  }

  /** Shows the answer or the solution that is hidden, or else goes to the next step. */
  next(): Promise<void> {
    return this.#whenLoaded((loaded) => {
      const { step } = this.#progress;
      if (!this.hidesAnswer) return this.#show(loaded, step + 1);
      return loaded.lesson.steps[step]!.task ? this.#showSolution(loaded) : this.#reveal(loaded);
    });
  }

  /** Hides the answer or the solution that is shown, or else goes to the step before. */
  back(): Promise<void> {
    return this.#whenLoaded((loaded) => {
      const { isRevealed, solution } = this.store.getState();
      return this.#show(loaded, this.#progress.step - (isRevealed || solution !== null ? 0 : 1));
    });
  }

  /** Goes to the beginning of the current task. A point that the task has earned stays. */
  restart(): Promise<void> {
    return this.#whenLoaded(async (loaded) => {
      const planned = loaded.plan[this.#progress.step]!;
      await this.#turnTo(loaded, planned, planned, false);
      this.#attempts.delete(this.#progress.step);
      this.store.setState({ verdict: null, solution: null });
    });
  }

  /** Forgets all answers and the learner's name, and goes to the first step. */
  clear(): Promise<void> {
    return this.#whenLoaded(async (loaded) => {
      const { learner: _learner, finished: _finished, score: _score, ...progress } = this.#progress;
      const { store } = this.#session;
      store.setState({ lesson: { ...store.getState().lesson!, progress: { ...progress, responses: [] } } });
      this.#attempts.clear();
      await this.#show(loaded, 0);
    });
  }

  /** Marks a choice of the current question. The choice counts once the answer is shown, or the learner goes on. */
  pick(choice: number): void {
    this.store.setState({ picked: choice });
  }

  /** Runs the current task again with these settings, keeping the learner's interventions. */
  applySettings(set: JsonObject): Promise<void> {
    return this.#whenLoaded(async (loaded) => {
      const planned = loaded.plan[this.#progress.step]!;
      const own = attemptIn(this.#session, loaded.home, planned)?.interventions ?? [];
      await this.#showAttempt(loaded, planned, { interventions: own, set });
      this.store.setState({ solution: null });
      await this.#judge(loaded, true);
    });
  }

  /** Shows the lesson's own solution of the current task. */
  showSolution(): Promise<void> {
    return this.#whenLoaded((loaded) => this.#showSolution(loaded));
  }

  /** Returns to the author's run, and to the editor. */
  edit(): Promise<void> {
    return this.#whenLoaded(async (loaded) => {
      const { lesson, home } = loaded;
      const { scenario } = findBranch(this.#session.store.getState().branches, home)!.facts!;
      await this.#switchTo(loaded, { interventions: lesson.interventions ?? scenario.interventions });
      const progress = { ...noProgress, step: this.#progress.step, mode: 'edit' } as const;
      this.#session.store.setState({ lesson: { content: lesson, progress } });
    });
  }

  get #progress(): LessonProgress {
    return this.#session.store.getState().lesson?.progress ?? noProgress;
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(work).catch((error: unknown) => {
      // Any other error comes from a closed run or from a crashed worker, which is reported elsewhere.
      const problem = error instanceof Refusal ? error.problem : { key: 'open.failed', args: {} };
      this.store.setState({ problem, isMoving: false });
    });
    return this.#queue;
  }

  /** @param isAsked whether the learner requested the work, and so has read the last problem */
  #whenLoaded(work: (loaded: LoadedLesson) => Promise<void>, isAsked = true): Promise<void> {
    return this.#enqueue(async () => {
      const { loaded } = this.store.getState();
      if (!loaded || !isPlayingLesson(this.#session.store.getState())) return;
      if (isAsked) this.store.setState({ problem: null });
      await work(loaded);
    });
  }

  #load(): void {
    this.store.setState({ loaded: null, verdict: null, problem: null });
    this.#attempts.clear();
    this.#lastJudged = null;
    void this.#enqueue(async () => {
      const { store, player } = this.#session;
      const { lesson: state, info } = store.getState();
      if (!state) return;
      // Draw a frame anyway, or a lesson that fails to load would leave an empty stage.
      const loaded = await this.#prepare(state).catch((error: unknown) => {
        if (!player.frame()) player.seekTime(info.scenario.opening.time);
        throw error;
      });
      const saved = this.#resumes ? this.#findSavedPlace(loaded, state.progress.step) : null;
      const resumes = saved !== null;
      this.#resumes = false;
      if (!resumes) await this.#show(loaded, Math.min(state.progress.step, loaded.plan.length - 1));
      const planned = loaded.plan[this.#progress.step]!;
      this.store.setState({ loaded, isRevealed: saved === 'answer' });
      if (!resumes) return;
      this.#noteGiven(store.getState().branch, planned.interventions);
      if (this.#showsSolution(loaded)) this.store.setState({ solution: store.getState().branch });
      await this.#judge(loaded);
    });
  }

  /** Where in its step a saved run stands. Null if it is not that step's run or moment, as after a lesson was revised. */
  #findSavedPlace({ lesson, plan, home }: LoadedLesson, step: number): 'step' | 'answer' | null {
    const planned = plan[step];
    const attempt = planned && attemptIn(this.#session, home, planned);
    if (!attempt) return null;
    const playhead = this.#session.store.getState().info.recorded?.playhead;
    if (lesson.steps[step]!.task || playhead === planned.event) return 'step';
    if (planned.answer) return playhead === planned.answer.event ? 'answer' : null;
    return isEmpty(attempt) ? null : 'step';
  }

  /** A run that was left at "Show me" earns no point when it is reopened. */
  #showsSolution(loaded: LoadedLesson): boolean {
    const { step } = this.#progress;
    if (this.#responseTo(step)?.attempt) return false;
    const attempt = attemptIn(this.#session, loaded.home, loaded.plan[step]!);
    return attempt !== null && isSameAttempt(attempt, solutionOf(loaded, step));
  }

  async #prepare(state: LessonState): Promise<LoadedLesson> {
    const { simulator, store } = this.#session;
    const { lesson, next } = await contentOf(state, store.getState().info.scenario.id);
    if (lesson.steps.length === 0) throw new Refusal({ key: 'lesson.empty', args: {} });
    const { branch: home, facts } = valueOf(await findHome(this.#session, state.progress));
    const plan = valueOf(await simulator.planLesson(store.getState().info.run, home, lesson));
    const source = facts?.scenario.source;
    store.setState(({ lesson: now }) => ({ lesson: now ? { ...now, home } : null }));
    if (source) updateProgress(this.#session, { source });
    return { lesson, next, home, plan };
  }

  async #showSolution(loaded: LoadedLesson): Promise<void> {
    const { step } = this.#progress;
    const branch = await this.#showAttempt(loaded, loaded.plan[step]!, solutionOf(loaded, step), false);
    this.store.setState({ solution: branch });
    await this.#judge(loaded);
  }

  async #reveal(loaded: LoadedLesson): Promise<void> {
    const planned = loaded.plan[this.#progress.step]!;
    const { picked } = this.store.getState();
    if (picked !== null) this.#predict(picked);
    this.store.setState({ isRevealed: true });
    await this.#turnTo(loaded, planned, planned.answer!, true);
  }

  async #show(loaded: LoadedLesson, step: number): Promise<void> {
    const planned = loaded.plan[step];
    if (!planned) return;
    const { picked } = this.store.getState();
    if (picked !== null && step > this.#progress.step) this.#predict(picked);
    const attempt = this.#attempts.get(step) ?? this.#responseTo(step)?.attempt;
    // Jump to a task instead of playing up to it, or the learner could intervene before the task begins.
    const passes = step === this.#progress.step + 1 && !loaded.lesson.steps[step]?.task;
    this.store.setState({ isMoving: true });
    if (attempt) await this.#showAttempt(loaded, planned, attempt);
    else await this.#turnTo(loaded, planned, planned, passes);
    this.#session.select(null);
    this.store.setState({ verdict: null, picked: null, isRevealed: false, solution: null });
    updateProgress(this.#session, { step, ...(step === loaded.plan.length - 1 && { finished: true }) });
    this.store.setState({ isMoving: false });
    if (attempt) void this.#whenLoaded(() => this.#judge(loaded), false);
  }

  /** Moves the playhead to an attempt's last intervention. */
  async #showAttempt(
    loaded: LoadedLesson,
    { interventions, at }: PlannedStep,
    attempt: Attempt,
    isLearners = true,
  ): Promise<BranchId> {
    const run = { ...attempt, interventions: [...interventions, ...attempt.interventions] };
    const branch = await this.#switchTo(loaded, run, isLearners ? interventions : run.interventions);
    this.#session.player.seekTime((attempt.interventions.at(-1)?.at ?? at).time);
    return branch;
  }

  /** @param passes whether to play up to the place instead of jumping, if the branch stays the same */
  async #turnTo(loaded: LoadedLesson, { interventions }: PlannedStep, place: RunPoint, passes: boolean): Promise<void> {
    const { player, store } = this.#session;
    const before = store.getState().branch;
    const branch = await this.#switchTo(loaded, { interventions });
    if (passes && branch === before) player.passTo(place.event, place.at.time, PASSING);
    else player.seekEvent(place.event, place.at.time);
  }

  /** @param given the run's interventions that are not the learner's */
  async #switchTo({ home }: LoadedLesson, run: Attempt, given = run.interventions): Promise<BranchId> {
    // A slider's result that is still being computed would replace the branch. Before the first step, nothing has a turn.
    if (this.store.getState().loaded) await this.#session.inTurn(async () => {});
    const { branch } = valueOf(await branchWith(this.#session, home, run));
    this.#session.player.pause();
    this.#noteGiven(branch, given);
    this.#session.switchBranch(branch);
    return branch;
  }

  /** Records the lesson's own interventions, since captions say who made each one. */
  #noteGiven(branch: BranchId, interventions: Attempt['interventions']): void {
    this.#session.store.setState(({ lesson, branches }) => ({
      lesson: lesson ? { ...lesson, given: idsIn(findBranch(branches, branch)!, interventions) } : null,
    }));
  }

  /** @param isAskedFor whether the learner wants a verdict even on a run that is unchanged */
  async #judge({ lesson, plan, home }: LoadedLesson, isAskedFor = false): Promise<void> {
    const { simulator, store } = this.#session;
    const { step } = this.#progress;
    const task = lesson.steps[step]?.task;
    const planned = plan[step];
    if (!task || !planned || planned.problem || store.getState().isSliding) return;
    const { info, branch } = store.getState();
    const attempt = attemptIn(this.#session, home, planned);
    if (!attempt) return this.store.setState({ verdict: { done: null, why: { key: 'lesson.changed', args: {} } } });
    if (isEmpty(attempt) && !isAskedFor) return this.store.setState({ verdict: null });
    const verdict = await this.#verdictOn(step, attempt, () =>
      simulator.judgeTask(info.run, home, task, planned, attempt),
    );
    if (branch !== this.store.getState().solution) {
      this.#attempts.set(step, attempt);
      if (verdict.done) this.#respond({ step, attempt });
      else if (!this.#responseTo(step)?.attempt) this.#respond({ step, failedAttempt: attempt });
    }
    this.store.setState({ verdict });
  }

  async #verdictOn(step: number, attempt: Attempt, judge: () => Promise<Verdict>): Promise<Verdict> {
    const last = this.#lastJudged;
    if (last?.step === step && isSameAttempt(last.attempt, attempt)) return last.verdict;
    this.store.setState({ isJudging: true });
    const verdict = await judge().finally(() => this.store.setState({ isJudging: false }));
    this.#lastJudged = { step, attempt, verdict };
    return verdict;
  }

  /** Only the first prediction counts. */
  #predict(choice: number): void {
    const { step } = this.#progress;
    if (!this.#responseTo(step)) this.#respond({ step, choice });
  }

  #responseTo(step: number): Response | undefined {
    return this.#progress.responses.find((response) => response.step === step);
  }

  #respond(response: Response): void {
    const others = this.#progress.responses.filter(({ step }) => step !== response.step);
    updateProgress(this.#session, { responses: [...others, response] });
  }
}

export function updateProgress({ store }: Session, changes: Partial<LessonProgress>): void {
  const { lesson } = store.getState();
  if (!lesson) return;
  const { score: _outdated, ...unscored } = lesson.progress;
  store.setState({
    lesson: { ...lesson, progress: { ...(changes.responses ? unscored : lesson.progress), ...changes } },
  });
}

const controllers = new WeakMap<Session, LessonController>();

/** The one controller of a session. The first call starts the session's lesson. */
export function lessonController(session: Session): LessonController {
  return getOrInsert(controllers, session, () => new LessonController(session));
}
