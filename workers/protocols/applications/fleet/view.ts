import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';

const batch = ['node', 'to', 'number', 'readings', 'alarms', 'waiting'];

/** A gateway stands for its devices: it shows how many it hears, and what waits in its buffer. */
export const fleetAppearance: ProtocolAppearance<Message> = {
  workload: true,
  title: { en: 'Sensor fleet', zh: '传感器群' },
  nodes: {
    gateway: { name: 'fleet.node.gateway', outline: 'frame', column: 0, setting: 'gateways' },
    archive: { name: 'fleet.node.log', outline: 'frame', column: 1, setting: 'log' },
  },
  glyphs: {
    Batch: { shape: 'square', hue: 'blue' },
    Alarm: { shape: 'triangle', hue: 'orange' },
    Stored: { shape: 'square', hue: 'blue', hollow: true },
  },
  called: (message) => (message.kind === 'Batch' && message.urgent ? 'Alarm' : message.kind),
  marks: (message) => (message.kind === 'Batch' && message.alarms.length > 0 ? { entries: message.alarms.length } : {}),
  opensAtCharts: true,
  versionsIn: () => [],
  notes: {
    'fleet.send': { weight: 54, slots: batch },
    'fleet.again': { weight: 76, slots: ['node', 'to', 'batches', 'waiting', 'waited'] },
    'fleet.drop': { weight: 88, slots: ['node', 'count', 'buffer', 'dropped'] },
    'fleet.hear': { weight: 82, slots: ['node', 'device', 'waiting', 'took'], forms: { first: [] } },
    'fleet.store': { weight: 50, slots: ['node', 'from', 'number', 'readings', 'total'] },
    'fleet.alarm': { weight: 90, slots: ['node', 'from', 'device', 'number', 'took', 'deadline'], forms: { late: [] } },
  },
};
