import type { InEachLanguage } from './language.ts';
import type { Json, JsonObject } from '../../util/json.ts';
import type { Panel } from './panel.ts';
import type { Version, View } from './view.ts';

/** How a kind of message looks: shape and hue say what it is, hollow says that it answers. */
export type MessageGlyph = {
  readonly shape: 'square' | 'triangle' | 'hexagon' | 'diamond' | 'circle' | 'dot';
  readonly hue: 'blue' | 'orange' | 'teal' | 'violet' | 'slate';
  readonly hollow?: boolean;
  /** How its way is drawn in the space-time diagram; solid where nothing is said, short dashes for what is hollow. */
  readonly line?: 'solid' | 'dashed' | 'dotted' | 'dash-dot';
};

/**
 * What a message's glyph also shows: white bars for the entries that it carries, a stroke through a refusal, a smaller
 * glyph where it carries nothing, the number of the attempt from the second on.
 */
export type MessageMarks = {
  readonly entries?: number;
  readonly refused?: boolean;
  readonly small?: boolean;
  readonly attempt?: number;
};

/**
 * A kind of node. The page knows none by its name: it draws what stands here, and a process's view says what it is
 * (`View.glyph`).
 */
export type NodeKind = {
  /** The key of its name. */
  readonly name: string;
  /**
   * A `tag` is as broad as its label. A `disc` is large: around it there is room for a timer, and beside it for its
   * role, its log and a few words. A `box` shows what it works on, and before it stand those who wait (`View.line`). A
   * `frame` holds queues (`View.queues`).
   */
  readonly outline: 'tag' | 'disc' | 'circle' | 'diamond' | 'box' | 'frame';
  /** Where there are nodes of several columns, the network is laid out in these, from left to right. */
  readonly column?: number;
  /** They stand side by side in the place of their column, and not one below the other. */
  readonly abreast?: true;
  /** Nothing passes through it to others. */
  readonly end?: true;
  /**
   * The setting that names this node, or lists these nodes; all that no such setting names are of the kind without one.
   */
  readonly setting?: string;
};

/**
 * How a role looks: a filled disc, a dashed ring, or an open disc; it wears the hue of what it says. Its lifeline
 * follows.
 */
export type RoleAppearance = {
  readonly look: 'solid' | 'dashed' | 'open';
  readonly hue: MessageGlyph['hue'];
  /** Who has it leads the others, as long as a majority of the voters can be reached. */
  readonly leads?: true;
};

/** A request that a person may make of a process. Its name is the text `ask.ID`. */
export type Ask = {
  readonly id: string;
  /** What has to be said: a text, or a node that runs the same protocol. Their names are the texts `ask.field.NAME`. */
  readonly fields: readonly { readonly name: string; readonly kind: 'text' | 'node' }[];
  /** Whether it means anything to a process that is shown like this. */
  offered(view: View): boolean;
  /** @param values by the names of the fields; empty where nothing was typed */
  request(values: { readonly [name: string]: string }): Json;
};

/**
 * A task under "Break it": violate an invariant, or bring a node into a role with a single crash and no other fault.
 * The text ID says what to do, and `ID.answer` how, or why it cannot be done.
 */
export type Challenge = { readonly id: string } & (
  | { readonly violates: string }
  | { readonly roleAfterOneCrash: string }
);

/**
 * What the page shows of a protocol by itself, as data and pure selectors: the looks and the weights. `view.ts` of a
 * protocol exports it.
 */
