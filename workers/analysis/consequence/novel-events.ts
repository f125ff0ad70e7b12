/** Separates the novel events after a fault from those that a run repeats, and finds the waits between them. */
import type { Wait } from '../../core/model/consequence.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { joinNames, lookUp } from '../../core/util/names.ts';

/** Notes with a lower weight are routine. */
const NOVEL_WEIGHT = 50;
/** A pause is a wait if it takes this share of the time from the fault to the last novel event. */
const WAIT_SHARE = 1 / 8;

/** Novel events: a node's routes change, it learns of a link change, or it writes a new high-weight note. */
export class NovelEvents {
  readonly #registry: Registry;
  readonly #written = new Set<string>();
  readonly #events: TapeEvent[] = [];

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  get lastTime(): Nanoseconds {
    return this.#events.at(-1)?.time ?? 0;
  }

  /** @returns the weight of the event's heaviest note */
  see(event: TapeEvent): number {
    let [heaviest, isNovel] = [0, event.input.kind === 'link'];
    for (const effect of event.effects) {
      if (effect.kind === 'routes' && effect.changed > 0) isNovel = true;
      if (effect.kind !== 'note') continue;
      const { notes } = this.#registry.find(({ protocol }) => protocol.name === event.process)!.presenter;
      const weight = lookUp(notes, effect.key)?.weight ?? 0;
      heaviest = Math.max(heaviest, weight);
      if (weight < NOVEL_WEIGHT) continue;
      const name = joinNames([event.node!, effect.key]);
      isNovel ||= !this.#written.has(name);
      this.#written.add(name);
    }
    if (isNovel) this.#events.push(event);
    return heaviest;
  }

  /** The waits between a time and an event. */
  waits(start: Nanoseconds, until: number): readonly Wait[] {
    const events = this.#events.filter(({ event }) => event <= until);
    const shortest = WAIT_SHARE * ((events.at(-1)?.time ?? start) - start);
    return events
      .map((event, at) => ({ from: events[at - 1]?.time ?? start, until: event }))
      .filter((wait) => wait.until.time - wait.from > shortest);
  }
}
