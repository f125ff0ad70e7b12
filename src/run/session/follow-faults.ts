/**
 * Asks the worker for the outcome of the last fault before the playhead, and stores it in the session's state as
 * `followed`. The playback speed "Auto" uses it to fast-forward to that outcome.
 */
import { hasConsequence } from '../../../workers/core/model/consequence.ts';
import type { Mark } from '../../../workers/service/contract.ts';
import { AutoSpeed } from '../playback/auto-speed.ts';
import { isPlayingLesson } from '../state/lesson.ts';
import type { SessionState } from '../state/types.ts';
import type { OpenSession } from './session.ts';

function isFault({ event, applied = false, do: action }: Mark, until: number): boolean {
  return event <= until && applied && action !== undefined && hasConsequence(action);
}

/**
 * The timeline markers of the last fault (cut, crash or repair) up to `event`, and of other faults at the same time.
 */
function findFaults(marks: readonly Mark[], event: number): readonly Mark[] {
  const faults = marks.filter((mark) => isFault(mark, event));
  return faults.filter(({ time }) => time === faults.at(-1)!.time);
}

/**
 * Whether the faults up to `event` count as the user's own: the scenario is not built in, or the user has added a
 * fault. Always false during a lesson. After a fault that is not the user's own, "Auto" mode speeds up only the waits
 * for timers.
 */
function isOwnStory(state: SessionState, event: number): boolean {
  const { revision, interventions } = state.info.scenario;
  const isAdded = (mark: Mark): boolean => isFault(mark, event) && !interventions.some(({ id }) => id === mark.id);
  return !isPlayingLesson(state) && (revision === undefined || state.index!.marks.some(isAdded));
}

/**
 * As the playhead moves, keeps `followed` in the session's store up to date: the last fault before the playhead, and
 * that fault's outcome.
 * @returns a function that unsubscribes
 */
export function followFaults({ player, store, simulator }: OpenSession): () => void {
  let asked = '';
  const update = (): void => {
    const state = store.getState();
    const { index, branch, info, stoppedAt } = state;
    const isKnown = index?.branch === branch && player.screen.branch === branch && stoppedAt === null;
    const faults = isKnown ? findFaults(index.marks, player.playhead.event) : [];
    const [first] = faults;
    const question = first ? `${info.run} ${branch} ${first.event}` : '';
    if (question === asked) return;
    asked = question;
    if (state.followed) store.setState({ followed: null });
    if (!first) return;
    const askedAt = performance.now();
    simulator.consequence(info.run, branch, first.event).then(
      (consequence) => {
        if (!consequence || asked !== question) return;
        const delayedBy = state.playing ? performance.now() - askedAt : 0;
        const isOwn = isOwnStory(state, faults.at(-1)!.event);
        store.setState({ followed: { ...consequence, branch, action: first.do!, isOwn, delayedBy } });
      },
      // If the worker has died, the session tells the user, so the error is ignored here.
      () => {},
    );
  };
  player.playback.auto = new AutoSpeed(player);
  update();
  const stops = [player.onFrame(update), store.subscribe(update)];
  return () => {
    asked = '';
    for (const stop of stops) stop();
  };
}
