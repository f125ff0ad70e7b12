import type { Fold, WorldView } from '../invariant.ts';
import type { Json, JsonObject } from '../../util/json.ts';
import type { Panel } from './panel.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';
import type { TextRef } from './view.ts';

/** In what a chart counts: things, virtual time (ns), things a second, or parts of a whole (0 to 1). */
export type ChartUnit = 'count' | 'time' | 'rate' | 'part';

/** One line of a chart. `title` is what it is called where its name is no node's. */
export type ChartLine = {
  readonly name: string;
  readonly title?: TextRef;
  readonly points: readonly (readonly [time: Nanoseconds, value: number])[];
};

/**
 * An event on the line of this name: a cross where something was `refused`, a dot otherwise. `text` stands beside it
 * where there is room.
 */
export type ChartMark = {
  readonly name: string;
  readonly time: Nanoseconds;
  readonly value: number;
  readonly refused: boolean;
  readonly text: TextRef;
};

/** A chart of a run up to an event. The vocabulary is closed. Each also reads as a table. */
export type Chart =
  | {
      /** Values over virtual time, a line a name; a value holds until the next one. */
      readonly kind: 'lines';
      readonly id: string;
      readonly title: TextRef;
      readonly unit: ChartUnit;
      /** On a phone the worst warning stands over it, in the place of its title. */
      readonly warned?: true;
      /** The line whose `points` reached the highest is drawn heavy and named. */
      readonly lines: readonly ChartLine[];
      /** The period in which something happens; without it, the whole run so far is drawn. */
      readonly period?: { readonly from: Nanoseconds; readonly until: Nanoseconds };
      /** What the lines show, in sentences with the run's numbers; they stand beside the drawing. */
      readonly findings?: readonly TextRef[];
      /** `title` says what a cross means. */
      readonly marks?: { readonly title: TextRef; readonly points: readonly ChartMark[] };
    }
  | {
      /** How a quantity is distributed: the values that so many per cent of the samples do not exceed. */
      readonly kind: 'percentiles';
      readonly id: string;
      readonly title: TextRef;
      readonly unit: ChartUnit;
      /** Samples in all, and the key of what they are: `{shown} requests`, and under KEY.both the same of two runs. */
      readonly count: number;
      readonly counted: string;
      /**
       * Only samples of the last so many seconds count: what a change does is seen soon. Its figures stand beside the
       * run's name.
       */
      readonly seconds?: number;
      /** The metric that says how many per cent failed of what ended in the same time. */
      readonly failed?: string;
      /** In ascending order of `percent`, 50 to 99.9; empty without samples. */
      readonly points: readonly { readonly percent: number; readonly value: number }[];
    }
  | {
      /** Parts of a whole, a bar a node, with what its part would be if it went by capacity. */
      readonly kind: 'shares';
      readonly id: string;
      readonly title: TextRef;
      /** How many things are shared out. */
      readonly count: number;
      readonly bars: readonly { readonly node: NodeId; readonly part: number; readonly capacity?: number }[];
    }
  | {
      /** Logs, each a bar from its first entry to its end, and how far each reader has come in it. */
      readonly kind: 'readers';
      readonly id: string;
      readonly title: TextRef;
      readonly readers: readonly string[];
      /** `read`: where each reader goes on, in their order; null where it does not read this log. */
      readonly logs: readonly {
        readonly name: string;
        readonly start: number;
        readonly end: number;
        readonly read: readonly (number | null)[];
      }[];
    };

/** A replicated log, one of those that are laid side by side. */
export type LogRow = {
  readonly node: NodeId;
  readonly leads: boolean;
  /** The newest entries, oldest first; what stands before them is left out, or replaced by a snapshot. */
  readonly entries: readonly LogCell[];
  readonly lastIndex: number;
  readonly committed: number;
  /**
   * What its leader will send it next, and up to where it knows that both logs are the same; null where nobody leads
   * it.
   */
  readonly next: number | null;
  readonly match: number | null;
  /** What it had to delete last, until its log has outgrown that. */
  readonly deleted: readonly LogCell[];
};

export type LogCell = { readonly index: number; readonly term: number; readonly text: string };

/**
 * A packet between two rows: it is transmitted from `leaves` for `transmission`, and its last bit ends at `ends`,
 * having come `part` of the way (1: it arrived).
 */
export type LadderPacket = {
  readonly down: boolean;
  readonly isAnswer: boolean;
  readonly text: string;
  readonly leaves: Nanoseconds;
  readonly transmission: Nanoseconds;
  readonly ends: Nanoseconds;
  readonly part: number;
};

/**
 * What a node does over time, or what is done with a message: a row of those that are laid on one clock. Of each list
 * only the newest are kept.
 */
export type ActivityRow = {
  /** Where it is about something else than a node, that has a name. */
  readonly node: NodeId;
  readonly name?: string;
  /** It is not shown by itself, but goes on with a row of an earlier moment. */
  readonly aside?: true;
  /**
   * When it waited for others, when nothing came yet, when somebody had it, and when it worked or was worked on;
   * `until` is null while it goes on.
   */
  readonly spans: readonly {
    readonly kind: 'waits' | 'pauses' | 'held' | 'works';
    readonly from: Nanoseconds;
    readonly until: Nanoseconds | null;
    readonly text: string;
  }[];
  /** When it sent something, and when something was lost at it. */
  readonly marks: readonly { readonly kind: 'sends' | 'lost'; readonly at: Nanoseconds; readonly text: string }[];
  /** How many wait at it, each value until the next one, and how many may; null where nothing waits at such a node. */
  readonly line: {
    readonly points: readonly (readonly [time: Nanoseconds, value: number])[];
    readonly room: number;
  } | null;
  /** What went between this row and the next. */
  readonly ladder?: readonly LadderPacket[];
  /** How it does, in a few words; the first counts most. */
  readonly says: readonly TextRef[];
};

