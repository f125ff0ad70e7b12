import type { ProtocolAppearance } from '../../../core/model/presentation/appearance.ts';
import type { Reading } from './protocol.ts';
import { notes } from './notes.ts';

/** Thermometers stand on the left, the display on the right. */
export const weatherAppearance: ProtocolAppearance<Reading> = {
  title: { en: 'Thermometers', zh: '温度计' },
  nodes: {
    display: { name: 'weather.node.display', outline: 'diamond', column: 1, setting: 'display' },
    thermometer: { name: 'weather.node.thermometer', outline: 'circle', column: 0 },
  },
  glyphs: { Reading: { shape: 'circle', hue: 'orange' } },
  notes,
};
