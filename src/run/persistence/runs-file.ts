/**
 * Exports and imports all stored runs as one file in JSON Lines: a header, then one run on each line, so that only one
 * run is in memory at a time. A run's attachment follows the run's line, which states the attachment's length.
 */
import type { Problem, Simulator } from '../../../workers/service/contract.ts';
import { attachmentOf } from '../../../workers/core/model/attachment.ts';
import { isObject, type Json } from '../../../workers/core/util/json.ts';
import { limits } from '../../base/util/file-limits.ts';
import { randomId } from '../../base/util/random-id.ts';
import { attachedFile } from '../saving/attached-file.ts';
import type { Draft } from '../state/drafts.ts';
import { scenariosInRecording } from './outline.ts';
import { withRecent } from './run-list.ts';
import type { RecentRun } from './types.ts';

const HEADER = '{"netsplitRuns":1,';

/** The maximum length of a run's name, in characters. */
export const NAME_MAX = 200;

/**
 * The runs as one JSON Lines file.
 * @throws if a run cannot be read from storage
 */
export async function exportRuns(runs: readonly RecentRun[]): Promise<Blob> {
  const lines = [new Blob([`${HEADER}"count":${runs.length}}\n`])];
  for (const record of runs) {
    const run = await withRecent((recent) => recent.withStoredScenarios(record));
    if (!run) throw new Error(`The scenario of run ${record.id} is not stored`);
    const { id, hash, at, name, own, viewed, recording, drafts } = run;
    const attached = attachedFile(recording.scenario);
    const line = { id, hash, at, name, own, viewed, recording, drafts, attached: attached?.size };
    lines.push(new Blob([JSON.stringify(line), '\n']));
    if (attached) lines.push(attached);
  }
  return new Blob(lines, { type: 'application/jsonl' });
}

/**
 * The number of runs stated in an export file's header; null if the file is not an export of runs.
 * @param start the file's first characters
 */
export function countOfRuns(start: string): number | null {
  const count = start.startsWith(HEADER) ? /"count":(\d+)/.exec(start)?.[1] : undefined;
  return count === undefined ? null : Number(count);
}

export type Imported = {
  readonly count: number;
  /** The lines that could not be imported, each with its problem. */
  readonly failures: readonly { readonly line: number; readonly problem: Problem }[];
};

type Reader = Pick<Simulator, 'readRecording'>;

const damaged: Problem = { key: 'open.runs.damaged', args: {} };

/** Imports the runs of an export file into the browser's storage. No stored run is overwritten. */
export async function importRuns(file: Blob, simulator: Reader): Promise<Imported> {
  const failures = [];
  let [line, count] = [0, 0];
  for (let rest = file; rest.size > 0;) {
    const bytes = await firstLineOf(rest);
    rest = rest.slice(bytes.size + 1);
    if (++line === 1 || bytes.size === 0) continue;
    const entry: Json = bytes.size > limits.savedBytes ? null : await new Response(bytes).json().catch(() => null);
    const attached = rest.slice(0, isObject(entry) && typeof entry['attached'] === 'number' ? entry['attached'] : 0);
    rest = rest.slice(attached.size);
    const problem = tooLarge(bytes) ?? (await importRun(entry, attached, simulator));
    if (problem) failures.push({ line, problem });
    else count++;
  }
  return { count, failures };
}

function tooLarge({ size: bytes }: Blob): Problem | null {
  return bytes > limits.savedBytes ? { key: 'file.too-large', args: { bytes, maximum: limits.savedBytes } } : null;
}

/**
 * Validates the drafts of an imported run.
 * @returns null if the drafts are malformed
 */
function readDrafts(listed: Json): readonly Draft[] | null {
  if (!Array.isArray(listed)) return null;
  const drafts = listed.flatMap((draft: Json) => {
    const { branch, text } = isObject(draft) ? draft : {};
    return typeof branch === 'number' && typeof text === 'string' ? [{ branch, text, imported: true }] : [];
  });
  return drafts.length === listed.length ? drafts : null;
}

async function importRun(entry: Json, attached: Blob, simulator: Reader): Promise<Problem | null> {
  if (!isObject(entry)) return damaged;
  const { id, hash, at, name, own, viewed, recording = null } = entry;
  if (typeof id !== 'string' || typeof hash !== 'string' || !hash.startsWith('#/')) return damaged;
  if (typeof at !== 'number' || Number.isNaN(new Date(at).getTime())) return damaged;
  const drafts = readDrafts(entry['drafts'] ?? []);
  if (!drafts) return damaged;
  const read = await simulator.readRecording(recording);
  if (!read.ok) return read.problem;
  const attachments = scenariosInRecording(read.value).flatMap((scenario) => attachmentOf(scenario) ?? []);
  if (attachments.some(({ size }) => size !== attached.size)) return damaged;
  const picked = { id: randomId(), blob: attached };
  for (const attachment of attachments) Object.assign(attachment, { picked });
  const run = { id, writer: 'import', hash, at, own: own === true, viewed: viewed === true, recording: read.value };
  try {
    await withRecent((recent) =>
      recent.restoreRun({ ...run, drafts, ...(typeof name === 'string' && { name: name.slice(0, NAME_MAX) }) }),
    );
    return null;
  } catch {
    return { key: 'gallery.not-stored', args: {} };
  }
}

const NEWLINE = 0x0a;
const PIECE_BYTES = 1_000_000;

async function firstLineOf(file: Blob): Promise<Blob> {
  for (let start = 0; start < file.size; start += PIECE_BYTES) {
    const end = new Uint8Array(await file.slice(start, start + PIECE_BYTES).arrayBuffer()).indexOf(NEWLINE);
    if (end >= 0) return file.slice(0, start + end);
  }
  return file;
}
