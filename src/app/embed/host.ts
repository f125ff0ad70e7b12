/** Messages between an embedded run and its host page (docs/embedding.md). Only the parent's messages are accepted. */
import { followHost } from '../../base/preferences/preferences.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import type { Session, SessionState } from '../../run/state/types.ts';

type Message = { readonly [field: string]: unknown };

function tell(message: Message): void {
  // The parent has chosen what the frame shows, so its origin does not matter.
  if (parent !== window) parent.postMessage(message, '*');
}

const isCount = (value: unknown, least: number): value is number =>
  Number.isSafeInteger(value) && Number(value) >= least;

async function goToStep(session: Session, step: number): Promise<string | null> {
  if (!isPlayingLesson(session.store.getState())) return 'This run has no lesson; give "event" or "time".';
  const { lessonController } = await importWithRetry(() => import('../../panels/lessons/controller.ts'));
  const controller = lessonController(session);
  await controller.settled();
  const steps = controller.store.getState().loaded?.plan.length ?? 0;
  if (step > steps) return `The lesson has ${steps} steps.`;
  await controller.goTo(step - 1);
  return null;
}

/** @returns the error in the message, if any */
async function obey(session: Session, { netsplit, event, time, step, theme, lang }: Message): Promise<string | null> {
  const { player } = session;
  if (netsplit === 'play') player.play();
  else if (netsplit === 'pause') player.pause();
  else if (netsplit === 'appearance') followHost(theme, lang);
  else if (netsplit !== 'go-to') return 'The commands are go-to, play, pause and appearance.';
  else if (isCount(step, 1)) return goToStep(session, step);
  else if (isCount(event, -1)) player.seekEvent(event);
  else if (isCount(time, 0)) player.seekTime(time);
  else return 'go-to needs a whole number: "step" from 1, "event" from -1, or "time" in nanoseconds.';
  return null;
}

function tasksDone({ lesson }: SessionState): readonly number[] {
  return (lesson?.progress.responses ?? []).flatMap(({ step, attempt }) => (attempt ? [step + 1] : []));
}

/** @returns a function that disconnects */
export function connectHost(session: Session): () => void {
  const { player, store } = session;
  let [isReady, told] = [false, ''];
  const report = (): void => {
    const state = store.getState();
    if (!state.idle) return;
    if (!isReady) tell({ netsplit: 'ready' });
    isReady = true;
    const step = state.lesson && isPlayingLesson(state) ? state.lesson.progress.step + 1 : null;
    const place = { netsplit: 'step-reached', ...player.playhead, step };
    if (state.playing || JSON.stringify(place) === told) return;
    told = JSON.stringify(place);
    tell(place);
  };
  const hear = async ({ source, data }: MessageEvent<Message | null>): Promise<void> => {
    if (source !== parent || parent === window || data?.['netsplit'] === undefined) return;
    const text = await obey(session, data);
    if (text !== null) tell({ netsplit: 'error', text });
  };
  const connection = new AbortController();
  addEventListener('message', (message) => void hear(message), { signal: connection.signal });
  const unsubscribe = store.subscribe((now, before) => {
    for (const step of tasksDone(now)) if (!tasksDone(before).includes(step)) tell({ netsplit: 'task-done', step });
    report();
  });
  report();
  return () => {
    connection.abort();
    unsubscribe();
  };
}