/** One thing at its time, and how much there is of it: a delay, or bits. */
export type Timed = readonly [time: Nanoseconds, value: number];

/**
 * What is drawn along the axis of time: a mark is one packet, message or decision. Of marks only the newest are kept.
 */
export type Lane = { readonly name: TextRef } & (
  | {
      readonly kind: 'values';
      readonly unit: ChartUnit;
      readonly marks: readonly Timed[];
      /** Values that say something of all marks, such as their median. */
      readonly levels?: readonly {
        readonly name: string;
        readonly value: number;
      }[];
    }
  /** How much comes in a second: bits, or things. */
  | { readonly kind: 'rate'; readonly unit: 'bits' | 'rate'; readonly marks: readonly Timed[] }
  | { readonly kind: 'marks'; readonly look: 'lost' | 'sent' | 'done'; readonly marks: readonly Nanoseconds[] }
  | {
      readonly kind: 'spans';
      readonly spans: readonly {
        readonly from: Nanoseconds;
        readonly until: Nanoseconds | null;
        readonly look: 'solid' | 'tries' | 'plain';
        readonly text: TextRef;
      }[];
    }
);

/** A figure of a track's table. */
export type TrackFigure = {
  readonly name: TextRef;
  readonly value: number;
  readonly unit: ChartUnit | 'bits' | 'bytes';
};

/** What happened when: all tracks of a run share one axis, and the playhead. */
export type Track = {
  readonly id: string;
  /** What the numbers say. */
  readonly finding: TextRef;
  /** How they come about, with those of the run. */
  readonly sums: readonly TextRef[];
  readonly lanes: readonly Lane[];
  readonly figures: readonly TrackFigure[];
  /** When it failed those who use it: from what was done to the run, or the first failure, until it served again. */
  readonly outages?: readonly { readonly from: Nanoseconds; readonly until: Nanoseconds | null }[];
};

/** Parts of a mean delay (ns). */
export type DelayParts = { readonly queueing: number; readonly transmission: number; readonly propagation: number };

/** Where the time of a run's packets goes. */
export type Delays = {
  readonly finding: TextRef;
  readonly sum: TextRef;
  /** From end to end, over all packets that arrived. */
  readonly whole: DelayParts;
  /** Of what was sent over each link in one direction: those first that carried most. */
  readonly links: readonly (DelayParts & {
    readonly link: LinkId;
    readonly from: NodeId;
    readonly to: NodeId;
    readonly packets: number;
    readonly bytes: number;
    /** On the link, in both directions. */
    readonly lost: number;
  })[];
};

/** How much of all data goes over a link: 1 is all of it, and more where it comes by several times. */
export type LinkLoad = { readonly link: LinkId; readonly part: number };

/** Data that goes from one node to another: `part` of all. */
export type DataStream = { readonly from: NodeId; readonly to: NodeId; readonly part: number };

/** `name` is the key of what the tab is called. Tabs stand in the order of their places. */
export type ChartTab = { readonly chart: string; readonly name: string; readonly place: number };

/** A panel about a node that takes more than its own state, such as what it believes beside what is true. */
export type NodePanel = { readonly node: NodeId; readonly panel: Panel };

/** What a fold of charts has to say. */
export type ChartReading = {
  /** In the order in which they are shown. */
  readonly charts: readonly Chart[];
  /** What deserves a look now, such as a server that gets more than it can serve: the worst first. */
  readonly warnings: readonly TextRef[];
  /** All logs of a cluster, a row a server. */
  readonly logs?: readonly LogRow[];
  /** What some nodes do, on one clock. */
  readonly activity?: readonly ActivityRow[];
  /**
   * What the run comes to, as sums with its numbers; shown with the activity. One that is `fixed` follows from the
   * settings alone, and is shown once where two runs have it alike.
   */
  readonly sums?: readonly (TextRef & { readonly fixed?: true })[];
  /** Of a fold with `activity`: they stand first in the inspector. */
  readonly panels?: readonly NodePanel[];
  readonly tracks?: readonly Track[];
  readonly delays?: Delays;
  /** Drawn as the width of each link. */
  readonly loads?: readonly LinkLoad[];
  /** What goes from where to where just now. */
  readonly streams?: readonly DataStream[];
};

/**
 * Charts of a run, as a fold over events like a metric: its value is JSON, stands in keyframes, and is bounded however
 * long the run is. So a chart can be read at any event, and is the same on the way back.
 */
export interface ChartFold<Value extends Json = Json, Config = JsonObject> extends Fold<Value> {
  /** It reads logs, which have a page of their own, and no charts. */
  readonly logs?: true;
  /** It tells what nodes do over time, which has a page of its own, and has no charts. */
  readonly activity?: true;
  /** It tells tracks alone. */
  readonly tracks?: true;
  /**
   * It tells how much each link carries, which is shown where the protocol runs several times: of a single stream, the
   * way is seen.
   */
  readonly loads?: true;
  /** A chart that has a tab of its own on a phone; all that have none share one. */
  readonly tab?: ChartTab;
  /** It counts what happened of late (`seconds`): figures that stand beside the run's name. */
  readonly lately?: true;
  /**
   * Whether the fold has anything to show with these settings; a page without such a fold is not offered.
   * @param config what the scenario sets, without the defaults
   */
  readonly concerns?: (config: Partial<Config>) => boolean;
  readonly name: string;
  /** @param time that of the event under the playhead */
  read(value: Value, time: Nanoseconds, worldView: WorldView): ChartReading;
}
