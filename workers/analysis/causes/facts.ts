/** The data kept of a tape for tracing effects back to their causes. */
import type { Effect, TapeEvent } from '../../core/model/event.ts';
import type { DropReason, PacketId } from '../../core/model/packet.ts';
import type { ProtocolEntry } from '../../core/model/protocol.ts';
import type { LinkId, NodeId } from '../../core/model/topology.ts';

/** A packet that did not arrive. */
export type Loss = {
  readonly event: number;
  readonly packet: PacketId;
  readonly reason: DropReason;
  readonly to: NodeId;
  readonly link: LinkId | null;
};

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

const nothing: Action = { kind: 'start', name: '', node: null, process: null, weight: 0, since: null };

/** A few hundred bytes per event, whatever its content. */
export class Facts {
  readonly #causes: number[] = [];
  readonly #actions: Action[] = [];
  readonly losses: Loss[] = [];
  /** The events that cut links or took nodes down, in tape order. */
  readonly #cuts: { readonly event: number; readonly link: LinkId }[] = [];
  readonly #crashes: { readonly event: number; readonly node: NodeId }[] = [];
  readonly #routes: { readonly event: number; readonly node: NodeId }[] = [];
  readonly #interventions = new Map<string, number>();
  readonly #by = new Map<number, string>();
  /** The send event of each message that another protocol carries. */
  readonly #carried = new Map<string, number>();
  /** The weight of each note, by its key. */
  readonly #weights: ReadonlyMap<string, number>;
  /** By protocol. */
  readonly #fixedTimers: ReadonlyMap<string | null, readonly string[] | undefined>;

  constructor(registry: readonly ProtocolEntry[]) {
    this.#weights = new Map(
      registry.flatMap(({ view: { notes } }) =>
        Object.keys(notes)
          .sort()
          .map((key) => [key, notes[key]!.weight] as const),
      ),
    );
    this.#fixedTimers = new Map(registry.map(({ protocol, view }) => [protocol.name, view.fixedTimers]));
  }

  get events(): number {
    return this.#causes.length;
  }

  add(event: TapeEvent): void {
    const { event: number, cause, node, process, by, input, effects } = event;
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
    if (by !== undefined) this.#by.set(number, by);
    if (input.kind === 'intervention') this.#interventions.set(input.intervention.id, number);
    if (input.kind === 'drop') {
      this.losses.push({
        event: number,
        packet: input.packet,
        reason: input.reason,
        to: input.to,
        link: input.link ?? null,
      });
    }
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
        if (effect.state.cut.some((place) => place !== null)) this.#cuts.push({ event, link: effect.link });
        break;
      case 'removed-link':
        this.#cuts.push({ event, link: effect.link });
        break;
      case 'node':
        if (!effect.up) this.#crashes.push({ event, node: effect.node });
        break;
      case 'routes':
        if (effect.changed > 0 && node !== null) this.#routes.push({ event, node });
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

  /** The event that made a packet end early: a cut, a crash, or a router without a route; null for a random loss. */
  sourceOf({ event, reason, to, link }: Loss): number | null {
    const by = this.#by.get(event);
    if (by !== undefined) return this.#interventions.get(by) ?? null;
    switch (reason) {
      case 'cut':
        return this.#cuts.findLast((cut) => cut.event < event && cut.link === link)?.event ?? null;
      case 'receiver-down':
        return (
          this.#crashes.findLast((crash) => crash.event < event && crash.node === (this.actionOf(event).node ?? to))
            ?.event ?? null
        );
      case 'no-route':
        return (
          this.#routes.findLast((routes) => routes.event < event && routes.node === this.actionOf(event).node)?.event ??
          null
        );
      case 'connection':
        return this.causeOf(event);
      default:
        return null;
    }
  }
}
