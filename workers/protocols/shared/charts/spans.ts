/** Rows of "Activity" in which each node does one thing at a time. */
import type { ActivityRow } from '../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

export type Span = ActivityRow['spans'][number];
export type SpanRow = {
  readonly node: NodeId;
  readonly isDown: boolean;
  readonly spans: readonly Span[];
  readonly marks: ActivityRow['marks'];
};
export type SpanRows = readonly SpanRow[];

/** The number of spans and marks kept for each node. */
const KEPT = 100;

export function emptyRow(node: NodeId): SpanRow {
  return { node, isDown: false, spans: [], marks: [] };
}

function changed(rows: SpanRows, node: NodeId, change: (row: SpanRow) => Partial<SpanRow>): SpanRows {
  const at = rows.findIndex((row) => row.node === node);
  const row = rows[at] ?? emptyRow(node);
  const after = { ...row, ...change(row) };
  return at < 0 ? [...rows, after] : rows.with(at, after);
}

/** The span that has not ended yet. */
export function openSpan({ spans }: SpanRow): Span | undefined {
  return spans.findLast(({ until }) => until === null);
}

export function endSpans(spans: readonly Span[], time: Nanoseconds): readonly Span[] {
  return spans.map((span) => (span.until === null ? { ...span, until: time } : span));
}

/**
 * Ends the current span and begins a new one, unless both are of the same kind.
 * @param kind the kind of the new span; null: none begins
 */
export function switchSpan(spans: readonly Span[], time: Nanoseconds, kind: Span['kind'] | null, text = '') {
  const last = spans.at(-1);
  if (last?.until === null && last.kind === kind && last.text === text) return spans;
  return kind === null ? endSpans(spans, time) : [...endSpans(spans, time), { kind, from: time, until: null, text }];
}

export function withSpan(rows: SpanRows, node: NodeId, time: Nanoseconds, kind: Span['kind'] | null, text = '') {
  return changed(rows, node, ({ spans }) => ({ spans: switchSpan(spans, time, kind, text).slice(-KEPT) }));
}

export function withMark(rows: SpanRows, node: NodeId, mark: SpanRow['marks'][number]): SpanRows {
  return changed(rows, node, ({ marks }) => ({ marks: [...marks, mark].slice(-KEPT) }));
}

/** Follows the crashes and restarts of the nodes that have a row; a crash is marked with a cross. */
export function withCrashes(rows: SpanRows, { input, effects, time }: TapeEvent): SpanRows {
  const isCrash = input.kind === 'intervention' || (input.kind === 'exit' && input.killed);
  return effects.reduce((before, effect) => {
    if (effect.kind !== 'node' || !before.some(({ node }) => node === effect.node)) return before;
    const after = changed(before, effect.node, () => ({ isDown: !effect.up }));
    return isCrash && !effect.up ? withMark(after, effect.node, { kind: 'lost', at: time, text: '' }) : after;
  }, rows);
}
