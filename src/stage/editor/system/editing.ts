/** A run's scenario in the short form, which the sheet, the inspector and the text all show and change. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { PlacedProblem, ShortForm } from '../../../../workers/service/contract.ts';
import type { Source } from '../../../../workers/core/model/scenario.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { Session } from '../../../run/state/types.ts';

/** Text is read when it has been at rest for so long (ms). */
const TYPING = 400;
/** Text with errors is no scenario, so the tab keeps it apart from the run. */
const DRAFT_KEY = 'netsplit.draft';

export type EditingState = {
  readonly form: ShortForm | null;
  /** What stands in the text editor, where somebody has typed there last. */
  readonly typed: string | null;
  /** The errors of `typed`. */
  readonly problems: readonly PlacedProblem[];
  /** The names of the selected parts and regions. */
  readonly selected: readonly string[];
};

export class Editing {
  readonly store: StoreApi<EditingState> = createStore<EditingState>(() => ({
    form: null,
    typed: null,
    problems: [],
    selected: [],
  }));
  readonly session: Session;
  /** One thing at a time: each edit builds on the form that the one before has left. */
  #queue = Promise.resolve();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isEditing = false;

  constructor(session: Session) {
    this.session = session;
    this.#enqueue(() => this.#refresh());
    session.store.subscribe(({ info }, before) => {
      if (info.scenario === before.info.scenario || this.#isEditing) return;
      this.#forgetTyped();
      this.#enqueue(() => this.#refresh());
    });
    const draft = keptDraft();
    if (draft === null) return;
    this.type(draft);
    session.store.setState({ writing: true });
  }

  select(selected: readonly string[]): void {
    this.session.select(null);
    this.store.setState({ selected });
  }

  /** Changes the document. The text follows, with its comments. */
  change(edit: (document: JsonObject, form: ShortForm) => JsonObject): void {
    this.#enqueue(async () => {
      const { form } = this.store.getState();
      const document = form && edit(form.document, form);
      if (!document || document === form.document) return;
      this.#forgetTyped();
      await this.#apply({ document, text: form.text });
    });
  }

  type(typed: string): void {
    this.store.setState({ typed });
    keepDraft(typed);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#enqueue(() => this.#read(typed)), TYPING);
  }

  async #read(text: string): Promise<void> {
    const answer = await this.session.simulator.readShort(text);
    if (this.store.getState().typed !== text) return;
    const atStart = { line: 1, column: 1, from: 0, to: 0 };
    this.store.setState({ problems: answer.ok ? [] : (answer.problem.placed ?? [{ ...answer.problem, ...atStart }]) });
    if (!answer.ok || !answer.value.source) return;
    if (text !== this.store.getState().form?.text) await this.#apply(answer.value.source);
    if (this.store.getState().typed === text) keepDraft(null);
  }

  /** The run begins again, and plays unless somebody has paused it to look at something. */
  async #apply(source: Source): Promise<void> {
    const { player, store } = this.session;
    const { playing, index, info } = store.getState();
    const isAtRest = player.playhead.event <= 0 || player.playhead.event >= (index?.events ?? 0) - 1;
    const isAtEnd = player.playhead.time >= info.scenario.horizon;
    this.#isEditing = true;
    await this.session.edit({ kind: 'draw', do: { kind: 'source', source } }).finally(() => (this.#isEditing = false));
    await this.#refresh();
    if ((playing || isAtRest || isAtEnd) && store.getState().info.scenario.processes.length > 0) player.play();
  }

  async #refresh(): Promise<void> {
    const { info, branch } = this.session.store.getState();
    this.store.setState({ form: await this.session.simulator.shortForm(info.run, branch) });
  }

  #forgetTyped(): void {
    clearTimeout(this.#timer);
    keepDraft(null);
    this.store.setState({ typed: null, problems: [] });
  }

  #enqueue(work: () => Promise<void>): void {
    // That the worker has died is told elsewhere.
    this.#queue = this.#queue.then(work).catch(() => {});
  }
}

function keepDraft(text: string | null): void {
  try {
    if (text === null) sessionStorage.removeItem(DRAFT_KEY + location.hash);
    else sessionStorage.setItem(DRAFT_KEY + location.hash, text);
  } catch {
    // That storage is refused is told when the run is to be kept.
  }
}

function keptDraft(): string | null {
  try {
    return sessionStorage.getItem(DRAFT_KEY + location.hash);
  } catch {
    return null;
  }
}

const editings = new WeakMap<Session, Editing>();

export function editingOf(session: Session): Editing {
  const editing = editings.get(session) ?? new Editing(session);
  editings.set(session, editing);
  return editing;
}
