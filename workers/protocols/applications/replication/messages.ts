/** Each client's numbered writes, and which of them each server has in its log. */
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { MessageRow } from '../../../core/model/presentation/messages.ts';
import { tableValues } from '../../../core/util/table.ts';
import { MessageRows, type RowName } from '../../shared/charts/message-rows.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { replication } from './protocol.ts';
import type { Disk, ServerState, State } from './state.ts';

type Server = Pick<ServerState, 'role' | 'log' | 'timeline'> & { readonly applied?: number };

const cells = {
  'replication.ask': { state: 'unconfirmed' },
  'replication.done': { state: 'done' },
  'replication.stale': { remark: 'stale' },
} as const;
const on = ['replication.ask', 'replication.done', 'replication.stale'] as const;

/** @param isNewest whether it is the newest primary, and up: a confirmed write that this one lacks is lost */
function showLog(
  rows: MessageRows,
  row: RowName,
  client: MessageRow,
  { log, applied }: Server,
  isNewest: boolean,
): void {
  const places = new Map(
    tableValues(log.entries).map((entry, at) => [entry.client === row.origin && entry.number, at]),
  );
  const { to: last, cell } = client.ranges.at(-1)!;
  const stateAt = (number: number) => {
    const place = places.get(number);
    if (place !== undefined) return row.role === 'replica' && place >= applied! ? 'queued' : 'done';
    return isNewest && (number < last || cell.state === 'done') ? 'lost' : 'expected';
  };
  for (let number = 1; number <= last; number++) {
    if (number === last || stateAt(number) !== stateAt(number + 1)) rows.append(row, number, stateAt(number));
  }
}

export const replicationMessages: ChartFold<readonly MessageRow[]> = {
  part: 'messages',
  on,
  initial: [],
  step(before, event) {
    const rows = new MessageRows(before);
    for (const { key, args } of notesIn(event, on)) {
      const row: RowName = { origin: args.node, topic: '', holder: args.node, role: 'writes' };
      rows.set(row, args.number, { ...cells[key], ...('form' in args && args.form === 'late' && { remark: 'late' }) });
    }
    return rows.rows;
  },
  read(clients, _time, worldView) {
    const rows = new MessageRows(clients);
    const servers = worldView.nodes.flatMap((node) => {
      const kept = (worldView.state(node, replication.name) ?? worldView.disk(node, replication.name)) as
        | State
        | Disk
        | undefined;
      return kept && 'log' in kept ? [{ ...kept, node }] : [];
    });
    const [newest] = servers.filter(({ role }) => role === 'primary').sort((a, b) => b.timeline - a.timeline);
    for (const client of clients) {
      for (const server of servers) {
        const role = worldView.isUp(server.node) ? (server.role === 'primary' ? 'primary' : 'replica') : 'down';
        showLog(rows, { ...client, holder: server.node, role }, client, server, server === newest && role !== 'down');
      }
    }
    return rows.reading;
  },
};
