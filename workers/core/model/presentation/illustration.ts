/** Pictures that show an algorithm's reason at one event. Each is a view on the stage with the name of its `kind`. */
import type { LinkId, NodeId } from '../topology.ts';
import type { Diagram } from './diagram.ts';
import type { TextRef } from './view.ts';

export type Illustration = Majorities | Turns | RouterMaps | Queues | Diagram;

export type DrawnNode = { readonly node: NodeId; readonly isUp: boolean };

/** The servers that back one decision, such as a value or a leader. */
export type Quorum = {
  readonly members: readonly NodeId[];
  readonly title: TextRef;
  /** The node that collects them, with what it wants. `gaveUp` is what it wanted before a member told it better. */
  readonly asker: DrawnNode & { readonly wants: TextRef; readonly gaveUp?: TextRef };
};

/** An earlier and a later quorum among the same servers, which are safe as long as they must share one. */
export type Majorities = {
  readonly kind: 'majorities';
  /** `of`: the quorum whose decision the server holds. `says`: a word on the server, such as its refusal. */
  readonly servers: readonly (DrawnNode & {
    readonly holds: TextRef;
    readonly of: 'earlier' | 'later' | null;
    readonly says?: TextRef;
  })[];
  readonly needed: number;
  readonly earlier: Quorum | null;
  readonly later: Quorum | null;
  /** What has gone wrong, since the two share no server. */
  readonly conflict?: TextRef;
};

/** A balancer's latest choice, with what it decided by. */
export type Turns = {
  readonly kind: 'turns';
  readonly balancer: DrawnNode;
  readonly servers: readonly (DrawnNode & {
    /** The policy's arithmetic for this server, and the credit that it comes to. */
    readonly sum: string | null;
    readonly credit: number | null;
    /** Why the balancer leaves the server out. */
    readonly out: TextRef | null;
    /** The requests that wait or are being served. */
    readonly queue: number;
    /** How long it needs for a request; null while it is down. */
    readonly speed: TextRef | null;
  })[];
  /** What the column of sums holds. */
  readonly heading: TextRef | null;
  /** The number of the latest request; null before the first. */
  readonly request: number | null;
  /** The servers of the latest requests, oldest first, and how many places the row has. */
  readonly order: readonly NodeId[];
  readonly places: number;
  /** The arithmetic that concerns no single server, or follows the choice. */
  readonly rule: TextRef | null;
};

/** A link of a router's map: as it is, still there although it is `gone`, or `missing` although it works. */
export type MappedLink = {
  readonly link: LinkId;
  readonly cost: number;
  readonly state: 'right' | 'gone' | 'missing' | 'other-cost';
};

/** Each router's own map of the network, and the routes by which it forwards. */
export type RouterMaps = {
  readonly kind: 'maps';
  readonly routers: readonly (DrawnNode & {
    readonly links: readonly MappedLink[];
    /** `isStale`: the route begins with a link that is no longer on the map. */
    readonly routes: readonly {
      readonly to: NodeId;
      readonly via: readonly NodeId[];
      readonly cost: number;
      readonly isStale: boolean;
    }[];
  })[];
};

/** One item in a row. With the same `id` it moves from row to row. */
export type QueueItem = {
  readonly id: string;
  readonly text: string;
  /** Written below the item, such as its offset. */
  readonly note?: TextRef | number;
  /** `pale`: done with. `open`: expected, or waiting for its turn. `failed`: lost or dead. */
  readonly look: 'solid' | 'pale' | 'open' | 'failed';
  /** The node that the item stands for has crashed. */
  readonly isDown?: boolean;
  /** The items of the same row that this one waits for, by their ids. */
  readonly watches?: readonly string[];
};

export type QueueRow = {
  readonly title: TextRef;
  /** The place of its colour, or the name by which the page colours it everywhere; null for grey. */
  readonly hue: number | string | null;
  /** Oldest first. A view without room for all leaves out those at the end that is not `kept`. */
  readonly items: readonly QueueItem[];
  readonly kept: 'oldest' | 'newest';
  /** The number of items, with those that are not listed. */
  readonly count: number;
  readonly readers?: readonly DrawnNode[];
  /** The row shows why the others change, and so waits while a lesson asks for a prediction. */
  readonly isReason?: true;
};

/** Rows of items: the partitions of a topic, the messages in each state, the line for a lock. */
export type Queues = {
  readonly kind: 'queues';
  readonly rows: readonly QueueRow[];
  /** Who adds items, and the arithmetic by which the latest went to the row with the index `row`. */
  readonly source?: DrawnNode & { readonly sums: readonly TextRef[]; readonly row: number | null };
  /** Readers without a row, and why. */
  readonly idle?: { readonly nodes: readonly DrawnNode[]; readonly why: TextRef };
};
