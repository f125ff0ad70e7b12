/** A run's tables of steps, for the command line and the page. */
import { protocolsOf } from '../core/kernel/protocols.ts';
import type { Kernel } from '../core/kernel/kernel.ts';
import type { Setup } from '../core/kernel/world.ts';
import type { TapeEvent } from '../core/model/event.ts';
import {
  cellText,
  type StepCell,
  type StepTable,
  STEP_EVENTS_MAX,
  STEP_ROWS_MAX,
  type StepRecorder,
  type StepTables,
} from '../core/model/presentation/steps.ts';
import type { NodeId } from '../core/model/topology.ts';
import { replayTo } from '../core/tape/replay.ts';
import type { Pausable } from '../core/tape/tape.ts';
import { kernelWithoutFolds } from './runs/run.ts';

type Labelled = { readonly id: NodeId; readonly label: string };

/** The display name of a node: its label, followed by its id if several nodes share the label. */
export function nodeNamer(nodes: readonly Labelled[]): (id: NodeId) => string {
  const counts = new Map<string, number>();
  for (const { label } of nodes) counts.set(label, (counts.get(label) ?? 0) + 1);
  const names = new Map(nodes.map(({ id, label }) => [id, counts.get(label) === 1 ? label : `${label} (${id})`]));
  return (id) => names.get(id) ?? id;
}

/** The recorder of the highest protocol that has tables in this scenario; null if none has. */
export function stepRecorderOf(
  { scenario, registry }: Pick<Setup, 'scenario' | 'registry'>,
  nameOf = nodeNamer(scenario.topology.nodes),
): StepRecorder | null {
  const recorders = protocolsOf(scenario, registry).map(({ steps }) => steps?.(scenario, nameOf));
  return recorders.findLast(Boolean) ?? null;
}

/** A table without its rows beyond the limit, and without empty columns. */
function trimmed({ title, columns, rows }: StepTable): StepTable {
  const kept = rows.slice(0, STEP_ROWS_MAX);
  const isUsed = columns.map((_column, at) => kept.some((cells) => cellText(cells[at]!, 'en') !== ''));
  const used = (cells: readonly StepCell[]): StepCell[] => cells.filter((_cell, at) => isUsed[at]);
  return { title, columns: used(columns), rows: kept.map(used) };
}

/** Gives a kernel's events to a recorder, up to the limit. */
export class StepsReader {
  readonly #recorder: StepRecorder;
  /** The tables at the limit on events, once the run has reached it. */
  #atLimit: StepTables | null = null;

  constructor(recorder: StepRecorder) {
    this.#recorder = recorder;
  }

  /** @param kernel has just computed the event */
  take(event: TapeEvent, kernel: Kernel): void {
    if (this.#atLimit) return;
    this.#recorder.take?.(event, kernel.worldView);
    if (event.event + 1 >= STEP_EVENTS_MAX) this.#atLimit = { ...this.read(kernel), isCut: true };
  }

  /** The tables that have rows. */
  read({ worldView }: Kernel): StepTables {
    if (this.#atLimit) return this.#atLimit;
    const tables = this.#recorder.tables(worldView).filter(({ rows }) => rows.length > 0);
    return {
      tables: tables.map(trimmed),
      isCut: tables.some(({ rows }) => rows.length > STEP_ROWS_MAX),
    };
  }
}

/** Computes a run again, and reads its tables after the event `last`. */
export function* stepTablesAt(setup: Setup, last: number): Pausable<StepTables> {
  const recorder = stepRecorderOf(setup);
  if (!recorder) return { tables: [], isCut: false };
  const reader = new StepsReader(recorder);
  const kernel = kernelWithoutFolds(setup);
  yield* replayTo(kernel, Math.min(last, STEP_EVENTS_MAX) + 1, (event) => reader.take(event, kernel));
  return reader.read(kernel);
}
