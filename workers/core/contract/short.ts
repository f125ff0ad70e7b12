/** What the page's editor needs to edit a scenario in its short form: the concise format that users write. */
import type { Source } from '../model/scenario.ts';
import type { Fields, Shape } from '../model/setting.ts';
import type { NodeId } from '../model/topology.ts';
import type { Json } from '../util/json.ts';
import type { PartsByNode, PlacedProblem } from './run.ts';

/** Setting declarations with their functions removed, because `postMessage` cannot send functions to the page. */
export type Declarations = { readonly [name: string]: Shape & { readonly default: Json } };

/**
 * A kind of component in the system editor, such as a service or a load balancer. `settings` is ordered by how often
 * each is used. `arrows` lists, for each kind of outgoing connection, the kinds of component that it may lead to.
 */
export type KindOfPart = {
  readonly name: string;
  /** An SVG path in a square of 16 units. */
  readonly icon: string;
  /** The tint of its cards. */
  readonly hue?: string;
  readonly settings: Declarations;
  /** The setting for the number of instances, if it is not `count`. */
  readonly countedBy?: string;
  readonly arrows: { readonly [arrow: string]: readonly string[] };
  /** Components of this kind pass each request on unchanged, as a load balancer does. */
  readonly forwards?: true;
  /**
   * For components whose work is a list of steps, such as services: the options of a step that calls another component.
   */
  readonly callOptions?: Fields;
  /**
   * If components of this kind can autoscale: the autoscaler's settings, which are written in place of a fixed `count`.
   */
  readonly autoscaling?: Declarations;
};

export type ShortForm = Required<Source> & {
  /** The errors that keep the system from running. An unfinished system stays open for editing. */
  readonly problems: readonly PlacedProblem[];
  /** The nodes created for each component (`part`), with their regions. Empty while the scenario has errors. */
  readonly instances: readonly {
    readonly id: NodeId;
    readonly part: string;
    readonly region: string | null;
    readonly isControlPlane?: true;
    readonly isMonitor?: true;
  }[];
  /** For each component, the character offsets of its definition in the scenario's text. */
  readonly ranges: { readonly [part: string]: readonly [from: number, to: number] };
  readonly kinds: readonly KindOfPart[];
  readonly parts: PartsByNode;
};
