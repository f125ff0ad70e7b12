import type { StoreApi } from 'zustand/vanilla';
import type {
  BranchAnswer,
  BranchEdit,
  BranchId,
  RequestOffers,
  UnitName,
  Followed,
  FollowQuery,
  BranchInfo,
  KeyStep,
  LinkFrame,
  NodeFrame,
  PacketInFlight,
  Problem,
  EventChunk,
  ChunkSlot,
  RunInfo,
  Selection as SavedSelection,
  ViewState,
  Simulator,
  TapeIndex,
  Task,
} from '../../../workers/service/contract.ts';
import type { Consequence } from '../../../workers/core/model/consequence.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import type { Action, Intervention, Target } from '../../../workers/core/model/intervention.ts';
import type { Violation } from '../../../workers/core/model/invariant.ts';
import type { DropReason, PacketId } from '../../../workers/core/model/packet.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { LinkId, NodeId } from '../../../workers/core/model/topology.ts';
import type { Panel } from '../../../workers/core/model/presentation/panel.ts';
import type { StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import type { DrawerPage } from '../../base/preferences/preferences.ts';
import type { Draft } from './drafts.ts';
import type { LessonState } from './lesson.ts';
import type { Move } from './moves.ts';
import type { Source } from './source.ts';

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
  /** The node from which the packet entered the link; `position` is measured from this end. */
  readonly from: NodeId;
  readonly position: number;
  readonly reason: DropReason;
  readonly age: Nanoseconds;
};

export type NodeAt = NodeFrame;
export type LinkAt = LinkFrame;

export type MarkedEntry = { readonly node: NodeId; readonly text: string; readonly className: string };

/** Everything that is drawn at one playhead position. It depends only on the chunk of events and the playhead. */
export type Frame = {
  readonly playhead: Playhead;
  /**
   * A version number that changes whenever a node or link is added or removed, so that the view rebinds its D3 data
   * only then. Comparable only between frames of the same chunk.
   */
  readonly topology: number;
  readonly nodes: readonly NodeAt[];
  readonly links: readonly LinkAt[];
  /**
   * The packets in flight. The list changes only at events; `positionAt` gives a packet's position at a time in
   * between.
   */
  readonly flights: readonly PacketInFlight[];
  readonly torn: readonly TornPacket[];
  /** The event under the playhead; null before the first. */
  readonly current: TapeEvent | null;
  /** The inspector's panels for each process of the watched (usually the selected) node. */
  readonly panels: readonly { readonly node: NodeId; readonly process: string; readonly panels: readonly Panel[] }[];
};

/** `group` lists all selected nodes, if there are several. It is not saved. */
export type Selection = SavedSelection & { readonly group?: readonly NodeId[] };

/**
 * A cutting line that the user is dragging across the network: the links crossed so far, and the nodes on each side
 * where they can be determined.
 */
export type Stroke = {
  readonly links: readonly LinkId[];
  readonly sides: readonly [readonly NodeId[], readonly NodeId[]] | null;
};

/** What the "Why?" panel is asked to explain: an event, and the invariant violation at that event, if any. */
export type WhyQuestion = { readonly event: number; readonly violation?: Violation };

export type Tool = 'select' | 'scissors' | 'add';

/** Simulated seconds per wall-clock second, 0.001 to 100; at 'even', every event takes the same wall-clock time. */
export type Speed = number | 'even';

/** The last fault (cut, crash or repair) before the playhead, with its outcome as computed by the worker. */
export type FollowedFault = Consequence & {
  readonly branch: BranchId;
  readonly action: Intervention;
  /** The user caused this fault or an earlier one, so playback in "Auto" mode fast-forwards to the outcome. */
  readonly isOwn: boolean;
  /** The wall-clock time (ms) for which playback continued while the worker was computing the fault's outcome. */
  readonly delayedBy: number;
};

/** Pauses, and plays to a key step. The answer follows the last step, and −1 is the place before the first. */
export type KeyStepControls = {
  step(direction: 1 | -1): void;
  goTo(at: number, atOnce?: boolean): void;
};

/** The state of one run that React components subscribe to. The playhead is not here; it is on `Player`. */
export type SessionState = HistoryState &
  PlaybackState &
  WorkerState &
  QuestionState &
  KeyStepState &
  StageState &
  PanelState;

type HistoryState = {
  readonly info: RunInfo;
  readonly branches: readonly BranchInfo[];
  readonly branch: BranchId;
  /** The redo stack: the branches that were undone, the latest last. */
  readonly undone?: readonly BranchId[];
  /** For each branch that leaves out later actions: the place that Undo returns to, in the branch that has them. */
  readonly replaced?: Readonly<Record<BranchId, Playhead & { readonly branch: BranchId }>>;
  readonly moves?: readonly Move[];
  readonly drafts: readonly Draft[];
  /** A slider is held. Key steps, answers and verdicts wait for its last value. */
  readonly isSliding?: boolean;
  /** The branches that were made only to illustrate weak spots, or for the values that a slider has passed. */
  readonly previewBranches?: readonly BranchId[];
  /** The current branch only illustrates a weak spot. `close` returns to the place that was `left` for it. */
  readonly previewedFailure?:
    | {
        /** The failure in words, at the times at which it lasts. */
        readonly titleAt: (time: Nanoseconds) => string | undefined;
        readonly left: { readonly branch: BranchId; readonly time: Nanoseconds };
        readonly close: () => Promise<void>;
      }
    | undefined;
  /** Autosave has failed: the browser refused to store the latest state. */
  readonly unstored?: boolean;
};

