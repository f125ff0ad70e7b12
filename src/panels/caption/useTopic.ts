import { useEffect, useState } from 'react';
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { MOMENT_WEIGHT } from '../../../workers/core/model/presentation/appearance.ts';
import { chooseWeightiest, isCarried, isRoutine, weigh } from './choose.ts';
import { isStep } from '../../run/frames/hidden.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';

/** The event that the caption describes, and its frame. */
export type Topic = {
  /** Null before the first event, and where the loaded chunks hold no step before the playhead. */
  readonly event: TapeEvent | null;
  readonly chunk: EventChunk;
  /** The frame after that event; null if the playhead has moved on since. */
  readonly frame: Frame | null;
  /** The next step; null where nothing more will happen, undefined where it has not been loaded. */
  readonly next: TapeEvent | null | undefined;
};

/** While playing, the caption changes at most this often (ms), so that it can be read. */
const READING = 1200;
/** The reading time of a key moment, which is longer (ms). */
const READING_MOMENT = 3000;

/**
 * Follows the playhead: every step while paused; while playing, the event with the highest weight in each 1.2 s. A key
 * moment stays longer.
 */
export function useTopic(session: Session): Topic | null {
  const [topic, setTopic] = useState<Topic | null>(() => topicAtPlayhead(session));
  useEffect(() => {
    let last = -Infinity;
    let spoken = Number.NaN;
    let reading = READING;
    let { seeks } = session.player;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (next: Topic | null): void => {
      clearTimeout(timer);
      timer = undefined;
      last = performance.now();
      spoken = session.player.playhead.event;
      seeks = session.player.seeks;
      reading = next?.event && weigh(next.event) >= MOMENT_WEIGHT ? READING_MOMENT : READING;
      setTopic(next);
    };
    const showWeightiest = (): void => {
      const { playhead } = session.player;
      const chunk = session.player.chunk();
      const state = session.store.getState();
      const carried = isCarried(state.info.scenario);
      const hasMoved = chunk !== null && playhead.event > spoken;
      const event = hasMoved
        ? chooseWeightiest(chunk, spoken + 1, playhead.event, carried, (each) => isStep(chunk, each, state))
        : null;
      if (event ? carried && isRoutine(event) : hasMoved) {
        // Keep the last sentence until there is a new event to describe.
        timer = undefined;
        spoken = playhead.event;
        return;
      }
      show(chunk && event ? topicOf(session, chunk, event) : topicAtPlayhead(session));
    };
    const update = (): void => {
      if (session.store.getState().isPassing) return;
      // Events that a seek has skipped get no caption.
      if (seeks !== session.player.seeks) return show(topicAtPlayhead(session));
      const changed = session.player.playhead.event !== spoken || session.player.chunk() !== shownChunk;
      if (!changed || timer !== undefined) return;
      shownChunk = session.player.chunk();
      if (!session.store.getState().playing) return show(topicAtPlayhead(session));
      const wait = last + reading - performance.now();
      if (wait <= 0) showWeightiest();
      else timer = setTimeout(showWeightiest, wait);
    };
    let shownChunk: EventChunk | null = null;
    update();
    const stopFrames = session.player.onFrame(update);
    // On pause, and at a key step, show the latest event at once.
    const stopStore = session.store.subscribe((state, before) => {
      const hasStopped = (before.playing && !state.playing) || (before.isPassing && !state.isPassing);
      if (hasStopped || before.hidden !== state.hidden) show(topicAtPlayhead(session));
    });
    return () => {
      stopFrames();
      stopStore();
      clearTimeout(timer);
    };
  }, [session]);
  return topic;
}

/** Between two steps, the topic is the earlier step. */
function topicAtPlayhead(session: Session): Topic | null {
  const { player } = session;
  const chunk = player.chunk();
  if (!chunk) return null;
  const step = player.loadedStep(player.playhead.event + 1, -1);
  return topicOf(session, step?.chunk ?? chunk, step?.event ?? null);
}

function topicOf({ player }: Session, chunk: EventChunk, event: TapeEvent | null): Topic {
  const frame = player.frame();
  const number = event?.event ?? player.playhead.event;
  const next = player.loadedStep(player.playhead.event, 1)?.event;
  return {
    event,
    chunk,
    frame: frame?.playhead.event === number ? frame : null,
    next: next ?? (player.chunk()?.nextTime === null ? null : undefined),
  };
}

/** The sentence for a topic without an event. */
export function withoutStep(topic: Topic | undefined): Sentence {
  return { key: (topic?.frame?.playhead.event ?? -1) < 0 ? 'caption.before' : 'caption.quiet', args: {} };
}
