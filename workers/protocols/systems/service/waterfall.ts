/** Single requests, followed through all parts: a recent one, the slowest, and the last that failed. */
import { isNote, type Note, type Notes } from '../../../core/model/note.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { ChartFold, Waterfall, WaterfallSpan } from '../../../core/model/presentation/chart.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { emptyTable, tableForEach, tableGet, tableRemove, tableSet, type Table } from '../../../core/util/table.ts';
import type { Publish } from '../../shared/layers/application.ts';
import { durationInNote } from '../../shared/folds/notes.ts';
import { messageTrace } from './trace.ts';

type Span = Omit<WaterfallSpan, 'depth'> & { readonly id: string; readonly parent: string };
/** `messages`: the trace ids, as consumers name them, of the messages that the request has published. */
type Trace = { readonly spans: readonly Span[]; readonly messages: readonly string[]; readonly omitted: number };
type Message = { readonly trace: string; readonly parent: string; readonly to: string; readonly at: Nanoseconds };
type Chosen = { readonly [which in Waterfall['which']]: string | null };

/** `traces` has the requests in flight, and those chosen for display. */
type Traces = { readonly traces: Table<Trace>; readonly messages: Table<Message>; readonly chosen: Chosen };

/** Beyond these limits, further requests are not traced, and further spans are only counted. */
const TRACES_MAX = 5000;
const SPANS_MAX = 120;
/** A chosen request is shown this long, so that a person can read it and its messages can be consumed. */
const SHOWN = SECOND;

// Spans and traces are copied field by field: spreading them would cost the page a tenth of its time.
function withTrace({ traces, messages, chosen }: Traces, name: string, trace: Trace): Traces {
  return { traces: tableSet(traces, name, trace), messages, chosen };
}

function withSpans(value: Traces, name: string, ...added: readonly Span[]): Traces {
  const trace = tableGet(value.traces, name);
  if (!trace) return value;
  const { spans, messages, omitted } = trace;
  return spans.length + added.length <= SPANS_MAX
    ? withTrace(value, name, { spans: [...spans, ...added], messages, omitted })
    : withTrace(value, name, { spans, messages, omitted: omitted + added.length });
}

function closed(value: Traces, name: string, id: string, until: Nanoseconds, failed: boolean): Traces {
  const trace = tableGet(value.traces, name);
  if (!trace) return value;
  const spans = trace.spans.map((span): Span =>
    span.id === id && span.until === null
      ? { id, parent: span.parent, name: span.name, kind: span.kind, from: span.from, until, failed }
      : span,
  );
  return withTrace(value, name, { spans, messages: trace.messages, omitted: trace.omitted });
}

function forgotten(value: Traces, name: string | null): Traces {
  const { recent, slowest, failed } = value.chosen;
  const trace = name === null || [recent, slowest, failed].includes(name) ? undefined : tableGet(value.traces, name);
  if (!trace) return value;
  const messages = trace.messages.reduce((left, message) => tableRemove(left, message), value.messages);
  return { traces: tableRemove(value.traces, name!), messages, chosen: value.chosen };
}

function rootOf({ traces }: Traces, name: string | null): Span | undefined {
  return name === null ? undefined : tableGet(traces, name)?.spans[0];
}

/** A request has ended: it replaces one of those chosen for display, or is forgotten. */
function ended(before: Traces, name: string, time: Nanoseconds, hasFailed: boolean): Traces {
  const value = closed(before, name, '', time, hasFailed);
  const root = rootOf(value, name);
  if (!root) return value;
  const { recent, slowest, failed } = value.chosen;
  const isStale = (other: string | null): boolean => time - (rootOf(value, other)?.until ?? -Infinity) >= SHOWN;
  const record = rootOf(value, slowest);
  const chosen = {
    recent: !hasFailed && isStale(recent) ? name : recent,
    slowest: !hasFailed && time - root.from > (record ? record.until! - record.from : 0) ? name : slowest,
    failed: hasFailed && isStale(failed) ? name : failed,
  };
  const isSame = chosen.recent === recent && chosen.slowest === slowest && chosen.failed === failed;
  return isSame ? forgotten(value, name) : [name, recent, slowest, failed].reduce(forgotten, { ...value, chosen });
}

