/**
 * Stories: a run told in plain sentences, with something to do now and then. All of it is data; the page judges it on
 * the run as it stands.
 */
import type { InEachLanguage } from './language.ts';
import type { Intervention } from '../intervention.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';

/**
 * Something that is so at one moment of a run, or is not. A node that is not named is the one at which the moment's
 * event happened.
 */
export type Fact =
  | { readonly kind: 'link'; readonly link: LinkId; readonly cut: boolean }
  | { readonly kind: 'node'; readonly node: NodeId; readonly up: boolean }
  /** `role`: as views tell it. */
  | { readonly kind: 'role'; readonly role: string; readonly node?: NodeId }
  /** So many running nodes have the role. */
  | { readonly kind: 'roles'; readonly role: string; readonly count: number }
  /** Of those who decide by majority, so many groups that can reach each other have one. */
  | { readonly kind: 'majorities'; readonly count: 0 | 1 }
  /** A number that a view tells. */
  | {
      readonly kind: 'number';
      readonly name: string;
      readonly node?: NodeId;
      readonly from?: number;
      readonly to?: number;
    }
  /** Messages of this name are on their way, over this link where one is named; with `none`, there are none. */
  | { readonly kind: 'underway'; readonly message: string; readonly link?: LinkId; readonly none?: true }
  /** Somebody has done this by hand, at least so many times (1). */
  | { readonly kind: 'action'; readonly action: Intervention['kind']; readonly times?: number };

/**
 * What a hand does. Where a run may have gone several ways, it says whom it means: who has a role, the next message of
 * a name.
 */
export type StoryAction =
  | Intervention
  | { readonly kind: 'crash-role'; readonly role: string }
  | { readonly kind: 'drop-message'; readonly message: string };

/** Something to do by hand: it is done as soon as all of this is so, however that came about. */
export type Task = {
  readonly until: readonly Fact[];
  /** One way to do it, for whoever wants to be shown. */
  readonly actions: readonly StoryAction[];
};

/** A moment of a run: the next one at which all of this is so. */
export type StoryMoment = {
  /** Not before this time. */
  readonly time?: Nanoseconds;
  /** A note that the event wrote, and what stands in its slots. */
  readonly note?: string;
  readonly slots?: { readonly [slot: string]: string | number };
  readonly facts?: readonly Fact[];
  /** How long after the event it is looked at: a message is then on its way. */
  readonly after?: Nanoseconds;
};

export type StoryStep = {
  /** One plain sentence, with the slots of the moment's note. */
  readonly says: InEachLanguage;
  /** Where it is told; without it, where the run stands. */
  readonly when?: StoryMoment;
  readonly task?: Task;
};

/** `stories.ts` of a family's folder lists them. */
export type Story = {
  readonly id: string;
  /** The scenario in which it happens. */
  readonly scenario: string;
  /** Stories are listed in this order, the plainest first. */
  readonly order: number;
  /** A question. */
  readonly title: InEachLanguage;
  readonly steps: readonly StoryStep[];
};

/** How far a story has been told: its steps so far, each where it was told. */
export type StoryAt = {
  readonly id: string;
  /** The step that is told; −1 before the first. */
  readonly step: number;
  readonly told: readonly StoryPlace[];
};

/** A place in the tree of branches. */
export type StoryPlace = { readonly branch: number; readonly event: number; readonly time: Nanoseconds };
