import type { CaptureForm, PacketRow } from '../../../workers/service/contract.ts';
import { csvOf, type CsvCell } from '../../../workers/core/util/csv.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { messageName } from '../../base/protocols/appearance.ts';
import { download } from '../../base/ui/download.ts';
import type { Session } from '../../run/state/types.ts';
import { fieldsOf, isOwn, type OwnColumn } from './columns.ts';
import { describeMessage } from './info.ts';

const types: { readonly [Form in CaptureForm]: string } = {
  pcapng: 'application/octet-stream',
  har: 'application/json',
  shiviz: 'text/plain',
};
const endings: { readonly [Form in CaptureForm]: string } = { pcapng: 'pcapng', har: 'har', shiviz: 'log' };

/** Saves every packet of the current branch as a capture for other programs. */
export async function saveCapture({ simulator, store }: Session, form: CaptureForm): Promise<void> {
  const { info, branch } = store.getState();
  const bytes = await simulator.capture(info.run, branch, form);
  if (!bytes) return;
  const name = `${info.scenario.id}.${endings[form]}`;
  download(new Blob([new Uint8Array(bytes)], { type: types[form] }), name);
  // Wireshark opens larger captures than this page does, so the file is saved all the same.
  const read = await simulator.summarize(name, bytes);
  if (!read.ok) store.setState({ problem: { key: 'packets.for-others', args: {}, because: read.problem } });
}

/** The worker returns field values as strings. */
const fieldCell = (value = ''): CsvCell =>
  /^-?\d/.test(value) && String(Number(value)) === value ? Number(value) : value;

/** Saves all packets that match the filter as CSV with these columns (RFC 4180). */
export async function saveTable(
  session: Session,
  filter: string,
  columns: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const { simulator, store } = session;
  const names = sessionNames(session);
  const { info, branch } = store.getState();
  const fields = fieldsOf(columns);
  const lines: (readonly CsvCell[])[] = [columns.flatMap((column) => (isOwn(column) ? heads[column] : [column]))];
  for (let first = 0, all = 1; first < all;) {
    const result = await simulator.packets(info.run, branch, filter, first, fields);
    if (signal.aborted) return;
    if (!result.ok || result.value.rows.length === 0) break;
    const { rows, events, addresses } = result.value;
    const ips = new Map(addresses.map(({ node, ip }) => [node, ip]));
    const endOf = (node: NodeId): readonly string[] => [names.node(node), ips.get(node) ?? ''];
    lines.push(
      ...rows.map((row) =>
        columns.flatMap((column) =>
          isOwn(column) ? cellsOf(column, row, endOf) : [fieldCell(row.values?.[fields.indexOf(column)])],
        ),
      ),
    );
    all = events.length;
    first += rows.length;
  }
  download(new Blob([csvOf(lines)], { type: 'text/csv' }), `${info.scenario.id}.csv`);
}

const heads: { readonly [Column in OwnColumn]: readonly string[] } = {
  number: ['No.'],
  time: ['Time (s)'],
  from: ['From', 'From (IP)'],
  to: ['To', 'To (IP)'],
  protocol: ['Protocol'],
  length: ['Length'],
  info: ['Info'],
};

function cellsOf(
  column: OwnColumn,
  { number, time, from, to, process, protocol, length, message }: PacketRow,
  endOf: (node: NodeId) => readonly string[],
): readonly CsvCell[] {
  switch (column) {
    case 'number':
      return [number];
    case 'time':
      return [time / SECOND];
    case 'from':
      return endOf(from);
    case 'to':
      return endOf(to);
    case 'protocol':
      return [protocol];
    case 'length':
      return [length];
    case 'info':
      return [message === null ? '' : `${messageName(message, process)} ${describeMessage(message, process)}`.trim()];
  }
}
