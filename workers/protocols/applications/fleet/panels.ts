import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, QueueCell, ProcessView } from '../../../core/model/presentation/process-view.ts';
import type { GatewayState, LogState, Message, State } from './state.ts';
import { fleetAppearance } from './appearance.ts';
import { tablePanel, numberColumn, nodeColumn } from '../../shared/tables.ts';

/** The number of dots for a gateway's devices, and the readings per dot of its buffer. */
const DEVICES = 20;
const READINGS = 50;
const CELLS = 24;

const dots = (count: number, state: QueueCell['state']): readonly QueueCell[] =>
  Array.from({ length: count }, () => ({ text: '', state }));

function devicesOf({ rounds, devices }: GatewayState): Queue {
  const [sent, heard] = rounds.reduce(([all, well], round) => [all + round.sent, well + round.heard], [0, 0]);
  const part = sent === 0 ? 0 : heard / sent;
  const filled = Math.floor(part * DEVICES);
  return {
    name: '',
    cells: [...dots(DEVICES - filled, 'held'), ...dots(filled, 'waits')],
    length: DEVICES,
    says: { key: 'fleet.says.heard', args: { heard: Math.floor(100 * part), devices } },
  };
}

/** Alarms are drawn dark among the buffered readings. */
function cellsOf(readings: number, alarms: number, state: QueueCell['state']): readonly QueueCell[] {
  const urgent = Array.from({ length: alarms }, (): QueueCell => ({ text: '!', state: 'works' }));
  return [...dots(Math.max(0, Math.ceil(readings / READINGS) - alarms), state), ...urgent];
}

function bufferOf({ waiting, alarms, sending }: GatewayState): Queue {
  const away = sending.flatMap((batch) => cellsOf(batch.readings, batch.alarms.length, 'held'));
  const cells = [...cellsOf(waiting, alarms.length, 'waits'), ...away];
  return {
    name: '',
    cells: cells.slice(-CELLS),
    length: cells.length,
    says: { key: 'fleet.says.waiting', args: { count: waiting } },
  };
}

function logOf({ newest, from }: LogState): Queue {
  const total = Object.keys(from)
    .sort()
    .reduce((sum, gateway) => sum + from[gateway]!.readings, 0);
  return {
    name: '',
    cells: newest.map(({ readings, alarms }) => ({
      text: alarms > 0 ? `${readings}!` : String(readings),
      state: alarms > 0 ? 'works' : 'waits',
    })),
    length: newest.length,
    says: { key: 'fleet.says.stored', args: { count: total } },
  };
}

function project(state: State): ProcessView {
  if (state.role === 'log') return { glyph: 'archive', queues: [logOf(state)], numbers: {} };
  return {
    glyph: 'gateway',
    queues: [devicesOf(state), bufferOf(state)],
    numbers: { waiting: state.waiting, dropped: state.dropped },
  };
}

function panels(state: State): readonly Panel[] {
  if (state.role === 'gateway') {
    const { devices, waiting, sending, stored, dropped } = state;
    const fields = [
      { name: 'fleet.field.devices', value: String(devices) },
      { name: 'fleet.field.waiting', value: String(waiting) },
      { name: 'fleet.field.sending', value: String(sending.length) },
      { name: 'fleet.field.stored', value: String(stored) },
      { name: 'fleet.field.dropped', value: String(dropped) },
    ];
    return [fieldsPanel('gateway', 'fleet.panel.gateway', fields)];
  }
  const gateways = Object.keys(state.from).sort();
  return [
    tablePanel('stored', 'fleet.panel.log', gateways, [
      nodeColumn('fleet.column.gateway', (node) => node),
      numberColumn('fleet.column.readings', (node) => state.from[node]!.readings),
    ]),
  ];
}

export const fleetPresenter: Presenter<State, Message> = { ...fleetAppearance, project, panels };
