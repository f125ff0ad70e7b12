import type { LinkId, NodeId } from '../topology.ts';
import type { TextRef } from './view.ts';

/** Nodes told in a row by their names, each with what is said of it: `HSTN 902, IPLS 548`. */
export type NodeList = readonly { readonly node: NodeId; readonly value?: number }[];

/** One cell of a table: a plain value, or one with the node it names (so that pointing at it lights the node). */
export type Cell = {
  readonly value: string | number | null;
  /** Stands before the value. */
  readonly nodes?: NodeList;
  readonly node?: NodeId;
  /** `was` is struck through, `code` set in the monospaced face. */
  readonly style?: 'was' | 'strong' | 'code' | 'muted';
};

export type Field = {
  /** The key of a text, or an identifier of the protocol. */
  readonly name: string | TextRef;
  readonly was?: string;
  /** A string is shown as it is, like that of a cell: it may be a name that somebody has given. */
  readonly value: string | TextRef;
  readonly nodes?: NodeList;
  readonly hand?: boolean;
};

/**
 * What the inspector shows of a process. The vocabulary is closed: a new kind is one member here and one file there.
 */
export type Panel =
  | {
      readonly kind: 'table';
      readonly id: string;
      readonly title: TextRef;
      readonly aside?: TextRef;
      readonly columns: readonly { readonly title: string; readonly align?: 'end' }[];
      readonly rows: readonly { readonly cells: readonly Cell[]; readonly highlight?: boolean }[];
    }
  | {
      /**
       * A shortest-path tree: `links` are drawn heavy on the stage while its node is selected, distances beside the
       * nodes.
       */
      readonly kind: 'tree';
      readonly id: string;
      readonly title: TextRef;
      readonly aside?: TextRef;
      readonly root: NodeId;
      readonly links: readonly LinkId[];
      /** In the order in which they were settled. */
      readonly settled: readonly { readonly node: NodeId; readonly distance: number; readonly current?: boolean }[];
    }
  | {
      readonly kind: 'fields';
      readonly id: string;
      readonly title: TextRef;
      readonly aside?: TextRef;
      readonly fields: readonly Field[];
    }
  | {
      /** A replicated log, newest entry first; a line is drawn above the newest committed entry. */
      readonly kind: 'log';
      readonly id: string;
      readonly title: TextRef;
      readonly aside?: TextRef;
      readonly entries: readonly { readonly index: number; readonly term: number; readonly command: string }[];
      /** What stands before the number of a term: `T`, where nothing is said. */
      readonly sign?: string;
      readonly commitIndex: number;
      readonly lastApplied: number;
      /** What a snapshot has replaced: everything up to this index; 0 without one. */
      readonly snapshotIndex: number;
    }
  | {
      /** A hash ring: whose each arc is, and where keys lie on it. Places are turns from the top, 0 to 1, clockwise. */
      readonly kind: 'hash-ring';
      readonly id: string;
      readonly title: TextRef;
      readonly aside?: TextRef;
      /** An arc belongs to the node at its end. In ascending order. */
      readonly points: readonly { readonly at: number; readonly node: NodeId }[];
      readonly keys: readonly PlacedKey[];
    }
  | {
      /** A lookup table such as Maglev's: whose each entry is. */
      readonly kind: 'hash-table';
      readonly id: string;
      readonly title: TextRef;
      readonly aside?: TextRef;
      readonly size: number;
      /**
       * Whose each cell is; a table of more than 512 entries is shown in cells of several, by whose most of them are.
       */
      readonly owners: readonly NodeId[];
      /** The same before the set of servers changed last; null where it did not. */
      readonly ownersBefore: readonly NodeId[] | null;
      readonly keys: readonly PlacedKey[];
    };

/**
 * A key, where it lies (a turn of the ring, or the part of the table), whose it is, and whose it was before the set of
 * servers changed last.
 */
export type PlacedKey = { readonly key: string; readonly at: number; readonly node: NodeId; readonly was?: NodeId };
