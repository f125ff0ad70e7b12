/**
 * Runs are kept as they are worked on: that of a tab in its own storage, for a reload or after a crash, and each as one of the
 * recent runs of this machine.
 */
import type { Recording, Simulator } from '../../workers/contract.ts';
import { firstViolations } from '../../workers/model/invariant.ts';
import { RECORDING_VERSION } from '../../workers/model/recording.ts';
import { bring } from '../kit/bring.ts';
import type { Pair } from '../simulation/pair.ts';
import type { OpenSession } from '../simulation/session.ts';
import { sightOf } from '../simulation/sight.ts';
import type { Session, SessionState } from '../simulation/types.ts';
import type * as RecentRuns from './recent-runs.ts';
import type { KeptRun, RecentRun } from './types.ts';

const KEY = 'netsplit.run';

/** What is dragged is written when it has been at rest for so long (ms). */
const DRAGGING = 300;

/** To write down a larger network takes long: a selection alone is not worth it, and the tab's own storage has time until the page is left. */
const OFTEN_MAX = 1_000;

const writer = newName();

/** Not `randomUUID`, which pages from a plain http address do not have. */
function newName(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

/** What this tab had open before its page was loaded again; null for a page that somebody has just opened. */
export function keptRun(): KeptRun | null {
  const [navigation] = performance.getEntriesByType('navigation');
  if (!navigation || !('type' in navigation) || navigation.type === 'navigate') return null;
  try {
    const kept: unknown = JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
    return isKept(kept) ? kept : null;
  } catch {
    // Storage is refused, or holds what is not ours.
    return null;
  }
}

/** The worker checks the recording itself, like one from outside. */
function isKept(value: unknown): value is KeptRun {
  return (
    typeof value === 'object' && value !== null &&
    'id' in value && typeof value.id === 'string' &&
    'writer' in value && typeof value.writer === 'string' &&
    'hash' in value && typeof value.hash === 'string' &&
    'own' in value && typeof value.own === 'boolean' &&
    'recording' in value
  );
}

let last: Promise<unknown> = Promise.resolve();

/** Does something with the recent runs, after all that was asked for before: who reads them finds what was written. */
function withRecent<Value>(work: (recent: typeof RecentRuns) => Promise<Value>): Promise<Value> {
  const done = last.then(async () => work(await bring(() => import('./recent-runs.ts'))));
  last = done.catch(() => {});
  return done;
}

/** The newest first; none where the browser refuses to keep any. */
export async function recentRuns(simulator: Simulator): Promise<readonly RecentRun[]> {
  try {
    return await withRecent((recent) => recent.recentRuns(simulator));
  } catch {
    return [];
  }
}

export async function forgetRun(id: string): Promise<void> {
  await withRecent((recent) => recent.forgetRun(id)).catch(() => {});
}

/** A session as a recording. It has no digest: nobody waits for one while he works. */
function recordingOf(session: Session, second?: Session): Recording {
  const { info, index, branches, branch } = session.store.getState();
  const { event: playhead } = session.player.playhead;
  // What was drawn since stands among the branches.
  const { scenario } = branches[0]?.facts ?? info;
  return {
    netsplit: RECORDING_VERSION,
    scenario,
    seed: scenario.seed,
    interventions: branches[0]?.interventions ?? [],
    branches: branches.flatMap(({ parent, edit }) => (parent === null || edit === null ? [] : [{ parent, edit }])),
    branch,
    playhead,
    behaviours: info.behaviours,
    events: playhead + 1,
    violations: firstViolations(index?.violations ?? []),
    ...sightOf(session),
    ...(second && { beside: recordingOf(second) }),
  };
}

/** Under which name a session is kept, and whose record it goes on with. */
const names = new WeakMap<OpenSession, { id: string; from: string | null }>();

function nameOf(session: OpenSession): { id: string; from: string | null } {
  const { source } = session;
  const kept = source.kind === 'recording' ? source.kept : undefined;
  const name = names.get(session) ?? { id: kept?.id ?? newName(), from: kept?.writer ?? null };
  names.set(session, name);
  return name;
}

/** That nothing can be kept is said once. */
let refused = false;

async function keepRecent(session: OpenSession, run: Omit<KeptRun, 'id'>): Promise<void> {
  const name = nameOf(session);
  const at = Date.now();
  try {
    await withRecent(async (recent) => {
      if (await recent.keep({ ...run, id: name.id, at }, name.from)) return;
      // Another tab has gone on with it: from here on they are two runs.
      name.id = newName();
      await recent.keep({ ...run, id: name.id, at }, null);
    });
  } catch {
    if (!refused) session.store.setState({ problem: { key: 'app.not-kept', args: {}, save: true } });
    refused = true;
  }
}

/** Whether somebody has brought the run or its settings: then it is worth keeping before anything is done in it. A blank sheet is not. */
function isChosen({ source, store }: OpenSession): boolean {
  if (store.getState().info.scenario.topology.nodes.length === 0) return false;
  return source.kind === 'file' || (source.kind === 'scenario' && (typeof source.request.scenario !== 'string' || source.request.set !== undefined));
}

/** Keeps what is done in a session, and in the one beside it, as soon as it is done. @returns stops keeping. */
export function keepRun(session: OpenSession, pair: Pair | null): () => void {
  const { hash } = location;
  const runs: readonly OpenSession[] = pair?.runs ?? [session];
  const [first = session, second] = runs;
  const { recorded } = first.store.getState().info;
  const own = recorded === undefined || recorded.own === true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let touched = isChosen(first);
  const isLarge = first.store.getState().info.scenario.topology.nodes.length > OFTEN_MAX;
  const keep = (leaving: boolean): void => {
    clearTimeout(timer);
    timer = undefined;
    // Until the first picture is there, nothing is known of where one stands.
    if (!runs.every(({ player }) => player.frame())) return;
    const run = { writer, hash, recording: recordingOf(first, second), own };
    if (touched) void keepRecent(first, run);
    if (location.hash !== hash) return;
    try {
      if (isLarge && !leaving) sessionStorage.removeItem(KEY);
      else sessionStorage.setItem(KEY, JSON.stringify({ ...run, id: nameOf(first).id } satisfies KeptRun));
    } catch {
      // Storage is refused or full: a reload begins again, as without it.
    }
  };
  const changed = (now: SessionState, before: SessionState): void => {
    const done = now.branches !== before.branches || now.branch !== before.branch || (!isLarge && now.selection !== before.selection) || (before.playing && !now.playing);
    touched ||= done || now.positions !== before.positions;
    if (done) keep(false);
    else if (now.positions !== before.positions || (now.idle && !before.idle && timer === undefined)) {
      clearTimeout(timer);
      timer = setTimeout(() => keep(false), DRAGGING);
    }
  };
  // What somebody has brought is kept with its first picture: a write that begins when the page is left may not end.
  const pictured = (): void => {
    if (!runs.every(({ player }) => player.frame())) return;
    for (const stop of waiting) stop();
    keep(false);
  };
  const waiting = touched && !isLarge ? runs.map(({ player }) => player.onFrame(pictured)) : [];
  if (waiting.length > 0) pictured();
  const stops = [...waiting, ...runs.map(({ store }) => store.subscribe(changed))];
  const leave = (): void => keep(true);
  window.addEventListener('pagehide', leave);
  return () => {
    keep(false);
    window.removeEventListener('pagehide', leave);
    for (const stop of stops) stop();
  };
}
