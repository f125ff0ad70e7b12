import type { Span } from './spans.ts';

/** Keeps the latest complete traces within a limit on spans, in whatever order the spans come. */
export class LatestTraces {
  readonly #maximum: number;
  readonly #dropped = new Set<string>();
  #spans: Span[] = [];
  /** No trace that began before this time is kept, even if it fits: a gap in the recording would lower its rate. */
  #cutoff = -Infinity;

  constructor(maximum: number) {
    this.#maximum = maximum;
  }

  add(span: Span): void {
    if (!this.#dropped.has(span.trace)) this.#spans.push(span);
    if (this.#spans.length > 1.25 * this.#maximum) this.#trim();
  }

  finish(): { readonly spans: readonly Span[]; readonly dropped: number } {
    this.#trim();
    return { spans: this.#spans, dropped: this.#dropped.size };
  }

  #trim(): void {
    const traces = new Map<string, { readonly begin: number; readonly count: number }>();
    for (const { trace, start } of this.#spans) {
      const { begin = Number.MAX_VALUE, count = 0 } = traces.get(trace) ?? {};
      traces.set(trace, { begin: start < begin ? start : begin, count: count + 1 });
    }
    let room = this.#maximum;
    for (const [trace, { begin, count }] of [...traces].sort(([, a], [, b]) => b.begin - a.begin)) {
      room -= count;
      if (room >= 0 && begin >= this.#cutoff) continue;
      this.#dropped.add(trace);
      this.#cutoff = Math.max(this.#cutoff, begin);
    }
    this.#spans = this.#spans.filter(({ trace }) => !this.#dropped.has(trace));
  }
}
