import type { TapeEvent } from '../event.ts';
import type { WorkReport } from '../headline.ts';
import type { Fold, WorldView } from '../invariant.ts';
import type { Json, JsonObject } from '../../util/json.ts';
import type { Slices } from './slices.ts';
import type { Panel } from './panel.ts';
import type { Nanoseconds } from '../time.ts';
import type { AccountReading } from '../work/reading.ts';
import type { LinkId, NodeId } from '../topology.ts';
import type { TextRef } from './process-view.ts';
import type { Diagram } from './diagram.ts';
import type { MessageRow } from './messages.ts';

/** The unit of a chart's values: a count, virtual time (ns), a rate per second, or a fraction (0 to 1). */
export type ChartUnit = 'count' | 'time' | 'rate' | 'part';

/** One line of a chart. `title` is the label if `name` is not a node id. */
export type ChartLine = {
  readonly name: string;
  readonly title?: TextRef;
  readonly points: readonly (readonly [time: Nanoseconds, value: number])[];
  /** The time up to which the last value is known. Default: the time of the reading. */
  readonly until?: Nanoseconds;
  /** Earlier periods in which the value was unknown. The line is not drawn there. */
  readonly gaps?: readonly (readonly [from: Nanoseconds, until: Nanoseconds])[];
};

/**
 * A marker on the line called `name`: a cross if `refused`, otherwise a dot. `text` is drawn beside the marker if there
 * is room.
 */
export type ChartMark = {
  readonly name: string;
  readonly time: Nanoseconds;
  readonly value: number;
  readonly refused: boolean;
  readonly text: TextRef;
};

/** A chart of a run up to one event. The page can draw each kind, and also show its data as a table. */
export type Chart =
  | {
      /** Step lines over virtual time: each value holds until the next point. */
      readonly kind: 'lines';
      readonly id: string;
      readonly title: TextRef;
      readonly unit: ChartUnit;
      /**
       * On a phone, the run's most severe warning, such as an overloaded server, is shown in place of this chart's
       * title.
       */
      readonly warned?: true;
      /** The chart's lines. The line with the highest value is drawn bold and labelled. */
      readonly lines: readonly ChartLine[];
      /** The time range to draw. Default: the whole run so far. */
      readonly period?: { readonly from: Nanoseconds; readonly until: Nanoseconds };
      /** Sentences shown beside the chart that say what it shows, using this run's numbers. */
      readonly findings?: readonly TextRef[];
      /** Markers on the lines. `title` explains the crosses. */
      readonly marks?: { readonly title: TextRef; readonly points: readonly ChartMark[] };
    }
  | {
      /** The percentiles of a distribution of delays. */
      readonly kind: 'percentiles';
      readonly id: string;
      readonly title: TextRef;
      readonly unit: 'time';
      /**
       * The number of samples. `counted` is the translation key of that number's label, such as `{shown} requests`;
       * `<counted>.both` is the label when two runs are compared.
       */
      readonly count: number;
      readonly counted: string;
      /**
       * The value at each percentile, in ascending order of `percent` from 50 to 99; empty if there are no samples.
       */
      readonly points: readonly { readonly percent: number; readonly value: number }[];
    }
  | {
      /** Shares of a total, one bar for each node, with the node's share of the capacity for comparison. */
      readonly kind: 'shares';
      readonly id: string;
      readonly title: TextRef;
      /** The total count over all nodes; each bar shows one node's share of it. */
      readonly count: number;
      readonly bars: readonly { readonly node: NodeId; readonly part: number; readonly capacity?: number }[];
    }
  | {
      /**
       * A chart of consumer lag: each log is a bar from its first to its last offset, with the position of each reader.
       */
      readonly kind: 'readers';
      readonly id: string;
      readonly title: TextRef;
      readonly readers: readonly string[];
      /** Some readers' offsets cannot be looked up now, so a log without an offset may still have been read. */
      readonly isIncomplete?: boolean;
      /**
       * For each log, `read` holds the next offset of each reader, in the order of `readers`; null if that reader does
       * not read the log.
       */
      readonly logs: readonly {
        readonly name: string;
        /** Without a leader: the node whose copy this is, which may be incomplete. */
        readonly copyOn?: NodeId;
        readonly start: number;
        readonly end: number;
        readonly read: readonly (number | null)[];
        readonly leader: NodeId | null;
        /** `isBehind`: down, or not in sync. */
        readonly followers: readonly { readonly node: NodeId; readonly isBehind: boolean }[];
        /** The running nodes that read the log, each with its position if it knows one. */
        readonly consumers: readonly { readonly node: NodeId; readonly position: number | null }[];
        /** Of all readers together; null while it is unknown. */
        readonly lag: number | null;
        /** The keys of the newest records. */
        readonly keys: readonly string[];
      }[];
    };

/** One server's replicated log, as a row in the side-by-side view of all logs. */
export type LogRow = {
  readonly node: NodeId;
  readonly leads: boolean;
  /** The newest entries, oldest first. Earlier entries are left out, or were replaced by a snapshot. */
  readonly entries: readonly LogCell[];
  readonly lastIndex: number;
  readonly committed: number;
  /** The leader's `nextIndex` and `matchIndex` for this server; null if the server has no leader. */
  readonly next: number | null;
  readonly match: number | null;
  /** The entries that the server last had to delete, shown until the log has grown past them. */
  readonly deleted: readonly LogCell[];
};