export interface ProtocolAppearance<Message, Request = Json> {
  /** How its name is written in every language, where a capital letter is not all: `ZooKeeper`, `TCP`. */
  readonly spelling?: string;
  /** What a scenario that runs it is said to be about; without it, what its family is called. */
  readonly title?: InEachLanguage;
  /** It tells again what happened elsewhere: its runs can be looked at, and nothing can be done to them. */
  readonly recorded?: true;
  /** The kinds of nodes that it makes, by the names that its views give them. */
  readonly nodes?: { readonly [glyph: string]: NodeKind };
  /** The term that a view tells of, a number that goes up with each new leader. */
  readonly termOf?: (view: View) => number | undefined;
  /** What it calls a term, where that has another name: a text with the slot `term`. */
  readonly termName?: string;
  /** What a link costs matters to it, and is shown of each link. */
  readonly costs?: true;
  /** A node that is added while it runs takes part without anybody being told of it. */
  readonly admitsNodes?: true;
  /** By what messages are called. */
  readonly glyphs: { readonly [name: string]: MessageGlyph };
  /** How a message looks, where that does not depend on its name. */
  readonly glyph?: (message: Message) => MessageGlyph;
  /** What a message says besides its name, in a line; without it, all its fields. */
  readonly line?: (message: Message) => string;
  /** What a message is called where that is not its kind; the same in every language. */
  readonly called?: (message: Message) => string;
  /** The versions that a message carries, if it is one that spreads something. */
  readonly versionsIn: (message: Message) => readonly Version[];
  /** What is drawn on the glyph of this message, where a protocol's messages of one kind differ. */
  readonly marks?: (message: Message) => MessageMarks;
  readonly roles?: { readonly [role: string]: RoleAppearance };
  /** Of a protocol that carries others: the message that this one has in it. */
  readonly holds?: (message: Message) => { readonly process: string; readonly message: Json } | undefined;
  /** Where its messages are carried, they are seen in the place of what carries them. */
  readonly seenThrough?: true;
  /** Its charts say more than what its nodes do over time: the drawer opens there. */
  readonly opensAtCharts?: true;
  /** Its views tell of connections, byte by byte (`View.stream`). */
  readonly streams?: true;
  /** It keeps promises on a disk, so the menu offers crashes that lose data. Implied where a view has a strip. */
  readonly remembers?: true;
  /** What a person may ask of a process, in the order in which it is offered. */
  readonly asks?: readonly Ask[];
  readonly challenges?: readonly Challenge[];
  /** A request in a few characters that are the same in every language. */
  readonly requestText?: (request: Request) => string;
  /** What a receiver has of the same kind as a field of a message, to be shown beside it. */
  readonly compares?: { readonly [field: string]: (receiver: View) => number | undefined };
  /**
   * Whether, so configured, its clients ask again only when they are answered (a closed loop): two runs side by side
   * then cannot get the same requests.
   */
  readonly asksOnAnswers?: (config: JsonObject) => boolean;
  /**
   * Whether, so configured, its ends draw tickets (`View.ticket`): they then stand in a row below their line, and all
   * others below them.
   */
  readonly drawsTickets?: (config: JsonObject) => boolean;
  /**
   * Every note the protocol can write: how heavy it is when one sentence must be chosen (0 to 100), and the slots it
   * fills.
   */
  readonly notes: { readonly [key: string]: NoteKind };
  /** Settings that can be changed while a run plays and are times (ns). */
  readonly times?: readonly string[];
}

/** Notes from this weight on are moments of a run: worth being read while it plays, and listed. */
export const MOMENT_WEIGHT = 80;

export type NoteKind = {
  readonly weight: number;
  readonly slots: readonly string[];
  /**
   * What its argument `form` may be, with the slots that are filled only then: the texts KEY.sentence_FORM and
   * KEY.why_FORM serve where they exist.
   */
  readonly forms?: { readonly [form: string]: readonly string[] };
  /**
   * The slots that say what it is about: of two runs side by side, notes of one kind about the same are told together.
   */
  readonly about?: readonly string[];
  /**
   * Then the text KEY.both says what it is about, and KEY.each.VALUE, by the value of this slot, what `{run}` makes of
   * it.
   */
  readonly each?: string;
};

/** With what is made of a state where the simulation runs: the page gets the results and does not carry the code. */
export interface ProtocolView<State, Message, Request = Json> extends ProtocolAppearance<Message, Request> {
  readonly project: (state: State) => View;
  /** Name of the timer whose running out is shown around the node, if any. */
  readonly ring?: (state: State) => string | null;
  readonly panels: (state: State) => readonly Panel[];
}

export type AnyProtocolAppearance = ProtocolAppearance<Json>;
export type AnyProtocolView = ProtocolView<Json, Json>;
