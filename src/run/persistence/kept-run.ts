/**
 * Autosave. A tab saves its run in `sessionStorage`, to survive a reload or a crash, and in IndexedDB, for the list of
 * recent runs. A saved record holds all of the user's work: drawings, lessons, code and drafts.
 */
import {
  assembleRecording,
  recordedBranches,
  recordedNumbers,
  type Recording,
} from '../../../workers/service/contract.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import { algorithmCode } from '../../../workers/core/model/scenario.ts';
import { RECORDING_VERSION } from '../../../workers/core/model/recording.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { randomId } from '../../base/util/random-id.ts';
import type { Pair } from '../session/pair.ts';
import type { OpenSession } from '../session/session.ts';
import { ownBranch, withoutPreviews } from '../state/previews.ts';
import { currentDraft, withDraft, type Draft } from '../state/drafts.ts';
import { viewStateOf } from '../state/view-state.ts';
import type { Session, SessionState } from '../state/types.ts';
import { noteFailedWrite } from './failed-writes.ts';
import { withScenarioOutlines, setKey, scenarioJsonLength } from './outline.ts';
import { addPendingRun } from './pending-runs.ts';
import { takeReleasedDraft } from './released-draft.ts';
import { currentHash } from './route.ts';
import { askForPersistence } from './run-changes.ts';
import { withRecent } from './run-list.ts';
import { TAB_KEY } from './tab-run.ts';
import type { RecentRun, Version } from './types.ts';
import { fileNameOf, type KeptRun } from '../state/source.ts';

/** The debounce delay for saving while the user drags or types (ms). */
const DRAGGING = 300;

/** The number of characters that browsers allow in `sessionStorage`. */
const TAB_MAX = 5_000_000;

const writer = randomId();

/** Converts a session to a recording. The digest is left out, so that autosave need not wait for the worker. */
function recordingOf(session: Session, second?: Session): Recording {
  const state = session.store.getState();
  const { info, index, comment: written, previewedFailure } = state;
  const branches = withoutPreviews(state, ownBranch(state));
  const playhead = session.player.frame() ? session.player.playhead.event : (info.recorded?.playhead ?? -1);
  // If the user has dismissed the comment that came with the recording, that comment is still saved.
  const comment = written || info.recorded?.comment;
  // Save the original scenario, which branch 0 has; edits of the scenario are saved as further branches.
  const { scenario } = branches[0]?.facts ?? info;
  const { undone, ...viewState } = viewStateOf(session);
  return {
    ...assembleRecording({
      ...recordedBranches(scenario, branches, ownBranch(state), undone),
      playhead,
      behaviours: info.behaviours,
      violations: index?.violations ?? [],
    }),
    ...viewState,
    // The user has not caused the failure that a row of weak spots shows.
    ...(previewedFailure && { playhead: -1, time: 0 }),
    ...(comment && { comment }),
    ...(second && { beside: recordingOf(second) }),
  };
}

function recordedDrafts(state: SessionState): readonly Draft[] {
  const numbers = recordedNumbers(withoutPreviews(state, ownBranch(state)), ownBranch(state));
  return state.drafts.flatMap((draft) => {
    const number = numbers.get(draft.branch);
    return number === undefined ? [] : [{ ...draft, branch: number }];
  });
}

/** A session's storage id, the version of the stored record that it was restored from, and when it last changed. */
type Name = { id: string; readonly from: Version | null; at: number };

const names = new WeakMap<OpenSession, Name>();

let lastSaved: { readonly name: Name; readonly run: KeptRun } | undefined;

function restoredRecordOf({ source }: OpenSession): KeptRun | undefined {
  return source.kind === 'recording' ? source.kept : undefined;
}

function nameOf(session: OpenSession): Name {
  const kept = restoredRecordOf(session);
  const from = kept ? { writer: kept.writer, ...(kept.at !== undefined && { at: kept.at }) } : null;
  return getOrInsert(names, session, () => ({ id: kept?.id ?? randomId(), from, at: kept?.at ?? Date.now() }));
}

/** Updates the time of the last change. It always rises, even if the clock goes back: tabs order saved states by it. */
function advance(name: Name): void {
  name.at = Math.max(Date.now(), name.at + 1);
}

/** The parts of a recording that count as the user's work; the playhead and the view settings do not. */
function workIn({ scenario, branches, positions, partPositions, comment, lesson, progress, beside }: Recording): Json {
  const written = [comment ?? null, lesson ?? null, progress ?? null];
  return [scenario, branches, positions ?? null, partPositions ?? null, written, beside ? workIn(beside) : null];
}

/**
 * Avoids duplicate records when a run is restarted: the new session overwrites the last saved record if the URL, the
 * user's work and the editor drafts are all the same.
 */
function reuseRecord(session: OpenSession, hash: string, recording: Recording, drafts: readonly Draft[]): void {
  if (names.has(session) || restoredRecordOf(session) || lastSaved?.run.hash !== hash) return;
  const { name, run } = lastSaved;
  if (JSON.stringify([workIn(run.recording), run.drafts]) !== JSON.stringify([workIn(recording), drafts])) return;
  names.set(session, name);
  advance(name);
}

