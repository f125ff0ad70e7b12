import type { InEachLanguage } from './language.ts';
import type { Task } from './lesson.ts';
import type { FaultKind } from '../fault.ts';
import type { NoteKinds } from '../note.ts';
import type { Json, JsonObject } from '../../util/json.ts';
import type { Panel } from './panel.ts';
import type { Version, ProcessView } from './process-view.ts';
import type { Members } from '../members.ts';

/** The symbol drawn for a kind of message. Shape and hue identify the kind; a hollow symbol marks a reply. */
export type MessageGlyph = {
  readonly shape: 'square' | 'triangle' | 'hexagon' | 'diamond' | 'circle' | 'dot';
  readonly hue: 'blue' | 'orange' | 'teal' | 'violet' | 'slate';
  readonly hollow?: boolean;
  /** The style of the message's arrow in the space-time diagram. Default: solid, or short dashes for a hollow glyph. */
  readonly line?: 'solid' | 'dashed' | 'dotted' | 'dash-dot';
};

/**
 * Decorations on a message's symbol. `entries`: white bars for the log entries that the message carries. `refused`: a
 * stroke for a refusal. `small`: a smaller symbol for an empty message. `attempt`: the attempt number, shown from 2 on.
 */
export type MessageMarks = {
  readonly entries?: number;
  readonly refused?: boolean;
  readonly small?: boolean;
  readonly attempt?: number;
};

/** How the page draws a kind of node. `ProcessView.glyph` selects the kind; the page knows no kind by name. */
export type NodeKind = {
  /** The translation key of this node kind's name. */
  readonly name: string;
  /**
   * The node's shape. A `tag` is as wide as its label. A `disc` is large, with room for a timer ring, a role and a log.
   * A `box` shows requests in service and waiting (`ProcessView.line`). A `frame` holds queues (`ProcessView.queues`).
   */
  readonly outline: 'tag' | 'disc' | 'circle' | 'diamond' | 'box' | 'frame';
  /** Tells frames apart: a `cylinder` has a lid, and a `chip` has pins. */
  readonly look?: 'cylinder' | 'chip';
  /** The layout column for nodes of this kind. A network with several columns is drawn from left to right. */
  readonly column?: number;
  /**
   * Places nodes of this kind side by side instead of stacking them. With `where-low`, only if the diagram is short of
   * vertical space.
   */
  readonly abreast?: true | 'where-low';
  /** The node's box is drawn wider, to leave room for its load-balancing weight. */
  readonly weighted?: true;
  /** Nodes of this kind are end hosts, and forward no packets. */
  readonly end?: true;
  /** Nodes of this kind only offer work, so their failure is no weak spot of a design. */
  readonly offersWork?: true;
  /** Nodes of this kind manage others, so their links carry no calls. */
  readonly isControlPlane?: true;
  /**
   * The protocol setting, or the settings, that list the nodes of this kind. Nodes that appear in no such list get the
   * protocol's default kind, which is the kind without a `setting`.
   */
  readonly setting?: string | readonly string[];
};

/**
 * How a node with a role is drawn: as a filled disc, a dashed ring or an open disc, in a hue. The node's lifeline in
 * the space-time diagram matches.
 */
export type RoleAppearance = {
  readonly look: 'solid' | 'dashed' | 'open';
  readonly hue: MessageGlyph['hue'];
  /** A node with this role is a leader, as long as the node can reach a majority of the voters. */
  readonly leads?: true;
};

/**
 * A request that the user can send to a process from the inspector panel. Its label's translation key is `ask.<id>`.
 */
export type Ask = {
  readonly id: string;
  /**
   * The request's input fields: free text, or a choice among the nodes that run the same protocol. A field's label has
   * the translation key `ask.field.<name>`.
   */
  readonly fields: readonly { readonly name: string; readonly kind: 'text' | 'node' }[];
  /** Whether to offer the request, given the displayed state of the process. */
  offered(view: ProcessView): boolean;
  /**
   * Builds the request.
   * @param values the inputs by field name; an empty string for an empty field
   */
  request(values: { readonly [name: string]: string }): Json;
};

/**
 * A challenge in the page's "Break it" list. All interventions of the run count towards it, including the scenario's
 * own. The translation key `<id>` states the task, and `<id>.answer` gives the solution or explains why there is none.
 */
export type Challenge = Task & { readonly id: string };

