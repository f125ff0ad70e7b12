import type { LinkId, NodeId } from '../topology.ts';
import type { SearchSteps } from './search-steps.ts';
import type { TextRef } from './process-view.ts';

/** A list of nodes with optional values, shown in one line: `HSTN 902, IPLS 548`. */
export type NodeList = readonly { readonly node: NodeId; readonly value?: number }[];

/** One cell of an inspector table. With `node`, hovering over the cell highlights that node in the network diagram. */
export type Cell = {
  readonly value: string | number | null;
  /** `value` is a translation key, not literal text. */
  readonly isText?: true;
  /** Nodes to list in the cell, before its value. */
  readonly nodes?: NodeList;
  readonly node?: NodeId;
  /** `was` marks an old value and is struck through; `code` is monospaced. */
  readonly style?: 'was' | 'strong' | 'code' | 'muted';
};

/** One row of a `fields` panel. `was` is the previous value. */
export type Field = {
  /** The field's label: a translation key, or an identifier from the protocol. */
  readonly name: string | TextRef;
  readonly was?: string;
  /** The old value, if the node's last event changed the field. Shown as old → new. */
  readonly changedFrom?: string;
  /**
   * The field's value. A string is shown literally and never translated, because the string may be a user's name for
   * something.
   */
  readonly value: string | TextRef;
  readonly nodes?: NodeList;
};

/**
 * A section of the inspector for one process. To add a kind of panel, add a member to `PanelContent` and a case to
 * the inspector.
 */
export type Panel = { readonly id: string; readonly title: TextRef; readonly aside?: TextRef } & PanelContent;

type PanelContent =
  | {
      readonly kind: 'table';
      readonly columns: readonly { readonly title: string; readonly align?: 'end' }[];
      readonly rows: readonly { readonly cells: readonly Cell[]; readonly highlight?: boolean }[];
    }
  | {
      /**
       * A shortest-path tree. While its node is selected, the network diagram draws `links` in bold, and each node's
       * distance beside that node.
       */
      readonly kind: 'tree';
      readonly root: NodeId;
      readonly links: readonly LinkId[];
      /** The nodes in the order in which the algorithm settled them. */
      readonly settled: readonly { readonly node: NodeId; readonly distance: number; readonly current?: boolean }[];
    }
  | {
      readonly kind: 'steps';
      readonly table: SearchSteps;
    }
  | {
      readonly kind: 'fields';
      readonly fields: readonly Field[];
    }
  | {
      /** A replicated log, newest entry first; a line is drawn above the newest committed entry. */
      readonly kind: 'log';
      readonly entries: readonly { readonly index: number; readonly term: number; readonly command: string }[];
      /** The letter shown before each term number, as in `T3`. Default: `T`. */
      readonly sign?: string;
      readonly commitIndex: number;
      readonly lastApplied: number;
      /** The last index that a snapshot has replaced; 0 without a snapshot. */
      readonly snapshotIndex: number;
    }
  | {
      /**
       * A hash ring with the owner of each arc and the position of each key. Positions are fractions of a turn,
       * clockwise from the top.
       */
      readonly kind: 'hash-ring';
      /** The ring's points in ascending order. An arc belongs to the node at the arc's end. */
      readonly points: readonly { readonly at: number; readonly node: NodeId }[];
      readonly keys: readonly PlacedKey[];
    }
  | {
      /** A lookup table such as Maglev's, with the owner of each entry. */
      readonly kind: 'hash-table';
      readonly size: number;
      /**
       * The server that owns each drawn cell of the lookup table. In a table of more than 512 entries a cell covers
       * several entries, and shows their most frequent owner.
       */
      readonly owners: readonly NodeId[];
      /** The owner of each table cell before the last change to the set of servers; null if there was no change. */
      readonly ownersBefore: readonly NodeId[] | null;
      readonly keys: readonly PlacedKey[];
    };

/**
 * A key on a hash ring or in a lookup table: its position (0 to 1), its owner, and its owner before the last change to
 * the set of servers.
 */
export type PlacedKey = { readonly key: string; readonly at: number; readonly node: NodeId; readonly was?: NodeId };

/** @param key the text key of the title */
export function fieldsPanel(id: string, key: TextRef['key'], fields: readonly Field[]): Panel {
  return { kind: 'fields', id, title: { key }, fields };
}
