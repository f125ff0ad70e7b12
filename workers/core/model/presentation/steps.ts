/** The tables in which textbooks show a run: a row for each round, message or event. docs/exercises.md has examples. */
import type { TapeEvent } from '../event.ts';
import type { WorldView } from '../invariant.ts';
import type { Scenario } from '../scenario.ts';
import type { NodeId } from '../topology.ts';
import type { InEachLanguage } from './language.ts';

export type StepCell = string | InEachLanguage;

export type StepTable = {
  readonly title: StepCell;
  readonly columns: readonly StepCell[];
  readonly rows: readonly (readonly StepCell[])[];
};

/** Fills a protocol's tables from the events of one run, which it is given in order from the first. */
export interface StepRecorder {
  /** @param worldView the world after the event */
  take?(event: TapeEvent, worldView: WorldView): void;
  /** The tables after the last event that was taken. */
  tables(worldView: WorldView): readonly StepTable[];
}

/** @returns null if the protocol has no table in this scenario */
export type StepRecorderOf = (scenario: Scenario, nameOf: (node: NodeId) => string) => StepRecorder | null;

/** A run's tables. `isCut`: the run goes on beyond the limit on events or rows. */
export type StepTables = { readonly tables: readonly StepTable[]; readonly isCut: boolean };

/** The maximum number of events that the tables cover, and of rows in each table. */
export const STEP_EVENTS_MAX = 50_000;
export const STEP_ROWS_MAX = 1000;

export function cellText(cell: StepCell, language: keyof InEachLanguage): string {
  return typeof cell === 'string' ? cell : cell[language];
}

/** A table as texts in one language, the header first. */
export function tableTexts({ columns, rows }: StepTable, language: keyof InEachLanguage): string[][] {
  return [columns, ...rows].map((cells) => cells.map((cell) => cellText(cell, language)));
}
