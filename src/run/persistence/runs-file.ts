/**
 * All kept runs as one file, in JSON Lines: a header, then a run a line. No line has to wait in memory for the others.
 */
import type { Problem, Simulator } from '../../../workers/service/contract.ts';
import { isObject, type Json } from '../../../workers/core/util/json.ts';
import { limits } from '../../base/util/file-limits.ts';
import { withRecent } from './run-list.ts';
import type { RecentRun } from './types.ts';

const HEADER = '{"netsplitRuns":1,';

/** Characters of a name that is given to a run. */
export const NAME_MAX = 200;

/** @throws where a run cannot be read from storage */
export async function exportRuns(runs: readonly RecentRun[]): Promise<Blob> {
  const lines = [new Blob([`${HEADER}"count":${runs.length}}\n`])];
  for (const record of runs) {
    const run = await withRecent((recent) => recent.completed(record));
    if (!run) throw new Error(`The scenario of run ${record.id} is not stored`);
    const { id, hash, at, name, own, viewed, recording } = run;
    lines.push(new Blob([JSON.stringify({ id, hash, at, name, own, viewed, recording }), '\n']));
  }
  return new Blob(lines, { type: 'application/jsonl' });
}

/** How many runs a file says that it holds; null where it is no such file. @param start its first characters */
export function countOfRuns(start: string): number | null {
  const count = start.startsWith(HEADER) ? /"count":(\d+)/.exec(start)?.[1] : undefined;
  return count === undefined ? null : Number(count);
}

export type Imported = {
  readonly count: number;
  /** What was left out. */
  readonly failures: readonly { readonly line: number; readonly problem: Problem }[];
};

type Reader = Pick<Simulator, 'readRecording'>;

const damaged: Problem = { key: 'open.runs.damaged', args: {} };

/** Adds the runs of a file to those that are kept. No kept run is replaced. */
export async function importRuns(file: Blob, simulator: Reader): Promise<Imported> {
  const failures = [];
  let [line, count] = [0, 0];
  for await (const bytes of linesOf(file)) {
    if (++line === 1 || bytes.size === 0) continue;
    const problem = await importRun(bytes, simulator);
    if (problem) failures.push({ line, problem });
    else count++;
  }
  return { count, failures };
}

async function importRun(line: Blob, simulator: Reader): Promise<Problem | null> {
  if (line.size > limits.savedBytes) {
    return { key: 'file.too-large', args: { bytes: line.size, maximum: limits.savedBytes } };
  }
  const entry: Json = await new Response(line).json().catch(() => null);
  if (!isObject(entry)) return damaged;
  const { id, hash, at, name, own, viewed, recording = null } = entry;
  if (typeof id !== 'string' || typeof hash !== 'string' || !hash.startsWith('#/')) return damaged;
  if (typeof at !== 'number' || Number.isNaN(new Date(at).getTime())) return damaged;
  const read = await simulator.readRecording(recording);
  if (!read.ok) return read.problem;
  const run = { id, writer: 'import', hash, at, own: own === true, viewed: viewed === true, recording: read.value };
  try {
    await withRecent((recent) =>
      recent.restoreRun(typeof name === 'string' ? { ...run, name: name.slice(0, NAME_MAX) } : run),
    );
    return null;
  } catch {
    return { key: 'gallery.not-stored', args: {} };
  }
}

const NEWLINE = 0x0a;

async function* linesOf(file: Blob): AsyncGenerator<Blob> {
  const reader = file.stream().getReader();
  let [start, offset] = [0, 0];
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    for (let end = piece.value.indexOf(NEWLINE); end >= 0; end = piece.value.indexOf(NEWLINE, end + 1)) {
      yield file.slice(start, offset + end);
      start = offset + end + 1;
    }
    offset += piece.value.length;
  }
  yield file.slice(start);
}