function worked(value: Traces, args: Notes['service.work'], time: Nanoseconds): Traces {
  const message = tableGet(value.messages, args.trace);
  const [name, parent] = [args.node, args.parent];
  const arrived = time - durationInNote(args.waited);
  const leaf = (kind: Span['kind'], from: Nanoseconds, until: Nanoseconds): Span => ({
    id: 'leaf',
    parent,
    name,
    kind,
    from,
    until,
    failed: false,
  });
  const work = leaf('work', time, time + durationInNote(args.takes));
  const own = arrived < time ? [leaf('queue', arrived, time), work] : [work];
  if (!message) return withSpans(value, args.trace, ...own);
  const carried: Span = {
    id: parent,
    parent: message.parent,
    name: message.to,
    kind: 'message',
    from: message.at,
    until: arrived,
    failed: false,
  };
  return withSpans(value, message.trace, carried, ...own);
}

function published(value: Traces, args: Notes['broker.publish'], { input, time }: TapeEvent): Traces {
  if (input.kind !== 'told' || input.layer !== 'service') return value;
  const { trace: said, parent, to } = input.data as Publish;
  const name = tableGet(value.messages, said)?.trace ?? said;
  const trace = tableGet(value.traces, name);
  if (!trace || trace.messages.length >= SPANS_MAX) return value;
  const id = messageTrace(args.node, args.number);
  const traces = tableSet(value.traces, name, { ...trace, messages: [...trace.messages, id] });
  return { ...value, traces, messages: tableSet(value.messages, id, { trace: name, parent, to, at: time }) };
}

const spanNotes = [
  'service.request',
  'service.call',
  'service.return',
  'service.work',
  'service.pool',
  'service.done',
  'service.fail',
] as const;

function noted(value: Traces, { key, args }: Note<(typeof spanNotes)[number]>, event: TapeEvent): Traces {
  const { time } = event;
  const said = args.trace;
  const name = tableGet(value.messages, said)?.trace ?? said;
  switch (key) {
    case 'service.request': {
      if (value.traces.size >= TRACES_MAX) return value;
      const root: Span = {
        id: '',
        parent: 'none',
        name: args.node,
        kind: 'request',
        from: time,
        until: null,
        failed: false,
      };
      const begun = withTrace(value, name, { spans: [root], messages: [], omitted: 0 });
      return args.form === 'publishes' ? ended(begun, name, time, false) : begun;
    }
    case 'service.call': {
      const [id, parent, to] = [
        args.span,
        args.parent,
        args.endpoint === undefined ? args.to : `${args.to} ${args.endpoint}`,
      ];
      return withSpans(value, name, { id, parent, name: to, kind: 'call', from: time, until: null, failed: false });
    }
    case 'service.return':
      return closed(
        value,
        name,
        args.span,
        time,
        args.form !== undefined && args.form !== 'miss' && args.form !== 'cancelled',
      );
    case 'service.pool': {
      const [parent, from] = [args.parent, time - durationInNote(args.waited)];
      return withSpans(value, name, {
        id: 'leaf',
        parent,
        name: `${args.node} → ${args.part}`,
        kind: 'queue',
        from,
        until: time,
        failed: args.form !== undefined,
      });
    }
    case 'service.work':
      return worked(value, args, time);
    case 'service.done':
    case 'service.fail':
      return ended(value, name, time, key === 'service.fail');
  }
}

/** The requests of a client that went down will never end. */
function abandoned(before: Traces, node: string): Traces {
  let value = before;
  tableForEach(before.traces, ({ spans }, name) => {
    if (spans[0]!.name === node) value = forgotten(value, name);
  });
  return value;
}

/** The spans in depth-first order, siblings in the order in which they began. */
function ordered(spans: readonly Span[], parent: string, depth: number): readonly WaterfallSpan[] {
  return spans
    .filter((span) => span.parent === parent)
    .flatMap(({ id, name, kind, from, until, failed }) => [
      { name, kind, from, until, failed, depth },
      ...ordered(spans, id, depth + 1),
    ]);
}

export const waterfallChart: ChartFold<Traces> = {
  name: 'service.waterfalls',
  on: [...spanNotes, 'broker.publish', 'intervention'],
  initial: { traces: emptyTable(), messages: emptyTable(), chosen: { recent: null, slowest: null, failed: null } },
  step: (before, event) =>
    event.effects.reduce((value, effect) => {
      if (isNote(effect, spanNotes)) return noted(value, effect, event);
      if (isNote(effect, 'broker.publish')) return published(value, effect.args, event);
      return effect.kind === 'node' && !effect.up ? abandoned(value, effect.node) : value;
    }, before),
  read({ traces, chosen }) {
    const requests = (['recent', 'slowest', 'failed'] as const).flatMap((which): Waterfall[] => {
      const name = chosen[which];
      const trace = name === null ? undefined : tableGet(traces, name);
      return trace ? [{ which, name: name!, spans: ordered(trace.spans, 'none', 0), omitted: trace.omitted }] : [];
    });
    return { charts: [], waterfalls: requests, warnings: [] };
  },
};
