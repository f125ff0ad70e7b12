import type { Captions } from '../../../core/model/presentation/texts.ts';

/** What thermometers and their display say. */
export const texts = {
  'weather.measure.sentence': '<n>{node}</n> measures <b>{degrees}</b> °C and tells the display.',
  'weather.measure.why': '<v>before</v>= <b>{was}</b> °C',
  'weather.show.sentence': '<n>{node}</n> shows the <b>{degrees}</b> °C of <n>{from}</n>.',
  'weather.timer.measure.next': '{node} measures again',
  'weather.node.display': 'display',
  'weather.node.thermometer': 'thermometer',
  'weather.chart.degrees': 'Temperature (°C)',
  'setting.weather.interval': 'time between two readings',
} as const satisfies Captions<'weather'>;