/** How the page draws a protocol, as data and pure functions. `appearance.ts` in the protocol's folder exports this. */
export interface ProtocolAppearance<Message, Request = Json> {
  /**
   * The spelling of the protocol's name in all languages, if capitalising the name is not enough: `ZooKeeper`, `TCP`.
   */
  readonly spelling?: string;
  /** The topic shown as a label on scenarios that run this protocol. Default: the name of the protocol's family. */
  readonly title?: InEachLanguage;
  /** The protocol only replays a packet capture, so its runs accept no interventions. */
  readonly recorded?: true;
  /**
   * How to draw each of the protocol's kinds of node. A process selects its kind by returning the key as `ProcessView.glyph`.
   */
  readonly nodes?: { readonly [glyph: string]: NodeKind };
  /**
   * Reads the term from a process's displayed state. As in Raft, a term is a number that rises with each new leader.
   */
  readonly termOf?: (view: ProcessView) => number | undefined;
  /**
   * The translation key of the protocol's own word for a term, such as "view" or "epoch". The text has a `{term}`
   * placeholder.
   */
  readonly termName?: string;
  /** The protocol uses link costs, so the page shows each link's cost. */
  readonly costs?: true;
  /** How nodes join and leave. `config` may lack the defaults. */
  readonly members?: (config: JsonObject) => Members;
  /** The symbol drawn for each kind of message, by message name. */
  readonly glyphs: { readonly [name: string]: MessageGlyph };
  /**
   * For a protocol that does not declare its kinds of message, such as a user's algorithm: a palette of symbols,
   * assigned to the kinds in order of first use.
   */
  readonly glyphsInTurn?: readonly MessageGlyph[];
  /** Picks the symbol for a message, for protocols in which the message's name alone does not decide it. */
  readonly glyph?: (message: Message) => MessageGlyph;
  /** A one-line summary of a message. Default: all fields. */
  readonly line?: (message: Message) => string;
  /** The display name of a message, which is never translated. Default: the message's `kind`. */
  readonly called?: (message: Message) => string;
  /** The few characters that follow a message's name on the stage, such as its ballot. The same in all languages. */
  readonly detail?: (message: Message) => string;
  /** The versioned items, such as link-state advertisements, that a message spreads. Default: none. */
  readonly versionsIn?: (message: Message) => readonly Version[];
  /** The decorations to draw on a message's symbol, such as its retry number. */
  readonly marks?: (message: Message) => MessageMarks;
  readonly roles?: { readonly [role: string]: RoleAppearance };
  /** For a transport protocol such as TCP: extracts the higher protocol's message that this message carries. */
  readonly holds?: (message: Message) => { readonly process: string; readonly message: Json } | undefined;
  /**
   * When this protocol runs over a transport such as TCP, the page draws its messages instead of the transport's
   * packets.
   */
  readonly seenThrough?: true;
  /**
   * The protocol only generates test traffic for the layer below, as probes do for routing. The page then starts with
   * both layers visible.
   */
  readonly workload?: true;
  /**
   * When the user steps through the run, messages and timers that write no note are skipped, such as heartbeats and
   * empty fetches. Nothing is skipped while all protocol layers are visible.
   */
  readonly stepsAtNotes?: true;
  /** Periodic timers, which no message would have cancelled: "Why?" never blames a lost packet for them. */
  readonly fixedTimers?: readonly string[];
  /** The page's drawer opens on the charts tab instead of the activity timeline. */
  readonly opensAtCharts?: true;
  /** The real system or standard that the protocol follows, with its version: `Kafka 4.0`. */
  readonly models?: string | ((config: JsonObject) => string);
  /** The protocol's processes report the state of a byte stream for drawing (`ProcessView.stream`), as TCP does. */
  readonly streams?: true;
  /**
   * The protocol depends on its disk, so the node's menu offers crashes that lose data. Implied for a process that
   * displays a log (`ProcessView.strip`).
   */
  readonly remembers?: true;
  /**
   * Faults that the protocol does not promise to survive. Random fault injection (a hunt) uses them only on request.
   */
  readonly fatalFaults?: readonly FaultKind[];
  /** All link latencies come from one setting, so the network diagram does not label each link with its latency. */
  readonly hidesLatency?: true;
  /** The requests that the user can send to a process from the inspector panel, in display order. */
  readonly asks?: readonly Ask[];
  readonly challenges?: readonly Challenge[];
  /** A short text for a request, the same in all languages. */
  readonly requestText?: (request: Request, nameOf?: (node: string) => string) => string;
  /**
   * The data that a client request writes; null if the request is not a write. The page shows this data as a label on
   * the server, because a scripted request has no client node on which to draw it.
   */
  readonly clientWrites?: (request: Request) => string | null;
  /**
   * Maps a message field, such as `term`, to a function that reads the receiver's own value of that field. The
   * inspector shows the two values side by side.
   */
  readonly compares?: { readonly [field: string]: (receiver: ProcessView) => number | undefined };
  /**
   * Whether clients with this configuration wait for each answer before the next request (closed loop). If so, two runs
   * that are compared side by side cannot be given identical requests.
   */
  readonly asksOnAnswers?: (config: JsonObject) => boolean;
  /** A run is labelled by its policy, which the user chooses above the network diagram. */
  readonly hasPolicy?: true;
  /**
   * Whether clients with this configuration take numbered tickets and wait in line, as for a lock. The page then draws
   * the tickets on top, the clients in a row below them, and all other nodes below the clients.
   */
  readonly drawsTickets?: (config: JsonObject) => boolean;
  /** The protocol's folder has a `pseudocode.ts`, which the page loads when the panel is shown. */
  readonly pseudocode?: true;
  /** Declares every kind of note (a structured log message, shown as a caption) that the protocol can write, by key. */
  readonly notes: NoteKinds;
  /** The names of the settings that are durations (ns), among those that can be changed during a run. */
  readonly times?: readonly string[];
}

/**
 * A note of at least this weight is a highlight of the run: its caption stays longer during playback, and the drawer
 * lists it.
 */
export const MOMENT_WEIGHT = 80;

/**
 * A note of at least this weight is important: the last such note marks the end of the interesting part of a run. Notes
 * of lower weight may recur for ever.
 */
export const STORY_WEIGHT = 30;

/**
 * A protocol's appearance, plus the functions that turn a process's state into what the page draws: a summary for the
 * diagram (`project`) and inspector panels. These functions run in the worker, so the page does not load their code.
 */
export interface Presenter<State, Message, Request = Json> extends ProtocolAppearance<Message, Request> {
  readonly project: (state: State) => ProcessView;
  /** The name of the timer whose countdown is drawn as a ring around the node, if any. */
  readonly ring?: (state: State) => string | null;
  readonly panels: (state: State) => readonly Panel[];
}

export type AnyProtocolAppearance = ProtocolAppearance<Json>;
export type AnyPresenter = Presenter<Json, Json>;
