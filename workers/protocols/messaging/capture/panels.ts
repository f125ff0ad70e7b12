import { tableForEach } from '../../../core/util/table.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import type { Queue as Row, QueueCell } from '../../../core/model/presentation/process-view.ts';
import type { Queue, Recorded, State } from './state.ts';
import { captureAppearance } from './appearance.ts';
import { fieldsPanel } from '../../../core/model/presentation/panel.ts';

/** The maximum number of cells drawn per queue. */
const CELLS_MAX = 32;

/** The head of a queue is at the right. */
function rowOf({ name, messages }: Queue): Row {
  const cells: QueueCell[] = [];
  let held = 0;
  tableForEach(messages, (kept, key) => {
    if (kept.held) held += 1;
    if (cells.length < CELLS_MAX) {
      cells.push({
        text: String(Number(key)),
        state: kept.held ? 'held' : 'waits',
        ...(kept.attempts > 1 && { attempt: kept.attempts }),
      });
    }
  });
  return {
    name,
    cells: cells.toReversed(),
    length: messages.size,
    says: { key: 'capture.says.queue', args: { ready: messages.size - held, held } },
  };
}

function rowOfCalls(open: number): Row {
  const cells = Array.from({ length: Math.min(open, CELLS_MAX) }, (): QueueCell => ({ text: '', state: 'held' }));
  return { name: '', cells, length: open, says: { key: 'capture.says.calls', args: { open } } };
}

export const capturePresenter: Presenter<State, Recorded> = {
  ...captureAppearance,
  project({ part, queues, open, sent, received }) {
    const numbers = { sent: sent.packets, received: received.packets };
    const rows = open === undefined ? queues.map(rowOf) : [rowOfCalls(Math.max(0, open))];
    return { glyph: part, ...(rows.length > 0 && { queues: rows }), numbers };
  },
  panels: ({ part, sent, received }) => [
    fieldsPanel(
      'packets',
      part === 'traced' ? 'capture.panel.calls' : 'capture.panel.packets',
      [
        { name: 'capture.field.sent', value: String(sent.packets) },
        { name: 'capture.field.bytes-sent', value: String(sent.bytes) },
        { name: 'capture.field.received', value: String(received.packets) },
        { name: 'capture.field.bytes-received', value: String(received.bytes) },
      ].filter(({ name }) => part !== 'traced' || !name.includes('bytes')),
    ),
  ],
};
