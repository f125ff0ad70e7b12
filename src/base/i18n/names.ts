import { createContext } from 'react';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import { formatNumber } from './format.ts';
import { isolated } from './isolate.ts';

/** Maps the ids of nodes and links to their display names. */
export type DisplayNames = {
  /** The short label drawn in the node: `DNVR`. */
  readonly node: (id: NodeId) => string;
  /** `Denver–Kansas City`. */
  readonly link: (id: LinkId) => string;
  /** The scenario, which knows the names and units of its settings. */
  readonly scenario?: () => Scenario;
  /** Highlights a node on the stage while its name is hovered; null clears the highlight. */
  readonly light?: (id: NodeId | null) => void;
};

/** The fallback without a network: ids serve as names. */
export const plainNames: DisplayNames = { node: (id) => id, link: (id) => id };

/** The display names of the run that a component describes. */
export const NamesContext = createContext<DisplayNames>(plainNames);

/** Slots that hold the id of a node, or ids of nodes. Inside `<n>` every slot does. */
const nodeSlots: ReadonlySet<string> = new Set([
  'node',
  'nodes',
  'to',
  'via',
  'from',
  'origin',
  'neighbour',
  'neighbours',
  'source',
  'destination',
  'path',
  'a',
  'b',
  'peer',
  'client',
  'helpers',
  'voters',
  'votersOld',
]);

/** Slots that hold the id of a link. */
const linkSlots: ReadonlySet<string> = new Set(['link', 'links']);

/**
 * A slot's text: ids become names, lists are joined by commas, an empty value is a dash. An unknown slot is printed as
 * written, so that the mistake is noticed.
 */
export function slotText(slot: string, args: NoteArgs, names: DisplayNames, insideNode = false): string {
  const value = args[slot];
  if (value === undefined) return `{${slot}}`;
  if (value === null || (Array.isArray(value) && value.length === 0)) return '–';
  const called = (item: string): string => {
    if (insideNode || nodeSlots.has(slot)) return isolated(names.node(item));
    // A packet's id is its sender's id, a dot and a number.
    if (slot === 'packet') return item.replace(/^.+(?=\.\d+$)/, (sender) => isolated(names.node(sender)));
    return isolated(linkSlots.has(slot) ? names.link(item) : item);
  };
  if (typeof value === 'string') return called(value);
  if (typeof value === 'number') return Number.isInteger(value) ? String(value) : formatNumber(value);
  return Array.isArray(value) ? value.map((item) => (item === null ? '–' : called(item))).join(', ') : String(value);
}
