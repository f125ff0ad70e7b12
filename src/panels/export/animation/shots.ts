/** Moves the playhead through a range of a run, frame by frame, and chooses each frame's caption. */
import { MOMENT_WEIGHT } from '../../../../workers/core/model/presentation/appearance.ts';
import { translate } from '../../../base/i18n/text.ts';
import { isStep } from '../../../run/frames/hidden.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import type { Playhead, Session } from '../../../run/state/types.ts';
import { chooseWeightiest, isCarried, weigh } from '../../caption/choose.ts';
import { describe } from '../../caption/describe.ts';
import { sceneOf } from '../../caption/scene.ts';

/** The page's current picture is held for `seconds`. `done` is the progress through all shots, 0 to 1. */
export type Shot = { readonly caption: string; readonly seconds: number; readonly done: number };

export type Range = { readonly from: Playhead; readonly to: Playhead; readonly seconds: number };

/** The seconds for which a caption stays; longer for a key moment. */
const READING = 1.5;
const READING_MOMENT = 3;
/** The seconds for which the last frame is held, so that a loop has a visible end. */
const LAST = 1.5;

/** Resolves when the page has drawn the playhead's new position. */
export function whenShown({ store }: Session): Promise<void> {
  return new Promise((resolve) => {
    const look = (): void => {
      const { idle, stoppedAt } = store.getState();
      if (!idle && stoppedAt === null) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = store.subscribe(look);
    look();
  });
}

type Caption = { readonly text: string; readonly weight: number };

/** The caption of the step with the highest weight between event `first` and the playhead. */
function captionSince(session: Session, first: number): Caption | null {
  const { player, store } = session;
  const [chunk, state] = [player.chunk(), store.getState()];
  if (!chunk) return null;
  const carried = isCarried(state.info.scenario);
  const event = chooseWeightiest(chunk, first, player.playhead.event, carried, (each) => isStep(chunk, each, state));
  if (!event) return null;
  const frame = player.frame();
  const { sentence } = describe(event, sceneOf(session, chunk, frame?.playhead.event === event.event ? frame : null));
  return { text: translate(sentence.key, sentence.args, sessionNames(session)), weight: weigh(event) };
}

/** Shows each frame of a range in turn. @yields the share of the range that has been passed */
export async function* framesOf(session: Session, { from, to, seconds }: Range, rate: number): AsyncGenerator<number> {
  const { player, store } = session;
  const count = Math.max(1, Math.round(seconds * rate));
  const isByEvent = store.getState().speed === 'even' || from.time === to.time;
  for (let frame = 0; frame <= count; frame++) {
    const between = (first: number, last: number): number => Math.round(first + ((last - first) * frame) / count);
    const end = frame === 0 ? from : frame === count ? to : null;
    if (end) player.seekEvent(end.event, end.time);
    else if (isByEvent) player.seekEvent(between(from.event, to.event));
    else player.seekTime(between(from.time, to.time));
    await whenShown(session);
    yield frame / count;
  }
}

/** A key moment replaces an ordinary caption at once. */
function isDue(waiting: Caption, shown: Caption, readFor: number): boolean {
  if (shown.weight >= MOMENT_WEIGHT) return readFor >= READING_MOMENT;
  return waiting.weight >= MOMENT_WEIGHT || readFor >= READING;
}

export async function* shotsOf(session: Session, range: Range, rate: number): AsyncGenerator<Shot> {
  let [shown, waiting]: (Caption | null)[] = [null, null];
  let [readFor, spoken] = [0, range.from.event - 1];
  for await (const done of framesOf(session, range, rate)) {
    const latest = captionSince(session, spoken + 1);
    spoken = session.player.playhead.event;
    if (latest && latest.weight >= (waiting?.weight ?? 0)) waiting = latest;
    if (waiting && (!shown || isDue(waiting, shown, readFor))) [shown, waiting, readFor] = [waiting, null, 0];
    readFor += 1 / rate;
    yield { caption: shown?.text ?? '', seconds: done === 1 ? LAST : 1 / rate, done };
  }
}