export type LogCell = { readonly index: number; readonly term: number; readonly text: string };

/**
 * A packet drawn between two rows of the activity timeline. Transmission starts at `leaves` and lasts `transmission`.
 * The last bit stops at the time `ends`, having covered the fraction `part` of the distance (1 if the packet arrived).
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
 * One row of the activity timeline: what a node does over time, or what happens to a message. Each list keeps only its
 * newest items.
 */
export type ActivityRow = {
  /** The node that the row describes. A row about something else, such as a message, is labelled with `name`. */
  readonly node: NodeId;
  readonly name?: string;
  /**
   * Set on a row that is no longer displayed, but is still needed for lookups. To draw a row's future, the page reads
   * the chart again at a later event and finds the same row there, even if it is no longer displayed at that event.
   */
  readonly aside?: true;
  /**
   * The bars of the row. A node `works`, `waits` for other nodes, or `pauses` (is idle); a message is `held` while its
   * consumer has received it but not started on it. `until` is null for a period that has not ended.
   */
  readonly spans: readonly {
    readonly kind: 'waits' | 'pauses' | 'held' | 'works';
    readonly from: Nanoseconds;
    readonly until: Nanoseconds | null;
    readonly text: string;
  }[];
  /** The instants at which the node sent something, or something was lost at the node. */
  readonly marks: readonly { readonly kind: 'sends' | 'lost'; readonly at: Nanoseconds; readonly text: string }[];
  /** The length of the node's queue over time, and the queue's capacity; null for a node without a queue. */
  readonly line: {
    readonly points: readonly (readonly [time: Nanoseconds, value: number])[];
    readonly room: number;
  } | null;
  /** The packets exchanged between this row's node and the next row's, drawn as a ladder diagram. */
  readonly ladder?: readonly LadderPacket[];
  /** Short status texts for the row, the most important first. */
  readonly says: readonly TextRef[];
};

/** A sample at a point in time, such as a delay or a number of bits. */
export type Timed = readonly [time: Nanoseconds, value: number];

/**
 * One horizontal strip of a timeline chart (`Track`). Each item in `marks` is one packet, message or decision.
 * Old marks are thinned, so a count cannot be read from them.
 */
