/** A run's scenario in the short form, which the sheet, the inspector, the text and the code all show and change. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { BranchId, PlacedProblem, Problem, Served, ShortForm } from '../../../../workers/service/contract.ts';
import { algorithmCode, type Source } from '../../../../workers/core/model/scenario.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { Point } from '../../../../workers/analysis/diagram/boxes.ts';
import type { Card } from '../../../../workers/analysis/diagram/layout.ts';
import { readPartPositions, type PartPositions } from '../../../../workers/core/model/part-positions.ts';
import { isSameJson } from '../../../../workers/core/util/canonical.ts';
import { getOrInsert } from '../../../../workers/core/util/map.ts';
import { ownBranch } from '../../../run/state/previews.ts';
import { recordPartPositions } from '../../../run/state/part-moves.ts';
import { agreeTo } from '../../../run/code/consent.ts';
import { currentDraft, draftBranch, withDraft } from '../../../run/state/drafts.ts';
import { isPlayingLesson } from '../../../run/state/lesson.ts';
import type { Session, SessionState } from '../../../run/state/types.ts';
import { partsOf, regionsOf, renamed, completeEdit } from './document.ts';
import type { Marks } from './marks.ts';

/** Debounce time for typed text (ms). */
const TYPING = 400;
/** Code waits longer, since an unfinished line of code is more often an error. */
const TYPING_CODE = 900;

export type EditingState = {
  readonly form: ShortForm | null;
  /** The text editor's content, if the last edit was typed there. */
  readonly typed: string | null;
  /** The errors of `typed`. */
  readonly problems: readonly PlacedProblem[];
  /** The names of the selected parts and regions. */
  readonly selected: readonly string[];
  readonly selectedArrow: string | null;
  /** The part under the pointer. */
  readonly pointed: string | null;
  /** The cards of the diagram, at rest. */
  readonly cards: readonly Card[];
  readonly drag: { readonly ids: readonly string[]; readonly by: Point } | null;
  readonly marks: Marks | null;
  /** The name of the file that `netsplit serve` follows. Such code is edited there, not here. */
  readonly served: string | null;
};

/** What the user had selected when asking for an edit, or what the edits since have selected in its place. */
type EditSelection = { names: readonly string[] };

type Layout = Pick<SessionState, 'partPositions'>;

export class Editing {
  readonly store: StoreApi<EditingState> = createStore<EditingState>(() => ({
    form: null,
    typed: null,
    problems: [],
    selected: [],
    selectedArrow: null,
    pointed: null,
    cards: [],
    drag: null,
    marks: null,
    served: null,
  }));
  readonly session: Session;
  /** Serialises edits: each builds on the result of the previous one. */
  #queue = Promise.resolve();
  #selection: EditSelection = { names: [] };
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether the next change of scenario leaves the editor's text unchanged. */
  #keepsText = false;
  /** The cards' positions in each version of the design that was left, for Undo and Redo. */
  readonly #layouts = new Map<BranchId, Layout>();
  /** The positions before the edit that is under way pinned the cards. */
  #unpinned: Layout | undefined;

  constructor(session: Session) {
    this.session = session;
    this.#enqueue(() => this.#refresh());
    this.#showDraft();
    session.store.subscribe((now, before) => {
      if (now.info.scenario !== before.info.scenario) return this.#scenarioChanged(now, before);
      if (now.previewedFailure !== before.previewedFailure) this.#enqueue(() => this.#refresh());
      const draft = now.drafts === before.drafts ? undefined : currentDraft(now);
      if (draft && draft.text !== this.store.getState().typed) this.#showDraft();
    });
  }

  select(selected: readonly string[], selectedArrow: string | null = null): void {
    this.#selection = { names: selected };
    this.#showSelection(selectedArrow);
  }

  #showSelection(selectedArrow: string | null = null): void {
    this.session.select(null);
    this.store.setState({ selected: this.#selection.names, selectedArrow });
  }

  /** Keeps the cards where they are, and gives positions to some that are about to be added. */
  pinCards(added: PartPositions): void {
    this.#unpinned ??= { partPositions: this.session.store.getState().partPositions };
    const present = Object.fromEntries(this.store.getState().cards.map(({ id, x, y }) => [id, [x, y] as const]));
    this.session.store.setState(({ partPositions }) => ({ partPositions: { ...partPositions, ...present, ...added } }));
  }

  /**
   * Changes the document. The text follows, with its comments. A later click wins over what the edit selects.
   * @param beforeCut the text from which the edit pastes
   */
  change(
    edit: (document: JsonObject, form: ShortForm, selection: EditSelection) => JsonObject,
    beforeCut?: string,
  ): void {
    const selection = this.#selection;
    // Apply pending typed text first.
    const draft = currentDraft(this.session.store.getState());
    if (draft && !draft.imported) this.save();
    this.#enqueue(async () => {
      await this.#closePreview();
      const { form } = this.store.getState();
      const { names } = this.#selection;
      const document = form && edit(form.document, form, selection);
      if (names !== this.#selection.names) this.#showSelection();
      if (!document || document === form.document) return;
      const positions = 'positions' in document && { positions: readPartPositions(document) };
      const source = {
        document: { ...completeEdit(form.document, document, form), ...positions },
        text: form.text,
      };
      await this.#apply(beforeCut ? await this.session.simulator.restoreCut(source, beforeCut) : source);
    });
  }

