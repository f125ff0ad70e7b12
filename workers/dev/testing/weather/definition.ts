import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { defineEntry } from '../../../core/model/protocol.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { withPoint, type Curve } from '../../../protocols/shared/charts/curves.ts';
import { lineChart } from '../../../protocols/shared/charts/readings.ts';
import { notesOf } from '../../../protocols/shared/folds/notes.ts';
import { weather, weatherSettings, type Reading, type State } from './protocol.ts';
import { weatherAppearance } from './appearance.ts';

const presenter: Presenter<State, Reading> = {
  ...weatherAppearance,
  project: ({ measures, degrees }) => ({
    glyph: measures ? 'thermometer' : 'display',
    badge: `${degrees} °C`,
    numbers: { degrees },
  }),
  panels: () => [],
};

const degreesChart: ChartFold<readonly Curve[]> = {
  on: ['weather.measure'],
  initial: [],
  step(curves, event) {
    const [measured] = notesOf(event, 'weather.measure');
    return withPoint(curves, event.node!, [event.time, Number(measured!['degrees'])]);
  },
  read: (lines) => lineChart('degrees', 'weather.chart.degrees', 'count', lines),
};

export const weatherDefinition = defineEntry({
  protocol: weather,
  presenter,
  settings: weatherSettings,
  invariants: [],
  metrics: [],
  bugs: [],
  charts: [degreesChart],
});
