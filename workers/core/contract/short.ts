/** A run's scenario in the short form, as the page edits it. */
import type { Source } from '../model/scenario.ts';
import type { Fields, Shape } from '../model/setting.ts';
import type { NodeId } from '../model/topology.ts';
import type { Json } from '../util/json.ts';
import type { PlacedProblem } from './run.ts';

/** Settings without what only the worker can call. */
export type Declarations = { readonly [name: string]: Shape & { readonly default: Json } };

/** A kind of part: its settings, the most used first, and the kinds at which each of its arrows may end. */
export type KindOfPart = {
  readonly name: string;
  /** An SVG path in a square of 16 units. */
  readonly icon: string;
  readonly settings: Declarations;
  readonly arrows: { readonly [arrow: string]: readonly string[] };
  /** Its parts pass each request on as it is, as a balancer does. */
  readonly forwards?: true;
  /** Of a kind whose parts may have steps: what a step may say of its call. */
  readonly callOptions?: Fields;
  /** Of a kind whose `count` may be an autoscaler: its settings. */
  readonly autoscaling?: Declarations;
};

export type ShortForm = Required<Source> & {
  /** Why nothing runs: a system is kept while it is unfinished. */
  readonly problems: readonly PlacedProblem[];
  /** The nodes of each part, with their regions. Empty while there are problems. */
  readonly instances: readonly { readonly id: NodeId; readonly part: string; readonly region: string | null }[];
  /** Where each part stands in the text, as offsets. */
  readonly ranges: { readonly [part: string]: readonly [from: number, to: number] };
  readonly kinds: readonly KindOfPart[];
};
