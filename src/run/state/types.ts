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

/** Where the person is looking: after `event` (−1: before the first), at `time`, which is before the next event's. */
export type Playhead = { readonly event: number; readonly time: Nanoseconds };

/** A packet that was lost a moment ago, and tears in two where it was. `age` is virtual time since then (ns). */
export type TornPacket = {
  readonly packet: PacketId;
  readonly process: string;
  readonly message: PacketInFlight['message'];
  readonly link: LinkId;
  /** The hop's sender: the position counts from it. */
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
  /** What the watched node shows, per process. */
  readonly panels: readonly { readonly node: NodeId; readonly process: string; readonly panels: readonly Panel[] }[];
};

export type { Selection } from '../../../workers/service/contract.ts';

/**
 * A line that is being drawn through the network: the links it crosses so far, and the nodes on both of its sides, as
 * far as that can be told.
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
  /** For how long the run has played while this was computed (ms). */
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
  /** The branch that the scenario's suggestion has made. */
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
  /** The layers that are not shown: steps, captions and causes pass over them, and their messages are not drawn. */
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
  /** A system is shown as its parts, not as its nodes. Absent: as `showsParts` decides. */
  readonly showsParts?: boolean;
  /** Whether the editor is open. Default: open for code, closed for a scenario's text. */
  readonly writing?: boolean;
  readonly drafts: readonly Draft[];
  /** The browser has refused to store the latest state. */
  readonly unstored?: boolean;
  /** On a phone: the stage is enlarged, and shows its legend. */
  readonly enlarged?: boolean;
  /** Nothing is being loaded for the picture under the playhead. */
  readonly idle: boolean;
  /** A long task that the user waits for, other than drawing, such as writing a file. */
  readonly awaited?: { readonly task: Task; readonly stop: () => void } | null;
  /** Computing was stopped at this event, before the place that was sought; `resume` goes on to there. */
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

/** The one clock of the page: moves playheads, and tells who draws. */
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
   * To the next or previous event of the layers that are shown; immediate when it is in a loaded chunk. With `node`,
   * to that node's next such event.
   */
  step(direction: 1 | -1, node?: NodeId): void;
  /** Where a step from an event leads; null where the loaded chunks hold no such step. */
  loadedStep(from: number, direction: 1 | -1): LoadedStep | null;
  seekTime(time: Nanoseconds): void;
  /** @param time after the event and before the next; the event's own where none is given */
  seekEvent(event: number, time?: Nanoseconds): void;
  /** Animates to a later event within `duration` (ms), or jumps if the events between are not loaded. */
  passTo(event: number, time: Nanoseconds, duration: number): void;
  /** To the next or previous mark of the timeline. */
  seekMark(direction: 1 | -1): void;
}

/** Everything of one run on the page. Two can stand side by side. */
export interface Session {
  readonly simulator: Simulator;
  readonly store: StoreApi<SessionState>;
  readonly player: Player;
  /** Events a chunk: all chunks begin at multiples of it. */
  readonly chunkLength: number;
  /**
   * Reads the chunk of this number (from 0), for a search or for a drawing that spans more than the playhead. A newer
   * request in the same slot cancels the older one.
   * @returns null if it was cancelled, or lies beyond the end
   */
  readChunk(branch: BranchId, number: number, slot?: ChunkSlot): Promise<EventChunk | null>;
  /** Does something to the run at the playhead: makes a branch and goes on in it. */
  act(intervention: Intervention): Promise<void>;
  /** @param alone the run beside this one stays as it is */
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
