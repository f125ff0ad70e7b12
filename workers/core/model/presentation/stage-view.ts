/** The view that stands on the stage with the network, and shows why. Like wording, it changes no run. */
import type { NodeId } from '../topology.ts';

/** `network` is the network alone. */
export const stageViewKinds = [
  'network',
  'logs',
  'messages',
  'sequence',
  'activity',
  'ring',
  'majorities',
  'turns',
  'maps',
  'queues',
  'pseudocode',
  'table',
  'steps',
  'chart',
  'timeline',
  'window',
  'waterfall',
  'delays',
  'timing',
  'delivery',
  'bytes',
  'throughput',
  'layers',
] as const;

export type StageViewKind = (typeof stageViewKinds)[number];

export type StageView = {
  readonly kind: StageViewKind;
  /** Which chart, timeline, table or waterfall. Default: the first. Of numbered messages: whose. */
  readonly id?: string;
  /** The nodes that the view is about, in its order. Default: all that fit. */
  readonly nodes?: readonly NodeId[];
  /** The thing to mark, as the view writes it: an entry or its index, a message, a key, a row. */
  readonly mark?: string | number;
  /** The view takes the whole picture, since it draws the nodes itself. A button leads to the network. */
  readonly alone?: boolean;
};

/** What `stage-views.ts` in a family's folder exports. It loads after the first picture. */
export type FamilyViews = {
  /** By protocol. The highest layer that has a default decides. */
  readonly defaults: { readonly [protocol: string]: StageView };
  /** By the id of a built-in scenario. They are kept apart from it, so that its old recordings have them too. */
  readonly named: { readonly [scenario: string]: StageView };
  /** By protocol and setting: what joins a network without a view, once the user has changed that setting. */
  readonly ofSettings?: { readonly [protocol: string]: { readonly [setting: string]: StageView } };
};