type PlaybackState = {
  readonly playing: boolean;
  /** Playback was paused, and has not just run out, so an edit does not resume it. */
  readonly staysPaused?: boolean;
  /** The URL has the option `paused`, so playback never starts by itself, not even after an edit. */
  readonly startsPaused?: boolean;
  readonly speed: Speed;
  /**
   * The user has not picked a speed, so playback is in "Auto" mode: it uses the scenario's speed, and may fast-forward.
   */
  readonly isAuto?: boolean;
  /** Playback in "Auto" mode is fast-forwarding right now. */
  readonly skips?: boolean;
  readonly followed?: FollowedFault | null;
};

type WorkerState = {
  readonly index: TapeIndex | null;
  /** The frame at the playhead is complete: no seek, step or load is pending. */
  readonly idle: boolean;
  /** A long worker task other than a seek, such as writing a file, whose progress the page shows. */
  readonly awaited?: { readonly task: Task; readonly stop: () => void } | null;
  /** The user stopped a seek at this event; `resume` continues the seek to its target. */
  readonly interrupted?: { readonly event: number; readonly resume: () => void } | null;
  /** The error or warning to show to the user; null if there is none. */
  readonly problem:
    | (Problem & {
        /** The underlying error, shown to the user after the main message. */
        readonly because?: Problem;
        /** How the replay of a recording differs from what was recorded; shown after the problem. */
        readonly findings?: readonly Problem[];
      })
    | null;
  /**
   * The event at which the worker died; null while the worker is alive. The page keeps showing the last frame, and a
   * restarted worker resumes at this event.
   */
  readonly stoppedAt: number | null;
};

type QuestionState = {
  /** The URL gives a playhead position, so the caption describes that position instead of introducing the scenario. */
  readonly skipsOpening?: boolean;
  /** Nothing has been selected or stepped yet, so only the question is shown, without inspector and pseudocode. */
  readonly asksOnly?: boolean;
  /** The branch to which the scenario's button has led, once it is pressed. */
  readonly suggestedBranch?: BranchId | undefined;
  readonly requestOffers?: RequestOffers;
  /** The user's last choice of a unit to follow. A request from `since` on replaces it. */
  readonly following?:
    | {
        readonly unit: UnitName | null;
        readonly since: BranchId;
        /** The branch of the action that was clicked since. */
        readonly pausedIn?: BranchId;
        readonly chosenBy?: FollowQuery;
      }
    | undefined;
  /** What the stage shows of the followed unit. */
  readonly followedUnit?: Pick<Followed, 'view' | 'spans' | 'answerAt' | 'sentBy'> | undefined;
  /** The steps and the answer are about an action that the scenario has not suggested. */
  readonly isAboutOwnAction?: boolean;
  /** The written answer whose figures the strip follows, and which of its two runs this one is. */
  readonly answered?: { readonly answer: BranchAnswer; readonly side: 'without' | 'with' } | undefined;
};

type KeyStepState = {
  /** Null while the steps are being found. Two side-by-side runs have the same. */
  readonly keySteps?: {
    readonly steps: readonly KeyStep[];
    readonly followsAction?: boolean;
    readonly controls: KeyStepControls;
  } | null;
  /** The index of the current key step: −1 before the first, and their number at the answer. */
  readonly keyStep?: number;
  /** The key step that this run's stage shows. */
  readonly litStep?: KeyStep | null;
  /** The page shows a key step of either run, or the moment of the answer. */
  readonly showsKeyStep?: boolean;
  /** The playhead is on its way to a key step. */
  readonly isPassing?: boolean;
  /** The user has gone to a key step, which opens the pseudocode. */
  readonly hasKeyStepped?: boolean;
};

type StageState = {
  readonly selection: Selection | null;
  /** The node, link or packet under the pointer or the keyboard focus. */
  readonly hover: Selection | null;
  /** The links that a hovered action would cut, as a preview. */
  readonly previewed?: readonly LinkId[];
  readonly tool: Tool;
  readonly stroke?: Stroke | null;
  /** The positions of the nodes that the user has dragged. */
  readonly positions: NonNullable<ViewState['positions']>;
  readonly partPositions?: ViewState['partPositions'];
  /** The hidden protocol layers: stepping, captions and "Why?" skip their events, and their messages are not drawn. */
  readonly hidden?: readonly string[];
  /**
   * Whether the network view draws a system's parts (services, caches) instead of their individual nodes. If absent,
   * the function `showsParts` decides.
   */
  readonly showsParts?: boolean;
  /** A view stands beside the network, which then leaves its nodes' logs to that view or to the inspector. */
  readonly hasStageView?: boolean;
  /** The log entry that this view marks, at each node that has it. */
  readonly markedEntries?: readonly MarkedEntry[];
  /** The user's choice between the network and its view, on a stage too small for both. */
  readonly showsView?: boolean | undefined;
  /** The view that the lesson's current step names. */
  readonly lessonView?: StageView | undefined;
  /** On a phone: the network view is enlarged, and shows its legend. */
  readonly enlarged?: boolean;
};

