/**
 * Stories: guided tours of a run in plain sentences, with occasional tasks. A story is data, which the page evaluates
 * against the current branch.
 */
import type { InEachLanguage } from './language.ts';
import type { Intervention } from '../intervention.ts';
import type { Nanoseconds } from '../time.ts';
import type { LinkId, NodeId } from '../topology.ts';

/** A condition on one moment of a run. An omitted `node` means the node of the moment's event. */
export type Fact =
  | { readonly kind: 'link'; readonly link: LinkId; readonly cut: boolean }
  | { readonly kind: 'node'; readonly node: NodeId; readonly up: boolean }
  /** The node has this role (`View.role`). */
  | { readonly kind: 'role'; readonly role: string; readonly node?: NodeId }
  /** Exactly `count` running nodes have this role. */
  | { readonly kind: 'roles'; readonly role: string; readonly count: number }
  /** The number of connected groups that contain a majority of the voters. */
  | { readonly kind: 'majorities'; readonly count: 0 | 1 }
  /** A value in `View.numbers` lies between `from` and `to`. */
  | {
      readonly kind: 'number';
      readonly name: string;
      readonly node?: NodeId;
      readonly from?: number;
      readonly to?: number;
    }
  /** A message of this name is in flight, on `link` if given. With `none`, no such message is in flight. */
  | { readonly kind: 'underway'; readonly message: string; readonly link?: LinkId; readonly none?: true }
  /** The user has made this kind of intervention at least `times` times (default: 1). */
  | { readonly kind: 'action'; readonly action: Intervention['kind']; readonly times?: number };

/** An action that solves a task. Runs differ, so an action can also select its target by role or by message name. */
export type StoryAction =
  | Intervention
  | { readonly kind: 'crash-role'; readonly role: string }
  | { readonly kind: 'drop-message'; readonly message: string };

/** A task for the user. The task is done as soon as all facts in `until` hold, however the user achieved that. */
export type Task = {
  readonly until: readonly Fact[];
  /** One solution, which the page performs on request. */
  readonly actions: readonly StoryAction[];
};

/** Selects the next moment of a run at which all of these conditions hold. */
export type StoryMoment = {
  /** The earliest time of the moment. */
  readonly time?: Nanoseconds;
  /** The key of a note that the event must write. `slots` are required arguments of that note. */
  readonly note?: string;
  readonly slots?: { readonly [slot: string]: string | number };
  readonly facts?: readonly Fact[];
  /** A delay after the event, so that the playhead stops while a message is in flight. */
  readonly after?: Nanoseconds;
};

/** One step of a story: a sentence, and optionally a task. */
export type StoryStep = {
  /** The step's sentence, which may use the slots of the moment's note. */
  readonly says: InEachLanguage;
  /** The moment at which the step is shown. Default: the current position of the playhead. */
  readonly when?: StoryMoment;
  readonly task?: Task;
};

/** A story. `stories.ts` in a family's folder lists the family's stories. */
export type Story = {
  readonly id: string;
  /** The id of the story's scenario. */
  readonly scenario: string;
  /** The story's position in the gallery; simpler stories come first. */
  readonly order: number;
  /** The title, phrased as a question. */
  readonly title: InEachLanguage;
  readonly steps: readonly StoryStep[];
};

/** The progress through a story: the current step, and the position in the run of each step so far. */
export type StoryAt = {
  readonly id: string;
  /** The index of the current step; −1 before the first. */
  readonly step: number;
  readonly told: readonly StoryPlace[];
};

/** A position in a run: a branch, an event and a time. */
export type StoryPlace = { readonly branch: number; readonly event: number; readonly time: Nanoseconds };
