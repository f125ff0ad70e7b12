import type { RunHighlight } from '../contract/types.ts';
import type { TapeEvent } from '../model/event.ts';
import type { Registry } from '../model/protocol.ts';
import { MOMENT_WEIGHT } from '../model/presentation/appearance.ts';

/** The maximum number of highlights stored for a run; the oldest are dropped first. */
const MOMENTS_MAX = 200;

/**
 * Collects a run's highlights: the events at which a protocol wrote a note whose weight (importance) is at least
 * `MOMENT_WEIGHT`. Of several such notes at one event, the most important is kept.
 */
export class Moments {
  private readonly weights: ReadonlyMap<string, number>;
  private list: readonly RunHighlight[];

  constructor(registry: Registry, before: readonly RunHighlight[] = []) {
    const weights = registry.flatMap(({ presenter: { notes } }) =>
      Object.keys(notes)
        .sort()
        .map((key) => [key, notes[key]!.weight] as const),
    );
    this.weights = new Map(weights.filter(([, weight]) => weight >= MOMENT_WEIGHT));
    this.list = before;
  }

  add({ event, time, node, process, effects }: TapeEvent): void {
    let most = 0;
    let moment: RunHighlight | null = null;
    for (const effect of effects) {
      if (effect.kind !== 'note') continue;
      const weight = this.weights.get(effect.key) ?? 0;
      if (weight <= most) continue;
      most = weight;
      moment = { event, time, node, process, key: effect.key, args: effect.args };
    }
    if (moment) this.list = [...this.list.slice(1 - MOMENTS_MAX), moment];
  }

  /** The run's highlights (events with an important note) before the event numbered `event`. */
  before(event: number): readonly RunHighlight[] {
    return this.list.filter((moment) => moment.event < event);
  }

  get all(): readonly RunHighlight[] {
    return this.list;
  }
}
