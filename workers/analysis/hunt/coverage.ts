/**
 * A run's coverage, for any protocol. A state has too many values ever to recur, so only its features count: its enum
 * strings, such as a role, and how its numbers and lists compare with those before the step, with the message's and
 * with other nodes'. "A leader's log is shorter than a follower's, and differs" is one feature.
 */
import type { ProcessRecord, World } from '../../core/kernel/world.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { isObject, hasSameJsonText, type Json, type JsonObject } from '../../core/util/json.ts';
import { isLog, lackingEntries, type Peers } from './logs.ts';
import { processOf, type Shape } from './steps.ts';

/** Larger networks and states are compared only in part. */
const PEERS_MAX = 6;
const FIELDS_MAX = 40;
/** With more peers, nearly every combination of their states is new, and would hide the features that matter. */
const COMBINED_PEERS_MAX = 2;

const TRANSITION = '@';

/** Whether a feature is a transition, such as from candidate to leader, or a missing log entry. These are few. */
export const isTransition = (feature: string): boolean => feature.startsWith(TRANSITION);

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

/** Numbers compare by size, texts by equality, and lists of records (logs) by length and last common index. */
function compare(a: Json | undefined, b: Json | undefined): string {
  if (typeof a === 'number' && typeof b === 'number') return order(a, b);
  if (typeof a === 'string' && typeof b === 'string') return a === b ? '' : '!';
  if (!Array.isArray(a) || !Array.isArray(b)) return compareNumbers(a, b);
  if (typeof (a[0] ?? b[0]) !== 'object') return '';
  const last = Math.min(a.length, b.length) - 1;
  return (
    order(a.length, b.length) + (hasSameJsonText(a[last], b[last]) ? '' : `!${compareNumbers(a.at(-1), b.at(-1))}`)
  );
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

/** The fields that keep a number for each node, of which one points past `length`: a `matchIndex` beyond the log's end. */
function fieldsPointingPast(fields: readonly string[], state: JsonObject, length: number): string {
  let names = '';
  for (const field of fields) {
    const byNode = state[field];
    if (isObject(byNode) && Object.values(byNode).some((at) => typeof at === 'number' && at > length)) names += field;
  }
  return names;
}

/** A state's enum strings, and how each list of records compares with the rest: whether a log ends in this term. */
function summaryOf(fields: readonly string[], state: JsonObject): string {
  let summary = wordsOf(fields, state);
  for (const field of fields) {
    const list = state[field];
    if (!isLog(list)) continue;
    summary += compareNumbers(list.at(-1), state) + fieldsPointingPast(fields, state, list.length);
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
    const summaryBefore = summaryOf(fields, before);
    if (!/[<>!]/.test(changes) && summary === summaryBefore) return [step];
    const transition = summary === summaryBefore ? [] : [`${TRANSITION}${summaryBefore} ${summary}`];
    const peers = this.#peerStates(process);
    const lacks = lackingEntries(fields, state, peers).map((lack) => `${TRANSITION}${wordsOf(fields, state)} ${lack}`);
    const pairs = [...peers.values()].flatMap((other) =>
      other ? `${summary} ${wordsOf(fields, other)} ${compareFields(fields, state, other)}` : [],
    );
    const combined = pairs.length > COMBINED_PEERS_MAX ? [] : [pairs.toSorted().join()];
    return [step, ...transition, ...lacks, ...pairs, ...combined];
  }

  /** The same, without the features that this run has had before. */
  readNew(event: TapeEvent, shape: Shape): readonly string[] {
    const features = new Set(this.read(event, shape).filter((feature) => !this.#seen.has(feature)));
    for (const feature of features) this.#seen.add(feature);
    return [...features];
  }

  #peerStates(own: ProcessRecord): Peers {
    const states = new Map<string, JsonObject | undefined>();
    for (const other of this.#world.processes) {
      if (other === own || other.name !== own.name) continue;
      states.set(this.#world.nodes[other.node]!.spec.id, isObject(other.state) ? other.state : undefined);
      if (states.size === PEERS_MAX) break;
    }
    return states;
  }
}
