/** `?paused` and `?at=4.5s`: the URL's options for opening a run. */
import type { Problem } from '../../../workers/service/contract.ts';
import { importWithRetry } from '../../base/util/lazy-import.ts';
import { parsePosition, seek, type Position } from '../../panels/timeline/position.ts';
import { currentHash } from '../../run/persistence/route.ts';
import { isPlayingLesson } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';

export type StartOptions = { readonly paused: boolean; readonly at?: Position; readonly problem?: Problem };

const QUOTED_MAX = 40;

/**
 * An option after the scenario's id overrides the same option before the `#`. An invalid value pauses the run, so that
 * the user can read the error.
 */
export function parseStartOptions(search: string, hash: string): StartOptions {
  const asked = Object.fromEntries(
    [search, /\?.*/.exec(hash)?.[0]].flatMap((query) => [...new URLSearchParams(query)]),
  );
  const { paused = 'false', at: written } = asked;
  const at = written === undefined ? undefined : parsePosition(written);
  if (at === null) return { paused: true, problem: badValue('app.bad-at', written ?? '') };
  const options = { paused: at !== undefined || !/^(false|0)$/.test(paused), ...(at && { at }) };
  return /^(true|1|false|0|)$/.test(paused) ? options : { ...options, problem: badValue('app.bad-paused', paused) };
}

function badValue(key: string, value: string): Problem {
  return { key, args: { value: value.length > QUOTED_MAX ? `${value.slice(0, QUOTED_MAX)}…` : value } };
}

let firstRun: string | undefined;

/** The query string outlives the first run, but its `at` applies only to that run. */
export function readStartOptions(): StartOptions {
  firstRun ??= currentHash();
  const search = new URLSearchParams(location.search);
  if (currentHash() !== firstRun) search.delete('at');
  if (search.has('present')) search.set('paused', '');
  return parseStartOptions(search.toString(), location.hash);
}

export async function applyStartOptions(session: Session, { paused, at, problem }: StartOptions): Promise<void> {
  if (paused) session.player.pause();
  if (problem && !session.store.getState().problem) session.store.setState({ problem });
  if (!at) return;
  session.store.setState({ skipsOpening: true, asksOnly: false });
  if (isPlayingLesson(session.store.getState())) {
    // A lesson goes to its step first.
    const { lessonController } = await importWithRetry(() => import('../../panels/lessons/controller.ts'));
    await lessonController(session).settled();
  }
  seek(session.player, at);
}
