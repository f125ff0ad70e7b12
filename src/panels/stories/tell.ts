/** Moves a run to the sentences of its story, forward and back. */
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Story, StoryAt, StoryMoment, StoryPlace, Task } from '../../../workers/core/model/presentation/story.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { findBranch } from '../../run/state/branches.ts';
import { eventAt } from '../../run/frames/frame.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { actionIn, holds, slotsAt, type RunSnapshot } from './facts.ts';
import { findMoment } from './find.ts';

/** What lies between two sentences is passed in this time (ms), while the new one is read. */
const PASSING = 2_400;

/**
 * What hands have done in the branch that is looked at, up to a time: what the scenario does itself is not among it.
 */
function actionsUntil({ store }: Session, time: Nanoseconds): readonly Intervention[] {
  const { branches, branch } = store.getState();
  const scripted = new Set(branches[0]?.interventions.map(({ id }) => id));
  return (findBranch(branches, branch)?.interventions ?? []).flatMap(({ id, at, do: action }) =>
    scripted.has(id) || at.time > time ? [] : [action],
  );
}

export function snapshotOf(session: Session, frame: Frame): RunSnapshot {
  return { frame, actions: actionsUntil(session, frame.playhead.time) };
}

export function isDone(task: Task, snapshot: RunSnapshot): boolean {
  return task.until.every((fact) => holds(fact, snapshot));
}

/** Tells the next sentence where it is true. @returns whether it comes in this run */
export async function tellNext(session: Session, story: Story, at: StoryAt): Promise<boolean> {
  const step = at.step + 1;
  const place = await placeOf(session, story, at);
  // Whoever has turned to something else meanwhile is left there.
  if (session.store.getState().story !== at) return true;
  if (!place) return false;
  session.store.setState({
    story: {
      ...at,
      step,
      told: [...at.told.slice(0, step), place, ...(place === at.told[step] ? at.told.slice(step + 1) : [])],
    },
  });
  if (step === 0 || place.branch !== session.store.getState().branch) stand(session, place);
  else session.player.passTo(place.event, place.time, PASSING);
  return true;
}

export function tellAgain(session: Session, at: StoryAt, step: number): void {
  const place = at.told[step];
  if (!place) return;
  session.store.setState({ story: { ...at, step } });
  stand(session, place);
}

function stand(session: Session, { branch, event, time }: StoryPlace): void {
  session.player.pause();
  if (session.store.getState().branch !== branch) session.switchBranch(branch);
  session.player.seekEvent(event, time);
}

async function placeOf(session: Session, { steps }: Story, { step, told }: StoryAt): Promise<StoryPlace | null> {
  const { branch, branches } = session.store.getState();
  const { playhead } = session.player;
  const here = told[step];
  const next = told[step + 1];
  // Nothing was done since it was told for the first time.
  if (next && (branch === here?.branch || branch === next.branch)) return next;
  const when = steps[step + 1]?.when;
  if (!when) return { branch, ...playhead };
  const tape = {
    branch,
    chunkLength: session.chunkLength,
    read: (number: number) => session.readChunk(branch, number, 'sought'),
    actionsUntil: (time: Nanoseconds) => actionsUntil(session, time),
  };
  const fork = findBranch(branches, branch)?.forkEvent ?? 0;
  const after = !here ? -1 : branch === here.branch ? here.event : fork > here.event ? fork : playhead.event;
  return findMoment(tape, when, after);
}

/** What stands in the slots of the sentence that is told at a place. */
export async function slotsOf(
  session: Session,
  when: StoryMoment | undefined,
  { branch, event }: StoryPlace,
): Promise<NoteArgs> {
  if (when?.note === undefined) return {};
  const chunk = await session.readChunk(branch, Math.floor(Math.max(0, event) / session.chunkLength), 'sought');
  return (chunk && slotsAt(when, eventAt(chunk, event))) ?? {};
}

/** Does a task for whoever wants to be shown, from where its sentence was told. */
export async function show(session: Session, task: Task): Promise<void> {
  const { story } = session.store.getState();
  if (story) tellAgain(session, story, story.step);
  for (const action of task.actions) {
    const frame = session.player.frame();
    const intervention = frame && actionIn(action, frame);
    if (intervention) await session.act(intervention);
  }
}