/** The sessions that the user has changed or imported: only these are listed among the recent runs. */
const touchedSessions = new WeakSet<OpenSession>();

/** The timestamp of the last state whose failed write was reported. */
let warnedAt: number | undefined;

function setUnstored(session: OpenSession, unstored: boolean): void {
  for (const { store } of session.pair?.runs ?? [session]) {
    if (unstored !== (store.getState().unstored ?? false)) store.setState({ unstored });
  }
}

/**
 * Shows the warning that saving failed. Once dismissed, the warning returns with the next change; for runs that were
 * only viewed, it is shown once per page load.
 */
function warn(session: OpenSession, { viewed, at }: RecentRun): void {
  // No warning in an embedded page: browsers often deny storage to iframes, and the user can still save a result.
  if (embedding || (viewed ? warnedAt !== undefined : warnedAt === at)) return;
  warnedAt = at;
  setUnstored(session, true);
}

async function saveToRecentRuns(session: OpenSession, run: RecentRun): Promise<void> {
  const name = nameOf(session);
  lastSaved = { name, run };
  if (!run.viewed) askForPersistence();
  const removePending = run.viewed ? null : addPendingRun({ run: withScenarioOutlines(run), from: name.from });
  try {
    await withRecent(async (recent) => {
      await recent.keepPending(writer);
      name.id = await recent.storeRecentRun({ ...run, id: name.id }, name.from);
    });
    noteFailedWrite(run.hash, null);
    setUnstored(session, false);
  } catch {
    if (!run.viewed) noteFailedWrite(run.hash, run.at);
    warn(session, run);
  }
  removePending?.();
}

/**
 * Writes a run to `sessionStorage`, normally with a stub in place of a large scenario.
 * @param leaving the page is closing: try to write the full scenario too, since IndexedDB may have refused it
 */
function saveToTabStorage(run: KeptRun, leaving: boolean): void {
  const forms =
    leaving && scenarioJsonLength(run.recording) < TAB_MAX
      ? [run, withScenarioOutlines(run)]
      : [withScenarioOutlines(run)];
  for (const form of forms) {
    try {
      // Remove the old state first, so that it is not restored if the write fails.
      sessionStorage.removeItem(TAB_KEY);
      sessionStorage.setItem(TAB_KEY, JSON.stringify(form));
      return;
    } catch {
      // `sessionStorage` is refused or full. A reload then falls back on the recent runs in IndexedDB.
    }
  }
}

/**
 * Whether the user supplied the run's file, code or settings, so that the run is worth saving even before any change.
 * An empty network never is.
 */
function isChosen({ source, store }: OpenSession): boolean {
  if (store.getState().info.scenario.topology.nodes.length === 0) return false;
  return (
    source.kind === 'file' ||
    source.kind === 'code' ||
    (source.kind === 'scenario' && (typeof source.request.scenario !== 'string' || source.request.set !== undefined))
  );
}

/** Whether a run holds something that the user drew, wrote or opened from a file. */
function isWork(session: OpenSession, recording: Recording): boolean {
  const { source } = session;
  const isBrought =
    isChosen(session) || source.kind === 'link' || (source.kind === 'recording' && !source.kept?.viewed);
  const isCompared = recording.beside !== undefined && recording.scenario.opening.beside === undefined;
  const isChanged = [recording, recording.beside].some(
    (run) =>
      run &&
      (run.branches.length > 0 ||
        algorithmCode(run.scenario) ||
        run.positions ||
        run.partPositions ||
        run.comment ||
        run.lesson),
  );
  return isBrought || isCompared || isChanged || session.store.getState().drafts.length > 0;
}

function runOf(first: OpenSession, second: OpenSession | undefined, hash: string): RecentRun {
  const state = first.store.getState();
  const { recorded } = state.info;
  const recording = recordingOf(first, second);
  const drafts = recordedDrafts(state);
  reuseRecord(first, hash, recording, drafts);
  const own = recorded === undefined || recorded.own === true;
  const { id, at } = nameOf(first);
  const fileName = fileNameOf(first.source);
  return {
    id,
    writer,
    at,
    hash,
    recording,
    drafts,
    own,
    viewed: !isWork(first, recording),
    ...(fileName && { fileName }),
  };
}

/**
 * Saves the run of an opened file to IndexedDB before it is shown: a reload could interrupt a later write, and
 * `sessionStorage` is too small for a large file.
 */
export async function saveOpenedFile(session: OpenSession, pair: Pair | null): Promise<void> {
  const hash = currentHash();
  await saveToRecentRuns(session, runOf(session, pair?.runs[1], hash));
  await withRecent((recent) => recent.deletePendingFile(hash)).catch(() => {});
}

/**
 * For a session restored from storage: remembers the storage key of its scenario, so that the scenario is not stored
 * twice, and warns the user if later changes to the run could not be saved.
 * @returns whether the run's record has to be written again
 */
