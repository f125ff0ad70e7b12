/** Headlines of protocols whose notes say when a message or request begins and ends. */
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import {
  noDelays,
  withDelay,
  type DelaySamples,
  type Headline,
  type MetricReader,
} from '../../../core/model/headline.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { isObject } from '../../../core/util/json.ts';
import { joinNames } from '../../../core/util/names.ts';
import {
  emptyTable,
  tableFirst,
  tableForEach,
  tableGet,
  tableRemove,
  tableSet,
  type Table,
} from '../../../core/util/table.ts';
import { numberKey } from '../streams/message-id.ts';

/** `client`: who waits for the answer, and gives up by crashing. `had`: the receivers that have it. */
type Pending = {
  readonly since: Nanoseconds;
  readonly client: NodeId | null;
  readonly receivers: number;
  readonly had: readonly NodeId[];
};

/** `begun` counts a message once for each receiver. */
type Timings = {
  readonly pending: Table<Pending>;
  readonly delays: DelaySamples;
  readonly begun: number;
  readonly lost: number;
};

/** The timings while one event changes them. */
class Stopwatch {
  pending: Table<Pending>;
  delays: DelaySamples;
  begun: number;
  lost: number;
  readonly #event: TapeEvent;

  constructor({ pending, delays, begun, lost }: Timings, event: TapeEvent) {
    this.pending = pending;
    this.delays = delays;
    this.begun = begun;
    this.lost = lost;
    this.#event = event;
  }

  /** This node begins a request. A retry keeps the time of the first attempt. */
  request(key: string): void {
    this.#begin(key, this.#event.node, 1);
  }

  /** This node sends a message, which outlives its sender. */
  send(key: string, receivers = 1): void {
    if (receivers > 0) this.#begin(key, null, receivers);
  }

  #begin(key: string, client: NodeId | null, receivers: number): void {
    if (tableGet(this.pending, key)) return;
    this.pending = tableSet(this.pending, key, { since: this.#event.time, client, receivers, had: [] });
    this.begun += receivers;
  }

  /** Counts once for each receiver, however often it is delivered. */
  deliver(key: string): void {
    const known = tableGet(this.pending, key);
    const node = this.#event.node!;
    if (!known || known.had.includes(node)) return;
    this.delays = withDelay(this.delays, this.#event.time - known.since);
    const isLast = known.had.length + 1 >= known.receivers;
    this.pending = isLast
      ? tableRemove(this.pending, key)
      : tableSet(this.pending, key, { ...known, had: [...known.had, node] });
  }

  fail(key: string): void {
    if (!tableGet(this.pending, key)) return;
    this.pending = tableRemove(this.pending, key);
    this.lost++;
  }

  /** Fails what has a key that sorts before this one. */
  failBefore(key: string): void {
    for (let first = tableFirst(this.pending); first && first.key < key; first = tableFirst(this.pending)) {
      this.fail(first.key);
    }
  }

  /** Fails all requests of this client. */
  failAllOf(node: NodeId): void {
    tableForEach(this.pending, ({ client }, key) => {
      if (client === node) this.fail(key);
    });
  }
}

type Timed = Pick<Headline, 'unit' | 'concerns'> & {
  /** What each note means. */
  readonly notes: { readonly [key: string]: (watch: Stopwatch, args: NoteArgs) => void };
  /** For requests that have no notes: sees every input of a process, after the notes. */
  readonly observe?: (watch: Stopwatch, event: TapeEvent) => void;
  /** For losses of which no note speaks. */
  readonly lost?: (metric: MetricReader) => number;
};

const processInputs = ['start', 'receive', 'timer', 'request', 'told', 'stop'];

export function timedByNotes({ notes, observe, lost: moreLost, ...subject }: Timed): Headline<Timings> {
  return {
    ...subject,
    on: [...Object.keys(notes).sort(), 'intervention', ...(observe ? processInputs : [])],
    initial: { pending: emptyTable(), delays: noDelays, begun: 0, lost: 0 },
    step(timings, event) {
      const watch = new Stopwatch(timings, event);
      for (const effect of event.effects) {
        if (effect.kind === 'note') notes[effect.key]?.(watch, effect.args);
        else if (effect.kind === 'node' && !effect.up) watch.failAllOf(effect.node);
      }
      observe?.(watch, event);
      return { pending: watch.pending, delays: watch.delays, begun: watch.begun, lost: watch.lost };
    },
    read({ delays, begun, lost: failed }, metric) {
      const lost = failed + (moreLost?.(metric) ?? 0);
      return { delays, lost, underWay: begun - delays.histogram.count - lost };
    },
  };
}

/** One key of a note's arguments. */
export function keyOf(...parts: readonly (NoteArgs[string] | undefined)[]): string {
  return joinNames(parts.map(String));
}

/**
 * The entries of a replicated log, from their proposal to their first application. An entry is lost when another one is
 * applied in its place.
 * @param slots the names that the notes `propose` and `apply` give an entry's index, and what tells rival entries apart
 */
export function logHeadline(
  protocol: string,
  propose: string,
  slots: readonly [index: string, rival: string],
): Headline<Timings> {
  const indexIn = (args: NoteArgs): number => Number(args[slots[0]]);
  const entryIn = (args: NoteArgs): string => `${numberKey(indexIn(args))} ${String(args[slots[1]])}`;
  const isProposal = ({ process, request }: Scenario['workload'][number]): boolean =>
    process === protocol && isObject(request) && request['kind'] === 'propose';
  return timedByNotes({
    unit: 'entries',
    concerns: ({ workload }) => workload.some(isProposal),
    notes: {
      [`${protocol}.${propose}`]: (watch, args) => watch.send(entryIn(args)),
      [`${protocol}.apply`](watch, args) {
        watch.deliver(entryIn(args));
        watch.failBefore(numberKey(indexIn(args) + 1));
      },
    },
  });
}
