import type { StoreApi } from 'zustand/vanilla';
import type {
  BranchEdit,
  BranchId,
  BranchInfo,
  LinkFrame,
  NodeFrame,
  PacketInFlight,
  Problem,
  EventChunk,
  ChunkSlot,
  RunInfo,
  Selection,
  ViewState,
  Simulator,
  TapeIndex,
  Task,
} from '../../../workers/service/contract.ts';
import type { Consequence } from '../../../workers/core/model/consequence.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import type { DropReason, PacketId } from '../../../workers/core/model/packet.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { Panel } from '../../../workers/core/model/presentation/panel.ts';
import type { DrawerPage } from '../../base/preferences/preferences.ts';
import type { Draft } from './drafts.ts';
import type { LessonState } from './lesson.ts';
import type { Move } from './moves.ts';

/**
 * The position that the page shows: after `event` (−1: before the first), at `time`, which is before the next event's
 * time.
 */
export type Playhead = { readonly event: number; readonly time: Nanoseconds };

/**
 * A packet that was just lost, drawn torn in two at its last position. `age` is the virtual time since the loss (ns).
 */
export type TornPacket = {
  readonly packet: PacketId;
  readonly process: string;
  readonly message: PacketInFlight['message'];
  readonly link: LinkId;
  /** The node at the start of the hop, from which the position is measured. */
  readonly from: NodeId;
  readonly position: number;
  readonly reason: DropReason;
  readonly age: Nanoseconds;
};

export type NodeAt = NodeFrame;
export type LinkAt = LinkFrame;

/** The picture at a playhead: a pure function of (chunk, playhead). Arrays are in the order of the network. */
export type Frame = {
  readonly playhead: Playhead;
  /**
   * A number that changes with the set of nodes or links, so that the drawing repeats its D3 join only then. It is
   * unique within a chunk.
   */
  readonly topology: number;
  readonly nodes: readonly NodeAt[];
  readonly links: readonly LinkAt[];
  /** The packets in flight: the same list between two events. `positionAt` gives each packet's position at a time. */
  readonly flights: readonly PacketInFlight[];
  readonly torn: readonly TornPacket[];
  /** The event under the playhead; null before the first. */
  readonly current: TapeEvent | null;
  /** The inspector panels of the watched node, by process. */
  readonly panels: readonly { readonly node: NodeId; readonly process: string; readonly panels: readonly Panel[] }[];
};

export type { Selection } from '../../../workers/service/contract.ts';

/**
 * A cutting line that the user is dragging across the network: the links crossed so far, and the nodes on each side
 * where they can be determined.
 */
export type Stroke = {
  readonly links: readonly LinkId[];
  readonly sides: readonly [readonly NodeId[], readonly NodeId[]] | null;
};

/** A question for "Why?": an event, and the violation at it, if any. */
export type WhyQuestion = { readonly event: number; readonly violation?: Violation };

export type Tool = 'select' | 'scissors' | 'add';

/** Virtual seconds a second, 0.001 to 100; 'even' gives every event the same time. */
export type Speed = number | 'even';

/** The last cut, crash or repair before the playhead, and what follows from it. */
export type FollowedFault = Consequence & {
  readonly branch: BranchId;
  readonly action: Intervention;
  /** The user caused this fault or an earlier one, so "Auto" fast-forwards to its result, and pauses there. */
  readonly isOwn: boolean;
  /** The wall-clock time that the run has played while the consequence was being computed (ms). */
  readonly delayedBy: number;
};