type PanelState = {
  /** The simplified view for a first visit: most controls stay hidden until the user asks for details. */
  readonly calm?: boolean;
  /** The comment that came with a shared run; empty once the user has dismissed it. */
  readonly comment?: string;
  /** What the user has asked the "Why?" panel to explain, such as an event or a loss. */
  readonly asked?: WhyQuestion | null;
  readonly drawer: DrawerPage;
  /** The live metric that was clicked last. Each click stores a new object, so that a repeated click is noticed. */
  readonly figure?: { readonly id: string };
  readonly lesson?: LessonState | null;
  /** The packet filter that the user has typed, and the packets that match it (null while they are not known yet). */
  readonly filter?: { readonly text: string; readonly packets: ReadonlySet<PacketId> | null } | null;
  /** While an animation is exported: the sentence of its current frame. */
  readonly exportedCaption?: string | undefined;
  /** The user has reopened the scenario's description. */
  readonly reading?: boolean;
  /** The list of weak spots replaces the answer. */
  readonly showsWeakSpots?: boolean;
  /** So does the availability, unless the weak spots are shown. */
  readonly showsAvailability?: boolean;
  /** Whether the text editor is open. Default: open for a user's code, closed for a scenario's YAML. */
  readonly writing?: boolean;
};

export type LoadedStep = { readonly event: TapeEvent; readonly chunk: EventChunk };

/** Controls a run's playhead, and notifies listeners of each new frame. */
export interface Player {
  readonly playhead: Playhead;
  /** How often the playhead has jumped. */
  readonly seeks: number;
  /**
   * The frame at the playhead; null until the first chunk of events has loaded. The same object is returned until the
   * playhead or the chunk changes.
   */
  frame(): Frame | null;
  chunk(): EventChunk | null;
  /**
   * Calls `draw` whenever the frame has changed, at most once per animation frame.
   * @returns a function that unsubscribes
   */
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
  /** The next or previous visible event after event `from`, without moving the playhead; null if it is not loaded. */
  loadedStep(from: number, direction: 1 | -1): LoadedStep | null;
  seekTime(time: Nanoseconds): void;
  /** @param time a time between this event and the next; default: the event's own time */
  seekEvent(event: number, time?: Nanoseconds): void;
  /** Animates to a later event within `duration` (ms), or jumps if the events between are not loaded. */
  passTo(event: number, time: Nanoseconds, duration: number): void;
}

/** One open run on the page, with its state and controls. Two sessions can be shown side by side. */
export interface Session {
  readonly source: Source;
  readonly simulator: Simulator;
  readonly store: StoreApi<SessionState>;
  readonly player: Player;
  /** The number of events in a chunk. Chunks begin at multiples of this number. */
  readonly chunkLength: number;
  /**
   * Fetches a chunk of events by its number (from 0), for a search or a view that needs events away from the playhead.
   * A newer request in the same `slot` cancels the older one.
   * @returns null if the request was cancelled, or the chunk lies beyond the run's end
   */
  readChunk(branch: BranchId, number: number, slot?: ChunkSlot): Promise<EventChunk | null>;
  /** Applies an intervention at the playhead: creates a branch, and switches to that branch. */
  act(intervention: Intervention, target?: Target): Promise<void>;
  /** Applies several interventions at the playhead as one action, which has one answer and one undo step. */
  actTogether(actions: readonly Action[]): Promise<void>;
  /**
   * Creates a branch with an edit, and switches to it.
   * @param beside the edits for a side-by-side run; by default it repeats this one
   */
  edit(edit: BranchEdit, beside?: readonly BranchEdit[]): Promise<void>;
  /** Does `work` once the results of all earlier actions are on the screen. */
  inTurn(work: () => Promise<void>): Promise<void>;
  /** Undo switches to the branch before, and redo switches back. The playhead moves to the action undone or redone. */
  undo(): void;
  redo(): void;
  switchBranch(branch: BranchId): void;
  /** Cancels a long seek, and stays at the last event computed. */
  cancelSeek(): Promise<void>;
  /**
   * Runs a long task while the page shows a progress bar. Its Stop button ends the worker's task and aborts `signal`.
   */
  waitFor<Value>(task: Task, work: (signal: AbortSignal) => Promise<Value>): Promise<Value>;
  select(selection: Selection | null): void;
  restartWorker(): Promise<void>;
  close(): void;
}

/** What a dialog about a run gets. */
export type RunDialogProps = { readonly session: Session; readonly close: () => void };
