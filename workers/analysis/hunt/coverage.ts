/**
 * What a run has reached, without knowledge of the protocol. A state has too many values ever to come again, so only its
 * features count: its words, such as a role, and how its numbers and lists compare with those before the step, with
 * the message's and with other nodes'. "A leader's log is shorter than a follower's, and differs" is one feature.
 */
import type { ProcessRecord, World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { processOf, type Shape } from './steps.ts';

/** Larger networks and states are compared only in part. */
const PEERS_MAX = 6;
const FIELDS_MAX = 40;

/** A text with digits is a value or a node's id. */
const isWord = (value: Json | undefined): value is string | boolean =>
  typeof value === 'boolean' || (typeof value === 'string' && /^[a-z _-]{1,20}$/i.test(value));

const order = (a: number, b: number): string => (a < b ? '<' : a > b ? '>' : '=');

/** How the numbers of a record compare with the fields of the same names in another. Entries by node are left out. */
function compareNumbers(a: Json | undefined, b: Json | undefined): string {
  if (!isObject(a) || !isObject(b)) return '';
  let result = '';
  for (const field in a) if (typeof a[field] === 'number' && isWord(field)) result += compare(a[field], b[field]);
  return result;
}

/** Numbers compare by size, and texts by whether they differ. Lists of records, such as logs, compare by length and by their last common place. */
function compare(a: Json | undefined, b: Json | undefined): string {
  if (typeof a === 'number' && typeof b === 'number') return order(a, b);
  if (typeof a === 'string' && typeof b === 'string') return a === b ? '' : '!';
  if (!Array.isArray(a) || !Array.isArray(b)) return compareNumbers(a, b);
  if (typeof (a[0] ?? b[0]) !== 'object') return '';
  const last = Math.min(a.length, b.length) - 1;
  const agree = a[last] === b[last] || JSON.stringify(a[last]) === JSON.stringify(b[last]);
  return order(a.length, b.length) + (agree ? '' : `!${compareNumbers(a.at(-1), b.at(-1))}`);
}

function compareFields(fields: readonly string[], a: JsonObject, b: JsonObject): string {
  let result = '';
  for (const field of fields) result += `${compare(a[field], b[field])},`;
  return result;
}

function wordsOf(fields: readonly string[], state: JsonObject): string {
  let words = '';
  for (const field of fields) {
    const value = state[field];
    if (isWord(value)) words += String(value);
  }
  return words;
}

/** A state's words, and how the last record of each list compares with it: whether a log ends in the present term. */
function summaryOf(fields: readonly string[], state: JsonObject): string {
  let summary = wordsOf(fields, state);
  for (const field of fields) {
    const value = state[field];
    if (Array.isArray(value)) summary += compareNumbers(value.at(-1), state);
  }
  return summary;
}

/** Reads the features of one run's steps. */
export class FeatureReader {
  readonly #world: World;
  readonly #states: Map<ProcessRecord, Json | undefined>;
  readonly #seen = new Set<string>();

  constructor(world: World) {
    this.#world = world;
    this.#states = new Map(world.processes.map((process) => [process, process.state]));
  }

  /**
   * @param event the step that has just happened
   * @returns the step's own feature, and then those of the state that it has led to; none for a client's step
   */
  read(event: TapeEvent, shape: Shape): readonly string[] {
    if (shape.isOfWorkload) return [];
    const process = processOf(this.#world, event);
    const [before, { state }] = [this.#states.get(process), process];
    this.#states.set(process, state);
    if (!isObject(state) || !isObject(before)) return [shape.name];
    const fields = Object.keys(state).slice(0, FIELDS_MAX);
    const message = event.input.kind === 'receive' && isObject(event.input.message) ? event.input.message : {};
    const [summary, changes] = [summaryOf(fields, state), compareFields(fields, state, before)];
    const step = `${shape.name} ${summary} ${compareFields(fields, message, before)} ${changes}`;
    if (!/[<>!]/.test(changes) && summary === summaryOf(fields, before)) return [step];
    const pairs = this.#peerStates(process).map(
      (other) => `${summary} ${wordsOf(fields, other)} ${compareFields(fields, state, other)}`,
    );
    return [step, ...pairs, pairs.toSorted().join()];
  }

  /** The same, without the features that this run has had before. */
  readNew(event: TapeEvent, shape: Shape): readonly string[] {
    return this.read(event, shape).filter((feature) => !this.#seen.has(feature) && this.#seen.add(feature));
  }

  #peerStates(own: ProcessRecord): readonly JsonObject[] {
    const states: JsonObject[] = [];
    for (const other of this.#world.processes) {
      if (other !== own && other.name === own.name && isObject(other.state)) states.push(other.state);
      if (states.length === PEERS_MAX) break;
    }
    return states;
  }
}