/** The few facts about one run that React components share. The moving playhead is not among them. */
export type SessionState = {
  readonly info: RunInfo;
  readonly branches: readonly BranchInfo[];
  readonly branch: BranchId;
  /** Branches that were undone, the latest last: what redo goes back to. */
  readonly undone?: readonly BranchId[];
  readonly index: TapeIndex | null;
  readonly playing: boolean;
  /** The address says `paused`: the run does not play by itself, also after an edit. */
  readonly startsPaused?: boolean;
  /** The URL names a moment, so the caption describes that moment instead of the scenario. */
  readonly skipsOpening?: boolean;
  /** The branch that was created by the button for the scenario's suggestion. */
  readonly suggestedIn?: BranchId;
  /** The first screen shows few controls until the user asks for details. */
  readonly calm?: boolean;
  readonly speed: Speed;
  /** The user has chosen no speed: `speed` is the scenario's own, and "Auto" may depart from it. */
  readonly isAuto?: boolean;
  /** "Auto" plays faster than `speed` just now. */
  readonly skips?: boolean;
  readonly followed?: FollowedFault | null;
  readonly moves?: readonly Move[];
  readonly selection: Selection | null;
  /** Where nodes were put by hand. */
  readonly positions: NonNullable<ViewState['positions']>;
  /** The comment of the person who shared the run; empty once it has been read. */
  readonly comment?: string;
  /** The user's open question: why an event happened, or why something was lost. */
  readonly asked?: WhyQuestion | null;
  /** The hidden protocol layers: stepping, captions and "Why?" skip their events, and their messages are not drawn. */
  readonly hidden?: readonly string[];
  /** What the pointer or the focus is on. */
  readonly hover: Selection | null;
  /** The links that a hovered action would cut, as a preview. */
  readonly previewed?: readonly LinkId[];
  readonly tool: Tool;
  readonly stroke?: Stroke | null;
  readonly drawer: DrawerPage;
  /** The live metric that was clicked last. Each click makes a new object. */
  readonly figure?: { readonly id: string };
  readonly lesson?: LessonState | null;
  /** A display filter, and the packets that match it; null while that is not known. */
  readonly filter?: { readonly text: string; readonly packets: ReadonlySet<PacketId> | null } | null;
  /** The user has reopened the scenario's description. */
  readonly reading?: boolean;
  /** Whether the stage draws a system's parts instead of its nodes. If absent, the function `showsParts` decides. */
  readonly showsParts?: boolean;
  /** Whether the editor is open. Default: open for code, closed for a scenario's text. */
  readonly writing?: boolean;
  readonly drafts: readonly Draft[];
  /** The browser has refused to store the latest state. */
  readonly unstored?: boolean;
  /** On a phone: the stage is enlarged, and shows its legend. */
  readonly enlarged?: boolean;
  /** No chunk is being loaded for the frame under the playhead. */
  readonly idle: boolean;
  /** A long task that the user waits for, other than drawing, such as writing a file. */
  readonly awaited?: { readonly task: Task; readonly stop: () => void } | null;
  /** The user stopped a seek at this event; `resume` continues the seek to its target. */
  readonly interrupted?: { readonly event: number; readonly resume: () => void } | null;
  /** One sentence that the user should read; null when there is none. */
  readonly problem:
    | (Problem & {
        /** The problem's cause, shown after it. */
        readonly because?: Problem;
        /** How the recording's replay differs, shown after the problem. */
        readonly findings?: readonly Problem[];
      })
    | null;
  /** The worker died at this event; the stage stays, and the run can be restarted from there. */
  readonly stoppedAt: number | null;
};

export type LoadedStep = { readonly event: TapeEvent; readonly chunk: EventChunk };

/** Controls a run's playhead, and notifies listeners of each new frame. */
export interface Player {
  readonly playhead: Playhead;
  /**
   * The picture under the playhead; null until the first chunk has come. The same object until the playhead or chunk
   * changes.
   */
  frame(): Frame | null;
  chunk(): EventChunk | null;
  /** Called at most once an animation frame, when the picture changed. @returns unsubscribes. */
  onFrame(draw: (frame: Frame) => void): () => void;
  /**
   * Runs `work` once in the next animation frame, whether or not the picture changes.
   * @returns a function that cancels it
   */
  inNextFrame(work: () => void): () => void;
  play(): void;
  pause(): void;
  /**
   * Moves to the next or previous event of the visible layers; at once if that event is loaded. With `node`, only that
   * node's events count.
   */
  step(direction: 1 | -1, node?: NodeId): void;
  /** Where a step from an event leads; null where the loaded chunks hold no such step. */
  loadedStep(from: number, direction: 1 | -1): LoadedStep | null;
  seekTime(time: Nanoseconds): void;
  /** @param time after the event and before the next; the event's own where none is given */
  seekEvent(event: number, time?: Nanoseconds): void;
  /** Animates to a later event within `duration` (ms), or jumps if the events between are not loaded. */
  passTo(event: number, time: Nanoseconds, duration: number): void;
  /** Seeks to the next or previous mark of the timeline. */
  seekMark(direction: 1 | -1): void;
}

/** One open run on the page, with its state and controls. Two sessions can be shown side by side. */
export interface Session {
  readonly simulator: Simulator;
  readonly store: StoreApi<SessionState>;
  readonly player: Player;
  /** The number of events in a chunk. Chunks begin at multiples of this number. */
  readonly chunkLength: number;
  /**
   * Reads the chunk of this number (from 0), for a search or for a drawing that spans more than the playhead. A newer
   * request in the same slot cancels the older one.
   * @returns null if it was cancelled, or lies beyond the end
   */
  readChunk(branch: BranchId, number: number, slot?: ChunkSlot): Promise<EventChunk | null>;
  /** Applies an intervention at the playhead: creates a branch, and switches to that branch. */
  act(intervention: Intervention): Promise<void>;
  /**
   * Creates a branch with an edit.
   * @param alone the run beside this one stays as it is
   */
  edit(edit: BranchEdit, alone?: boolean): Promise<void>;
  /** Undo switches to the parent branch, and redo back. The playhead goes to the step concerned. */
  undo(): void;
  redo(): void;
  switchBranch(branch: BranchId): void;
  /** Cancels a long seek, and stays at the last event computed. */
  cancelSeek(): Promise<void>;
  /** Does long work while the page shows its progress. Stop ends the worker's task, and aborts the signal. */
  waitFor<Value>(task: Task, work: (signal: AbortSignal) => Promise<Value>): Promise<Value>;
  select(selection: Selection | null): void;
  restartWorker(): Promise<void>;
  close(): void;
}