  rename(from: string, to: string): void {
    this.change((before, form, selection) => {
      for (const each of [selection, this.#selection]) {
        if (each.names.includes(from)) each.names = each.names.map((name) => (name === from ? to : name));
      }
      return renamed(before, from, to, form);
    });
  }

  type(typed: string): void {
    this.store.setState({ typed });
    this.#keepDraft(typed);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), this.#code === undefined ? TYPING : TYPING_CODE);
  }

  /** Parses the typed text at once, without the debounce. */
  save(): void {
    clearTimeout(this.#timer);
    const { typed } = this.store.getState();
    if (typed !== null) this.#enqueue(() => (this.#code === undefined ? this.#read(typed) : this.#readCode(typed)));
  }

  /** Runs the same code in another scenario. The old run keeps its interventions. */
  runCodeIn(scenario: JsonObject): void {
    this.#enqueue(async () => {
      const code = this.#code;
      if (code !== undefined) await this.#apply({ document: { ...scenario, code } }, { rerun: false, keepsText: true });
    });
  }

  /** Loads the current content of the file that `netsplit serve` watches. */
  follow(served: Served): void {
    this.store.setState({ served: served.file });
    if ('error' in served) return this.session.store.setState({ problem: { key: 'served.error', args: served } });
    this.session.store.setState(({ problem }) => (problem?.key === 'served.error' ? { problem: null } : {}));
    if ('code' in served) {
      this.store.setState({ typed: served.code });
      return this.save();
    }
    this.#enqueue(async () => {
      if (JSON.stringify(served.source.document) === JSON.stringify(this.#source?.document)) return;
      await this.#apply(served.source, { keepsTime: true });
    });
  }

