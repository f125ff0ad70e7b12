/** The data kept of a tape for tracing effects back to their causes. */
import type { Effect, TapeEvent } from '../../core/model/event.ts';
import type { ProtocolEntry } from '../../core/model/protocol.ts';
import type { LinkId, NodeId } from '../../core/model/topology.ts';

/** A packet that did not arrive. `source`: the event that made it end early; null for a random loss. */
export type Loss = { readonly event: number; readonly to: NodeId; readonly source: number | null };

/**
 * An event's summary. `name`: its timer; `weight`: its notes' weight (0 to 100); `since`: the event that sent a message
 * which another protocol has carried here.
 */
type Action = {
  readonly kind: TapeEvent['input']['kind'];
  readonly name: string;
  readonly node: NodeId | null;
  readonly process: string | null;
  readonly weight: number;
  readonly since: number | null;
};

type Drop = Extract<TapeEvent['input'], { kind: 'drop' }>;

const nothing: Action = { kind: 'start', name: '', node: null, process: null, weight: 0, since: null };

/** A few hundred bytes per event, whatever its content. */
export class Facts {
  readonly #causes: number[] = [];
  readonly #actions: Action[] = [];
  readonly losses: Loss[] = [];
  /** The latest event that has cut each link, taken each node down, and changed its routes. */
  readonly #cuts = new Map<LinkId | undefined, number>();
  readonly #crashes = new Map<NodeId, number>();
  readonly #routes = new Map<NodeId | null, number>();
  readonly #interventions = new Map<string, number>();
  /** The send event of each message that another protocol carries. */
  readonly #carried = new Map<string, number>();
  /** The weight of each note, by its key. */
  readonly #weights: ReadonlyMap<string, number>;
  /** By protocol. */
  readonly #fixedTimers: ReadonlyMap<string | null, readonly string[] | undefined>;

  constructor(registry: readonly ProtocolEntry[]) {
    this.#weights = new Map(
      registry.flatMap(({ presenter: { notes } }) =>
        Object.keys(notes)
          .sort()
          .map((key) => [key, notes[key]!.weight] as const),
      ),
    );
    this.#fixedTimers = new Map(registry.map(({ protocol, presenter }) => [protocol.name, presenter.fixedTimers]));
  }

  get events(): number {
    return this.#causes.length;
  }

  add(event: TapeEvent): void {
    const { event: number, cause, node, process, input, effects } = event;
    this.#causes.push(cause ?? -1);
    const said = effects.map((effect) => (effect.kind === 'note' ? (this.#weights.get(effect.key) ?? 0) : 0));
    const weight = input.kind === 'intervention' || input.kind === 'drop' ? 100 : Math.max(0, ...said);
    this.#actions.push({
      kind: input.kind,
      name: input.kind === 'timer' ? input.timer : '',
      node,
      process,
      weight,
      since: this.#sentAt(event),
    });
    if (input.kind === 'intervention') this.#interventions.set(input.intervention.id, number);
    if (input.kind === 'drop') this.losses.push({ event: number, to: input.to, source: this.#sourceOf(event, input) });
    for (const effect of effects) this.#note(effect, number, node);
  }

  /** The send event of a message that another protocol has delivered. */
  #sentAt({ input }: TapeEvent): number | null {
    if (input.kind !== 'receive' || input.link !== null) return null;
    const sent = this.#carried.get(input.packet) ?? null;
    this.#carried.delete(input.packet);
    return sent;
  }

  /** Records the effects that may explain later events. */
  #note(effect: Effect, event: number, node: NodeId | null): void {
    switch (effect.kind) {
      case 'send':
        if (effect.flight === null && effect.link === null) this.#carried.set(effect.packet, event);
        break;
      case 'link':
        if (effect.state.cut.some((place) => place !== null)) this.#cuts.set(effect.link, event);
        break;
      case 'removed-link':
        this.#cuts.set(effect.link, event);
        break;
      case 'node':
        if (!effect.up) this.#crashes.set(effect.node, event);
        break;
      case 'routes':
        if (effect.changed > 0 && node !== null) this.#routes.set(node, event);
        break;
      default:
    }
  }

  causeOf(event: number): number | null {
    const cause = this.#causes[event] ?? -1;
    return cause < 0 ? null : cause;
  }

  actionOf(event: number): Action {
    return this.#actions[event] ?? nothing;
  }

  /** Whether an event is a timer that a message could have ended. */
  isWait(event: number): boolean {
    const { kind, process, name } = this.actionOf(event);
    return kind === 'timer' && !this.#fixedTimers.get(process)?.includes(name);
  }

  /** Whether an event is a direct or indirect effect of another. */
  follows(event: number, from: number): boolean {
    // A cause always precedes its effect.
    let at: number | null = event;
    while (at !== null && at > from) at = this.causeOf(at);
    return at === from;
  }

  /** The intervention, cut, crash or change of routes that has made a packet end early. */
  #sourceOf({ by, node, cause }: TapeEvent, { reason, to, link }: Drop): number | null {
    if (by !== undefined) return this.#interventions.get(by) ?? null;
    if (reason === 'cut') return this.#cuts.get(link) ?? null;
    if (reason === 'receiver-down') return this.#crashes.get(node ?? to) ?? null;
    if (reason === 'no-route') return this.#routes.get(node) ?? null;
    return reason === 'connection' ? cause : null;
  }
}