function resume(session: OpenSession): boolean {
  const kept = restoredRecordOf(session);
  if (!kept) return false;
  const [key] = kept.scenarioKeys ?? [];
  // Reuse the scenario's storage key only if the recording has the current format: after a migration, the scenario
  // differs from the stored copy.
  if (key !== undefined && kept.recording.netsplit === RECORDING_VERSION) setKey(recordingOf(session).scenario, key);
  if (kept.outdated) session.store.setState({ problem: { key: 'app.outdated', args: {} } });
  return kept.touched === true;
}

/**
 * The unsaved editor text that a new session takes over: a draft stored by an earlier version of Netsplit, or the
 * draft of the previous run if the same code was restarted (with the same or other settings).
 */
function inheritedDraft({ source, store }: OpenSession, hash: string): Omit<Draft, 'branch'> | undefined {
  const code = algorithmCode(store.getState().info.scenario);
  const text = embedding ? null : takeReleasedDraft(hash, code !== undefined);
  if (text !== null) return { text };
  if (source.kind !== 'scenario' || code === undefined || lastSaved?.run.hash !== hash) return undefined;
  return algorithmCode(lastSaved.run.recording.scenario) === code ? lastSaved.run.drafts?.at(-1) : undefined;
}

/**
 * Registers a session for autosave.
 * @returns whether the session already has something that is not saved
 */
function registerForAutosave(session: OpenSession, hash: string): boolean {
  const { store } = session;
  const name = names.get(session);
  // Registering the same session again means that a side-by-side run was opened or closed, which is a change.
  if (name) advance(name);
  const draft = name || currentDraft(store.getState()) ? undefined : inheritedDraft(session, hash);
  if (draft) store.setState((state) => ({ drafts: withDraft(state, draft), writing: true }));
  // This module is loaded lazily, so the user may already have typed a draft, which must be saved too.
  const kept = restoredRecordOf(session);
  const { drafts } = store.getState();
  const isDrafted = drafts.length > 0 && drafts !== kept?.drafts;
  if (isDrafted && kept) advance(nameOf(session));
  return resume(session) || isChosen(session) || isDrafted;
}

/**
 * Two fields of the record from which a session was restored: `writer` (the page load that wrote it) and `outdated`.
 * Autosave preserves both until the user changes the run.
 */
function originOf(session: OpenSession): Partial<KeptRun> {
  const kept = restoredRecordOf(session);
  return kept ? { writer: kept.writer, outdated: kept.outdated === true } : {};
}

/**
 * Autosaves a session, and its side-by-side run if any, after every change.
 * @returns a function that stops autosaving
 */
export function startAutosave(session: OpenSession, pair: Pair | null): () => void {
  const hash = currentHash();
  const runs: readonly OpenSession[] = pair?.runs ?? [session];
  const [first = session, second] = runs;
  let timer: ReturnType<typeof setTimeout> | undefined;
  if (registerForAutosave(first, hash)) touchedSessions.add(first);
  const keep = (leaving: boolean): void => {
    clearTimeout(timer);
    timer = undefined;
    // The playhead is unknown until the first frame, so saving waits for it, unless there is a draft to save.
    if (!runs.every(({ player }) => player.frame()) && first.store.getState().drafts.length === 0) return;
    const run = runOf(first, second, hash);
    const touched = touchedSessions.has(first);
    if (touched) void saveToRecentRuns(first, run);
    if (currentHash() === hash) {
      saveToTabStorage(touched ? { ...run, touched } : { ...run, ...originOf(first) }, leaving);
    }
  };
  const changed = (now: SessionState, before: SessionState): void => {
    const done =
      now.branches !== before.branches ||
      now.branch !== before.branch ||
      now.selection !== before.selection ||
      now.hidden !== before.hidden ||
      (before.playing && !now.playing);
    const doing = (['positions', 'partPositions', 'comment', 'lesson', 'drafts'] as const).some(
      (part) => now[part] !== before[part],
    );
    if (done || doing) {
      touchedSessions.add(first);
      const name = names.get(first) ?? (restoredRecordOf(first) && nameOf(first));
      if (name) advance(name);
    }
    // The values that a slider passes are not worth a write each.
    if (done && !now.isSliding) keep(false);
    else if (done || doing || (now.idle && !before.idle && timer === undefined)) {
      clearTimeout(timer);
      timer = setTimeout(() => keep(false), DRAGGING);
    }
  };
  // Save an imported run as soon as its first frame is there: a write that starts at page unload may not finish.
  const pictured = (): void => {
    if (!runs.every(({ player }) => player.frame())) return;
    for (const stop of waiting) stop();
    keep(false);
  };
  const waiting = touchedSessions.has(first) ? runs.map(({ player }) => player.onFrame(pictured)) : [];
  if (waiting.length > 0) pictured();
  const stops = [...waiting, ...runs.map(({ store }) => store.subscribe(changed))];
  const leave = (): void => keep(true);
  // Save when the tab is hidden: mobile browsers kill background pages without firing `pagehide`.
  const hide = (): void => {
    if (document.hidden && timer !== undefined) keep(false);
  };
  window.addEventListener('pagehide', leave);
  document.addEventListener('visibilitychange', hide);
  return () => {
    keep(false);
    window.removeEventListener('pagehide', leave);
    document.removeEventListener('visibilitychange', hide);
    for (const stop of stops) stop();
  };
}
