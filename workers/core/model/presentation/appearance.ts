import type { InEachLanguage } from './language.ts';
import type { Task } from './lesson.ts';
import type { FaultKind } from '../fault.ts';
import type { Json, JsonObject } from '../../util/json.ts';
import type { Panel } from './panel.ts';
import type { Version, View } from './view.ts';

/** The glyph of a kind of message. Shape and hue identify the kind; a hollow glyph marks a reply. */
export type MessageGlyph = {
  readonly shape: 'square' | 'triangle' | 'hexagon' | 'diamond' | 'circle' | 'dot';
  readonly hue: 'blue' | 'orange' | 'teal' | 'violet' | 'slate';
  readonly hollow?: boolean;
  /** The style of the message's arrow in the space-time diagram. Default: solid, or short dashes for a hollow glyph. */
  readonly line?: 'solid' | 'dashed' | 'dotted' | 'dash-dot';
};

/**
 * Decorations of one message's glyph: white bars for log `entries`, a stroke if `refused`, a `small` glyph for an empty
 * message, and the number of the `attempt` from the second on.
 */
export type MessageMarks = {
  readonly entries?: number;
  readonly refused?: boolean;
  readonly small?: boolean;
  readonly attempt?: number;
};

/** How the page draws a kind of node. `View.glyph` selects the kind; the page knows no kind by name. */
export type NodeKind = {
  /** The text key of the kind's name. */
  readonly name: string;
  /**
   * The node's shape. A `tag` is as wide as its label. A `disc` is large, with room for a timer ring, a role and a log.
   * A `box` shows requests in service and waiting (`View.line`). A `frame` holds queues (`View.queues`).
   */
  readonly outline: 'tag' | 'disc' | 'circle' | 'diamond' | 'box' | 'frame';
  /** The column of this kind of node. A network with several columns is laid out from left to right. */
  readonly column?: number;
  /** Nodes of this kind are placed side by side instead of one below the other: always, or on a low stage. */
  readonly abreast?: true | 'where-low';
  /** A box of this kind is wider, with room for a weight (`LaneChoice.weights`). */
  readonly weighted?: true;
  /** Nodes of this kind are end hosts, and forward no packets. */
  readonly end?: true;
  /**
   * The setting that names or lists the nodes of this kind. Nodes that no such setting names belong to the kind without
   * a setting.
   */
  readonly setting?: string;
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

/** A request that the inspector offers to send to a process. The label is the text `ask.ID`. */
export type Ask = {
  readonly id: string;
  /** The input fields: a text, or a node that runs the same protocol. The labels are the texts `ask.field.NAME`. */
  readonly fields: readonly { readonly name: string; readonly kind: 'text' | 'node' }[];
  /** Whether the request applies to a process with this view. */
  offered(view: View): boolean;
  /**
   * Builds the request.
   * @param values the inputs by field name; an empty string for an empty field
   */
  request(values: { readonly [name: string]: string }): Json;
};

/**
 * A task under "Break it", which counts all interventions of a run, also the scenario's own.
 * The text `ID` states the task, and `ID.answer` gives the solution or explains why there is none.
 */
export type Challenge = Task & { readonly id: string };

/** How the page draws a protocol, as data and pure functions. `view.ts` in the protocol's folder exports this. */
export interface ProtocolAppearance<Message, Request = Json> {
  /**
   * The spelling of the protocol's name in all languages, if capitalising the name is not enough: `ZooKeeper`, `TCP`.
   */
  readonly spelling?: string;
  /** The topic label of scenarios that run this protocol. Default: the family's name. */
  readonly title?: InEachLanguage;
  /** The protocol replays a capture: its runs accept no interventions. */
  readonly recorded?: true;
  /** The protocol's kinds of node, by `View.glyph`. */
  readonly nodes?: { readonly [glyph: string]: NodeKind };
  /** The term in a view: a number that rises with each new leader. */
  readonly termOf?: (view: View) => number | undefined;
  /** The protocol's own word for a term, such as "view" or "epoch": the key of a text with the slot `term`. */
  readonly termName?: string;
  /** The protocol uses link costs, so the page shows each link's cost. */
  readonly costs?: true;
  /** A node that is added during a run joins the protocol without any reconfiguration. */
  readonly admitsNodes?: true;
  /** The glyphs of messages, by message name. */
  readonly glyphs: { readonly [name: string]: MessageGlyph };
  /**
   * For a protocol that declares no kinds of message: a list of glyphs, assigned to the kinds in the order of their
   * first use.
   */
  readonly glyphsInTurn?: readonly MessageGlyph[];
  /** The glyph of a message, if the glyph does not follow from the message's name. */
  readonly glyph?: (message: Message) => MessageGlyph;
  /** A one-line summary of a message. Default: all fields. */
  readonly line?: (message: Message) => string;
  /** The name of a message, if that is not its `kind`. The same in all languages. */
  readonly called?: (message: Message) => string;
  /** The versions that a message spreads (see `View.knows`); empty for other messages. */
  readonly versionsIn: (message: Message) => readonly Version[];
  /** The decorations of one message's glyph. */
  readonly marks?: (message: Message) => MessageMarks;
  readonly roles?: { readonly [role: string]: RoleAppearance };
  /** For a carrier: the message of another protocol inside this message. */
  readonly holds?: (message: Message) => { readonly process: string; readonly message: Json } | undefined;
  /**
   * When a carrier transports this protocol's messages, the page draws these messages instead of the carrier's packets.
   */
  readonly seenThrough?: true;
  /**
   * The protocol only generates traffic for the layer below, as probes do for routing. Both layers are then shown at
   * first.
   */
  readonly workload?: true;
  /**
   * Stepping skips messages and timers that write no note, such as heartbeats and empty fetches, unless all layers are
   * shown.
   */
  readonly stepsAtNotes?: true;
  /** The drawer opens at the charts instead of the activity timeline. */
  readonly opensAtCharts?: true;
  /** The real system or standard that the protocol follows, with its version: `Kafka 4.0`. */
  readonly models?: string | ((config: JsonObject) => string);
  /** The protocol's views describe byte streams (`View.stream`). */
  readonly streams?: true;
  /** The protocol depends on its disk, so the menu offers crashes that lose data. Implied if a view has a `strip`. */
  readonly remembers?: true;
  /** Faults that the protocol does not promise to survive. A hunt injects them only where they are asked for. */
  readonly fatalFaults?: readonly FaultKind[];
  /** The links' latencies follow from one setting, so the stage does not write them on the links. */
  readonly hidesLatency?: true;
  /** The requests that the inspector offers, in order. */
  readonly asks?: readonly Ask[];
  readonly challenges?: readonly Challenge[];
  /** A short text for a request, the same in all languages. */
  readonly requestText?: (request: Request) => string;
  /**
   * The data that a request of the workload writes; null for other requests. The workload's client is not a node, so
   * the stage draws the data as a tag on the server.
   */
  readonly clientWrites?: (request: Request) => string | null;
  /** For a field of a message, the receiver's corresponding value, which the inspector shows beside the field. */
  readonly compares?: { readonly [field: string]: (receiver: View) => number | undefined };
  /**
   * Whether clients with this configuration form a closed loop. Two runs side by side then cannot get the same
   * requests.
   */
  readonly asksOnAnswers?: (config: JsonObject) => boolean;
  /**
   * Whether clients with this configuration queue by ticket (`View.ticket`), as for a lock. The clients are then laid
   * out in a row below the tickets, with all other nodes below the clients.
   */
  readonly drawsTickets?: (config: JsonObject) => boolean;
  /** The protocol's folder has a `pseudocode.ts`, which the page loads when the panel is shown. */
  readonly pseudocode?: true;
  /** Every note that the protocol can write, by key. */
  readonly notes: { readonly [key: string]: NoteKind };
  /** The settings that can be changed during a run and are durations (ns). */
  readonly times?: readonly string[];
}

/**
 * Notes of at least this weight are key moments: the caption shows them longer during playback, and the drawer lists
 * them.
 */
export const MOMENT_WEIGHT = 80;

/**
 * Notes of at least this weight are important, and the last such note ends the interesting part of a run. Lighter notes
 * may recur for ever.
 */
export const STORY_WEIGHT = 30;

/** A kind of note: its weight (0 to 100) when the caption chooses among notes, and the slots that the note fills. */
export type NoteKind = {
  readonly weight: number;
  readonly slots: readonly string[];
  /** The node that writes the note has become the leader, which is a mark on the timeline. */
  readonly leads?: true;
  /**
   * The values of the note's argument `form`, each with its additional slots. The texts `KEY.sentence_FORM` and
   * `KEY.why_FORM` are used where they exist.
   */
  readonly forms?: { readonly [form: string]: readonly string[] };
  /**
   * The slots that identify the note's subject. With two runs side by side, notes with the same key and subject share
   * one caption.
   */
  readonly about?: readonly string[];
  /**
   * The argument in which the notes of the two runs differ. The text `KEY.both` introduces the subject, and
   * `KEY.each.VALUE` describes each run by this argument's value.
   */
  readonly each?: string;
};

/**
 * A protocol's appearance, and the functions that turn a state into a view and panels. These functions run in the
 * worker, so the page does not load their code.
 */
export interface ProtocolView<State, Message, Request = Json> extends ProtocolAppearance<Message, Request> {
  readonly project: (state: State) => View;
  /** The name of the timer that is drawn as a ring around the node, if any. */
  readonly ring?: (state: State) => string | null;
  readonly panels: (state: State) => readonly Panel[];
}

export type AnyProtocolAppearance = ProtocolAppearance<Json>;
export type AnyProtocolView = ProtocolView<Json, Json>;
