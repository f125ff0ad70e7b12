import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Message } from './state.ts';
import { notes } from './notes.ts';

/** Devices are not drawn as nodes: a gateway shows how many it receives from, and its buffered readings. */
export const fleetAppearance: ProtocolAppearance<Message> = {
  workload: true,
  title: { en: 'Sensor fleet', zh: '传感器群' },
  nodes: {
    gateway: { name: 'fleet.node.gateway', outline: 'frame', column: 0, setting: 'gateways' },
    archive: { name: 'fleet.node.log', outline: 'frame', column: 1, setting: 'log' },
  },
  members: () => ({ kinds: { gateway: 'live' }, lists: { gateways: {} } }),
  glyphs: {
    Batch: { shape: 'square', hue: 'blue' },
    Alarm: { shape: 'triangle', hue: 'orange' },
    Stored: { shape: 'square', hue: 'blue', hollow: true },
  },
  called: (message) => (message.kind === 'Batch' && message.urgent ? 'Alarm' : message.kind),
  marks: (message) => (message.kind === 'Batch' && message.alarms.length > 0 ? { entries: message.alarms.length } : {}),
  opensAtCharts: true,
  versionsIn: () => [],
  notes,
};
