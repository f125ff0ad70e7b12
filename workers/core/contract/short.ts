/** A run's scenario in the short form, as the page edits it. */
import type { Source } from '../model/scenario.ts';
import type { Fields, Shape } from '../model/setting.ts';
import type { NodeId } from '../model/topology.ts';
import type { Json } from '../util/json.ts';
import type { PlacedProblem } from './run.ts';

/** Declarations of settings without their functions, so that they can be sent to the page. */
export type Declarations = { readonly [name: string]: Shape & { readonly default: Json } };

/** A kind of part: its settings, the most used first, and the kinds at which each of its arrows may end. */
export type KindOfPart = {
  readonly name: string;
  /** An SVG path in a square of 16 units. */
  readonly icon: string;
  readonly settings: Declarations;
  readonly arrows: { readonly [arrow: string]: readonly string[] };
  /** Parts of this kind pass each request on unchanged, as a balancer does. */
  readonly forwards?: true;
  /** For a kind whose parts may have steps: the options of a step's call. */
  readonly callOptions?: Fields;
  /** For a kind whose `count` may be an autoscaler: the autoscaler's settings. */
  readonly autoscaling?: Declarations;
};

export type ShortForm = Required<Source> & {
  /** The errors that keep the system from running. An unfinished system stays open for editing. */
  readonly problems: readonly PlacedProblem[];
  /** The nodes of each part, with their regions. Empty while there are problems. */
  readonly instances: readonly { readonly id: NodeId; readonly part: string; readonly region: string | null }[];
  /** Where each part stands in the text, as offsets. */
  readonly ranges: { readonly [part: string]: readonly [from: number, to: number] };
  readonly kinds: readonly KindOfPart[];
};
