import { defineProtocol, type FamilyDefinition } from '../../../core/model/protocol.ts';
import type { ProtocolView } from '../../../core/model/presentation/appearance.ts';
import { withPoint, type Curve } from '../../../protocols/shared/charts/curves.ts';
import { weather, weatherSettings, type Reading, type State } from './protocol.ts';
import { family } from './scenarios.ts';
import { weatherAppearance } from './view.ts';

const view: ProtocolView<State, Reading> = {
  ...weatherAppearance,
  project: ({ measures, degrees }) => ({
    glyph: measures ? 'thermometer' : 'display',
    badge: `${degrees} °C`,
    numbers: { degrees },
  }),
  panels: () => [],
};

const weatherDefinition = defineProtocol({
  protocol: weather,
  view,
  settings: weatherSettings,
  invariants: [],
  metrics: [],
  bugs: [],
  charts: [
    {
      name: 'weather.degrees',
      on: ['weather.measure'],
      initial: [],
      step: (value, { time, node, effects }) =>
        effects.reduce(
          (curves, effect) =>
            effect.kind === 'note' ? withPoint(curves, node ?? '', [time, Number(effect.args['degrees'])]) : curves,
          value as readonly Curve[],
        ),
      read: (value) => ({
        charts: [
          {
            kind: 'lines',
            id: 'degrees',
            title: { key: 'weather.chart.degrees' },
            unit: 'count',
            lines: value as readonly Curve[],
          },
        ],
        warnings: [],
      }),
    },
  ],
});

export const definition: FamilyDefinition = { ...family, protocols: [weatherDefinition] };
