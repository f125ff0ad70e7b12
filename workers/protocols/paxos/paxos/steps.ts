/** The table of Paxos: a row for each Prepare and Accept, with what each acceptor has promised and accepted after it. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { StepCell, StepRecorder, StepRecorderOf, StepTable } from '../../../core/model/presentation/steps.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { configOf, isEventOf, stateOf, type ProcessEvent } from '../../shared/folds/access.ts';
import { notesIn, notesOf } from '../../shared/folds/notes.ts';
import { NONE, stepWords } from '../../shared/step-words.ts';
import { paxos } from './protocol.ts';
import { acceptorsOf } from './roles.ts';
import type { Message, Proposal, Request } from './state.ts';

/** `granted` and `refused` name the acceptors that the message has reached. */
type Row = {
  readonly proposer: NodeId;
  readonly message: StepCell;
  readonly granted: NodeId[];
  readonly refused: NodeId[];
  cells: readonly string[];
};

const REFUSALS = ['paxos.prepare-refused', 'paxos.accept-refused', 'paxos.tell'] as const;
const noMajority = { en: 'no Accept: too few promises', zh: '承诺不足，不发 Accept' };
const title = { en: 'Each acceptor: promised (accepted ballot, value)', zh: '各接受者：承诺的编号（接受的编号，值）' };

function phaseText(message: Message): string | null {
  if (message.kind === 'Prepare') return `Prepare(${message.ballot})`;
  return message.kind === 'Accept' ? `Accept(${message.ballot}, ${message.wish.value})` : null;
}

class Ballots implements StepRecorder {
  readonly #nameOf: (node: NodeId) => string;
  readonly #rows: Row[] = [];
  #acceptors: readonly NodeId[] = [];
  /** Each acceptor's cell. Learning the outcome overwrites an acceptor's state, so its cell then stays as it was. */
  readonly #cells = new Map<NodeId, string>();
  readonly #acceptedBy = new Map<number, Set<NodeId>>();
  #chosen: string | null = null;

  constructor(nameOf: (node: NodeId) => string) {
    this.#nameOf = nameOf;
  }

  take(event: TapeEvent, worldView: WorldView): void {
    if (!isEventOf(paxos, event)) return;
    const { node, input } = event;
    if (input.kind === 'start') {
      const peers = worldView.nodes.filter((other) => configOf(paxos, worldView, other));
      this.#acceptors = acceptorsOf({ config: configOf(paxos, worldView, node)!, peers });
    }
    this.#readAcceptor(node, worldView);
    const row = this.#rowOf(event);
    if (row) {
      row.cells = [...this.#acceptors.map((acceptor) => this.#cells.get(acceptor) ?? NONE), this.#chosen ?? NONE];
    }
  }

  #readAcceptor(node: NodeId, worldView: WorldView): void {
    const state = stateOf(paxos, worldView, node);
    if (state?.role !== 'server' || !state.acceptor || state.chosen) return;
    const { ballot, accepted } = state;
    this.#cells.set(node, `${ballot || NONE}${accepted ? ` (${accepted.ballot}, ${accepted.wish.value})` : ''}`);
    if (accepted) this.#countAcceptance(node, accepted);
  }

  #countAcceptance(node: NodeId, { ballot, wish }: Proposal): void {
    const by = (this.#acceptedBy.get(ballot) ?? new Set()).add(node);
    this.#acceptedBy.set(ballot, by);
    if (2 * by.size > this.#acceptors.length) this.#chosen ??= wish.value;
  }

  /** The row that the event begins or adds to. Arrivals of one message share a row while nothing comes between them. */
  #rowOf(event: ProcessEvent<Message, Request>): Row | undefined {
    const { node, input, effects } = event;
    if (notesOf(event, 'paxos.no-majority').length > 0) return this.#begin(node, noMajority);
    const arrived = input.kind === 'receive' && phaseText(input.message);
    if (arrived) {
      const last = this.#rows.at(-1);
      const row = last?.proposer === input.from && last.message === arrived ? last : this.#begin(input.from, arrived);
      (notesIn(event, REFUSALS).length > 0 ? row.refused : row.granted).push(node);
      return row;
    }
    const [sent] = effects.flatMap((effect) => (effect.kind === 'send' && phaseText(effect.message)) || []);
    if (!sent) return undefined;
    const row = this.#begin(node, sent);
    // A proposer that writes to its disk has acted as its own acceptor, without a message.
    if (this.#acceptors.includes(node) && effects.some(({ kind }) => kind === 'persist')) row.granted.push(node);
    return row;
  }

  #begin(proposer: NodeId, message: StepCell): Row {
    const row = { proposer, message, granted: [], refused: [], cells: [] };
    this.#rows.push(row);
    return row;
  }

  tables(): readonly StepTable[] {
    const listed = (nodes: readonly NodeId[]): string =>
      this.#acceptors.flatMap((node) => (nodes.includes(node) ? this.#nameOf(node) : [])).join(', ') || NONE;
    const columns = [
      { en: 'proposer', zh: '提议者' },
      stepWords.message,
      { en: 'granted by', zh: '同意' },
      { en: 'refused by', zh: '拒绝' },
      ...this.#acceptors.map(this.#nameOf),
      { en: 'chosen', zh: '选定的值' },
    ];
    const rows = this.#rows.map((row) => [
      this.#nameOf(row.proposer),
      row.message,
      listed(row.granted),
      listed(row.refused),
      ...row.cells,
    ]);
    return [{ title, columns, rows }];
  }
}

export const paxosSteps: StepRecorderOf = (_scenario, nameOf) => new Ballots(nameOf);
