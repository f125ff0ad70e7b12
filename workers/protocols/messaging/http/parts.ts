/** The numbered parts of the latest response: ready or sent at the server, and read by the browser. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { MessageRows } from '../../shared/charts/message-rows.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { http } from './protocol.ts';
import { MILLISECOND } from '../../../core/model/time.ts';

/** The latest response. `of` and `read` are bytes. */
type Response = {
  readonly node: string;
  readonly path: string;
  readonly at: number;
  readonly of: number;
  readonly arrivals: readonly { readonly read: number; readonly time: number }[];
};

/** The first arrivals are shown with their times. */
const TIMED = 32;

const on = ['http.answer', 'http.read', 'http.done', 'http.drop'] as const;

export const httpParts: ChartFold<Response | null> = {
  part: 'messages',
  on,
  initial: null,
  step: (before, event) =>
    notesIn(event, on).reduce((last, { key, args }) => {
      if (key === 'http.answer') return { node: args.node, path: args.path, at: event.time, of: args.of, arrivals: [] };
      if (last?.path !== args.path) return last;
      const arrival = { read: key === 'http.read' ? args.read : last.of, time: event.time };
      return key === 'http.drop' ? null : { ...last, arrivals: [...last.arrivals.slice(0, TIMED), arrival] };
    }, before),
  read(response, time, worldView) {
    const rows = new MessageRows();
    const state = response && stateOf(http, worldView, response.node);
    if (!response || !state || !('answers' in state)) return rows.reading;
    const { node, path, at, of, arrivals } = response;
    const { browser, body, pieceBytes, pieceInterval } = configOf(http, worldView, node)!;
    const parts = (bytes: number): number => Math.ceil(bytes / pieceBytes);
    const sender = { origin: node, topic: '', holder: node, role: 'sends' } as const;
    const receiver = { ...sender, holder: browser, role: 'receives' } as const;
    const sent = parts(state.answers.find(({ request }) => request.path === path)?.written ?? of);
    const ready = Math.min(parts(of), 1 + Math.floor((time - at) / Math.max(1, pieceInterval)));
    rows.append(sender, sent, 'done');
    if (body === 'buffered') rows.append(sender, ready, 'unsent');
    arrivals.forEach((arrival, place) => {
      const label = place < TIMED ? `${Math.round(arrival.time / MILLISECOND)} ms` : '';
      rows.append(receiver, parts(arrival.read), 'done', label);
    });
    rows.append(receiver, parts(of), 'expected');
    return rows.reading;
  },
};