export type Lane = { readonly name: TextRef } & (
  | {
      readonly kind: 'values';
      readonly unit: ChartUnit;
      readonly marks: readonly Timed[];
      /** Reference lines, such as the median of all plotted samples. */
      readonly levels?: readonly {
        readonly name: string;
        readonly value: number;
      }[];
    }
  /** Sums that are plotted as a rate: bits per second, or items per second. */
  | { readonly kind: 'rate'; readonly unit: 'bits' | 'rate'; readonly sums: Slices<number> }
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

/** One named number in the table that accompanies a timeline chart (`Track`). */
export type TrackFigure = {
  readonly name: TextRef;
  readonly value: number;
  readonly unit: ChartUnit | 'bits' | 'bytes';
};

/**
 * A timeline chart: one finding about the run, with the data that supports it plotted over time. All such charts of a
 * run share one time axis and the playhead.
 */
export type Track = {
  readonly id: string;
  /** Its cluster, in a run with several. Set by the kernel, not by protocols. */
  readonly cluster?: string;
  /** The finding that the chart supports, as a sentence. */
  readonly finding: TextRef;
  /** The calculations behind the finding, written out with this run's numbers. */
  readonly sums: readonly TextRef[];
  readonly lanes: readonly Lane[];
  readonly figures: readonly TrackFigure[];
  /** The periods in which clients were not served: from the intervention or the first failure until service resumed. */
  readonly outages?: readonly { readonly from: Nanoseconds; readonly until: Nanoseconds | null }[];
};

/** Parts of a mean delay (ns). */
export type DelayParts = { readonly queueing: number; readonly transmission: number; readonly propagation: number };

/** The breakdown of the mean packet delay into queueing, transmission and propagation. */
export type Delays = {
  readonly finding: TextRef;
  readonly sum: TextRef;
  /** The end-to-end queueing, transmission and propagation delays, averaged over all packets that arrived. */
  readonly whole: DelayParts;
  /** The mean delay in each link direction, the direction with the most delay in all first. */
  readonly links: readonly (DelayParts & {
    readonly link: LinkId;
    readonly from: NodeId;
    readonly to: NodeId;
    readonly packets: number;
    readonly bytes: number;
    /** Packets lost on the link, in both directions together. */
    readonly lost: number;
  })[];
};

/** The fraction of all data that crosses a link. Above 1 if data crosses the link several times. */
export type LinkLoad = { readonly link: LinkId; readonly part: number };

/** A stream of data between two nodes. `part` is the stream's fraction of all data. */
export type DataStream = { readonly from: NodeId; readonly to: NodeId; readonly part: number };

/** The path that the data takes through the network, in a run with a single flow. */
export type DataRoute = Pick<DataStream, 'from' | 'to'> & {
  /** The links and nodes that the data passes through, up to the first broken link. */
  readonly links: readonly LinkId[];
  readonly nodes: readonly NodeId[];
  /** The links that the data used before the last intervention and no longer uses. */
  readonly earlier: readonly LinkId[];
};

/** A period in the life of a request. `name` is a node or a topic. */
export type WaterfallSpan = {
  readonly kind: 'call' | 'queue' | 'work' | 'message';
  readonly name: string;
  readonly depth: number;
  readonly from: Nanoseconds;
  readonly until: Nanoseconds;
  readonly failed: boolean;
};

/** The trace of one request through a system, as a waterfall diagram. `omitted` counts the spans that did not fit. */
export type Waterfall = {
  readonly which: 'recent' | 'slowest' | 'failed';
  readonly name: string;
  readonly spans: readonly WaterfallSpan[];
  readonly omitted: number;
};

/** On a phone, a tab that shows a single chart. `name` is the label's translation key; tabs are sorted by `place`. */
export type ChartTab = { readonly chart: string; readonly name: string; readonly place: number };

/** An inspector panel that needs more than one node's state, such as what a node believes next to what is true. */
export type NodePanel = { readonly node: NodeId; readonly panel: Panel };

/** `also`: a second short warning, shown with this one where the page shows only the first. */
export type ChartWarning = TextRef & { readonly also?: TextRef };

/** Everything that a protocol's chart reducer (`ChartFold`) has to display at one event. */
export type ChartReading = {
  /** The charts, in display order. */
  readonly charts: readonly Chart[];
  /** Current warnings, such as an overloaded server, the most severe first. */
  readonly warnings: readonly ChartWarning[];
  /**
   * The name of the protocol that produced each chart, in the order of `charts`. Set by the kernel, not by protocols.
   */
  readonly chartLayers?: readonly string[];
  /** The replicated logs of a cluster, one row per server. */
  readonly logs?: readonly LogRow[];
  /** The rows of the activity timeline. */
  readonly activity?: readonly ActivityRow[];
  /**
   * Worked calculations with this run's numbers, shown with the activity timeline. `fixed` marks a calculation that
   * depends only on the settings; if it is the same in two compared runs, it is shown only once.
   */
  readonly sums?: readonly (TextRef & { readonly fixed?: true })[];
  /** Extra panels that the inspector shows above a node's own, for values that also change between its events. */
  readonly panels?: readonly NodePanel[];
  readonly tracks?: readonly Track[];
  readonly delays?: Delays;
  readonly messages?: readonly MessageRow[];
  readonly diagrams?: readonly Diagram[];
  readonly waterfalls?: readonly Waterfall[];
  /** Link loads, which are drawn as the width of each link. */
  readonly loads?: readonly LinkLoad[];
  /** The data streams that are currently active. */
  readonly streams?: readonly DataStream[];
  readonly route?: DataRoute;
};

/**
 * The fields of a reading that hold thousands of chart points. Receiving one such field from the worker blocks the page
 * for milliseconds, so the page asks only for those that it shows.
 */
export const LARGE_PARTS = ['charts', 'tracks', 'activity', 'messages', 'diagrams'] as const;
export type LargePart = (typeof LARGE_PARTS)[number];

/**
 * A reducer over a run's events that produces charts. Its state is JSON, is saved in simulation snapshots, and stays
 * bounded however long the run is. So a chart can be read at any event, and is the same after stepping back.
 */
export interface ChartFold<Value extends Json = Json, Config = JsonObject> extends Omit<Fold<Value>, 'step'> {
  /**
   * @param worldView the state after the event, for data that the event itself does not carry
   * @param report returns the work of all protocols; too slow to call at every event
   */
  step(value: Value, event: TapeEvent, worldView: WorldView, report: () => WorkReport): Value;
  /**
   * The part of a reading that this reducer produces; by default `charts`. A large part is read only while it is shown.
   * `activity` includes its sums, and `overlay` is anything that stands on the stage or in the inspector.
   */
  readonly part?: LargePart | 'logs' | 'warnings' | 'waterfalls' | 'overlay';
  /**
   * The active data streams, whose load on each link this reducer measures. The page draws the loads as link widths only
   * if the scenario has several streams (it lists this protocol more than once).
   */
  readonly streams?: (worldView: WorldView) => readonly DataStream[];
  /** The chart that gets its own tab on a phone. All other charts share one tab. */
  readonly tab?: ChartTab;
  /**
   * Whether this chart reducer has anything to show with these settings. A tab is hidden if none of its reducers does.
   * @param config the settings that the scenario gives, without the defaults
   */
  readonly concerns?: (config: Partial<Config>) => boolean;
  /**
   * Builds the charts from the reducer's state.
   * @param time the time of the event under the playhead
   * @param work returns the counts and delays of the protocol's requests or messages
   */
  read(
    value: Value,
    time: Nanoseconds,
    worldView: WorldView,
    work: () => AccountReading,
    report: () => WorkReport,
  ): Partial<ChartReading>;
}