  get #source(): Source | undefined {
    return this.session.store.getState().info.scenario.source;
  }

  get #code(): string | undefined {
    return algorithmCode(this.session.store.getState().info.scenario);
  }

  async #readCode(code: string): Promise<void> {
    const isStale = (): boolean => this.store.getState().typed !== code;
    if (isStale()) return;
    agreeTo(code);
    const source = { ...this.#source, document: { ...this.#source?.document, code } };
    const result = await this.session.simulator.expand(source.document);
    if (isStale()) return;
    this.store.setState({ problems: result.ok ? [] : [atItsLine(result.problem, code)] });
    if (result.ok && code !== this.#code) await this.#apply(source, { keepsTime: true, keepsText: true });
    if (!isStale() && code === this.#code) this.#keepDraft(null);
  }

  /** An edit is made to the design, without the failure that a row of weak spots shows. */
  async #closePreview(): Promise<void> {
    await this.session.store
      .getState()
      .previewedFailure?.close()
      .then(async () => this.#refresh());
  }

  async #read(text: string): Promise<void> {
    await this.#closePreview();
    const result = await this.session.simulator.readShort(text);
    if (this.store.getState().typed !== text) return;
    const atStart = { line: 1, column: 1, from: 0, to: 0 };
    this.store.setState({ problems: result.ok ? [] : (result.problem.placed ?? [{ ...result.problem, ...atStart }]) });
    if (!result.ok || !result.value.source) return;
    const positions = readPartPositions(result.value.source.document);
    const written = readPartPositions({
      ...result.value.source.document,
      positions: this.#source?.document['positions'] ?? {},
    });
    const isRunning =
      text === this.store.getState().form?.text || (await this.#apply(result.value.source, { keepsText: true }));
    // Typed positions win over dragged ones.
    if (isRunning && !isSameJson(positions, written)) recordPartPositions(this.session, positions);
    if (isRunning && this.store.getState().typed === text) this.#keepDraft(null);
  }

  /**
   * Restarts the run with a new source, and plays it unless the user has paused it.
   * @param rerun keeps the seed and the interventions
   * @param keepsTime keeps the position at which the user has paused
   * @returns whether the worker has accepted the scenario
   */
  async #apply(source: Source, { rerun = true, keepsTime = false, keepsText = false } = {}): Promise<boolean> {
    const { player, store } = this.session;
    const { playing, startsPaused, index, info } = store.getState();
    const isAtRest = player.playhead.event <= 0 || player.playhead.event >= (index?.events ?? 0) - 1;
    const { time } = player.playhead;
    const isAtEnd = time >= info.scenario.horizon;
    this.#keepsText = keepsText;
    this.#keepLayout(source.document);
    await this.session.edit({ kind: 'draw', do: { kind: 'source', source, ...(rerun && { rerun }) } }).finally(() => {
      this.#keepsText = false;
      this.#unpinned = undefined;
    });
    await this.#refresh();
    const plays = !store.getState().staysPaused && (playing || (!startsPaused && (isAtRest || isAtEnd)));
    // The next edit finds the run at its start, like one that has never played.
    if (!plays && !store.getState().playing) store.setState({ staysPaused: true });
    if (plays && store.getState().info.scenario.processes.length > 0) player.play();
    else if (keepsTime) player.seekTime(time);
    return store.getState().info.scenario !== info.scenario;
  }

  /** Adding, removing or renaming a part moves no other. A document that is mostly new is laid out afresh. */
  #keepLayout(next: JsonObject): void {
    const { form, cards } = this.store.getState();
    if (!form || cards.length === 0) return;
    const [before = [], after = []] = [form.document, next].map((each) => [
      ...partsOf(each).keys(),
      ...regionsOf(each),
    ]);
    const [added, removed] = [
      after.filter((name) => !before.includes(name)),
      before.filter((name) => !after.includes(name)),
    ];
    if (added.length + removed.length > 0 && added.length <= Math.ceil(after.length / 2)) {
      const rename = (name: string): string => added[removed.indexOf(name)] ?? name;
      this.pinCards(Object.fromEntries(cards.map(({ id, x, y }) => [id.split('/').map(rename).join('/'), [x, y]])));
    }
  }

  async #refresh(): Promise<void> {
    if (this.#code !== undefined) return;
    const state = this.session.store.getState();
    this.store.setState({ form: await this.session.simulator.shortForm(state.info.run, ownBranch(state)) });
  }

  /** A draft stays with the scenario that it was typed over, where Undo finds it, unless `#keepsText` is set. */
  #scenarioChanged(now: SessionState, before: SessionState): void {
    this.#restoreLayout(now, before);
    const left = currentDraft(before);
    if (this.#keepsText) {
      if (left) this.session.store.setState({ drafts: withDraft({ ...now, drafts: withDraft(before, null) }, left) });
      return;
    }
    this.#enqueue(() => this.#refresh());
    this.#showDraft();
    if (currentDraft(now)) this.session.store.setState({ writing: true });
    const isSetAside = left && now.branches !== before.branches && draftBranch(now) !== left.branch;
    if (!isSetAside || isPlayingLesson(now)) return;
    this.session.store.setState({ problem: { key: 'app.draft-aside', args: {} } });
  }

  #restoreLayout(now: SessionState, before: SessionState): void {
    if (now.previewedFailure || before.previewedFailure) return;
    this.#layouts.set(draftBranch(before), this.#unpinned ?? { partPositions: before.partPositions });
    const layout = this.#unpinned ? undefined : this.#layouts.get(draftBranch(now));
    this.#unpinned = undefined;
    if (layout) this.session.store.setState(layout);
  }

  #showDraft(): void {
    clearTimeout(this.#timer);
    const draft = currentDraft(this.session.store.getState());
    this.store.setState({ typed: draft?.text ?? null, problems: [] });
    // Reading code runs it, so an imported draft is not read until the user presses a key.
    if (draft && !draft.imported) this.save();
  }

  #enqueue(work: () => Promise<void>): void {
    // A crash of the worker is reported elsewhere.
    this.#queue = this.#queue.then(work).catch(() => {});
  }

  #keepDraft(text: string | null): void {
    this.session.store.setState((state) => ({ drafts: withDraft(state, text === null ? null : { text }) }));
  }
}

/** The offsets of the beginning of a line's text and of its end. The first line is 1. */
export function lineRange(code: string, line: number): readonly [from: number, to: number] {
  const lines = code.split(/\r\n?|\n/).slice(0, line);
  const to = lines.join('\n').length;
  return [to - (lines.at(-1) ?? '').trimStart().length, to];
}

/** Places a problem of the code at the line that it names, or at line 0 if it names none. */
export function atItsLine({ key, args }: Problem, code: string): PlacedProblem {
  const line = typeof args['line'] === 'number' ? args['line'] : 0;
  const [from, to] = lineRange(code, line);
  return { key, args, line, column: 1, from, to };
}

const editings = new WeakMap<Session, Editing>();

export function editingOf(session: Session): Editing {
  return getOrInsert(editings, session, () => new Editing(session));
}
