import type { Family } from '../../../core/model/presentation/family.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { scenarioOf } from '../../../protocols/shared/scenarios/builder.ts';
import { link, nodesOf } from '../../../protocols/shared/scenarios/topology.ts';
import { weatherSettings } from './protocol.ts';

const thermometers = ['T1', 'T2', 'T3'];

const scenario: Scenario = scenarioOf(
  {
    id: 'weather',
    family: 'weather',
    text: {
      en: {
        title: 'Three thermometers',
        watch: 'Each thermometer tells the display what it measures.',
        try: 'Cut the link of T2: the display goes on showing its last reading.',
      },
      zh: {
        title: '三支温度计',
        watch: '每支温度计把测到的温度告诉显示屏。',
        try: '切断 T2 的链路：显示屏上仍是它最后一次的读数。',
      },
    },
    topology: {
      nodes: nodesOf([...thermometers, 'D']),
      links: thermometers.map((id) => link(id, 'D', { latency: 50 * MILLISECOND })),
    },
    processes: [{ protocol: 'weather', nodes: 'all', config: { display: 'D' } }],
    parameters: [{ sets: [{ protocol: 'weather', config: 'interval' }] }],
    opening: { time: 0, speed: 0.1 },
  },
  { weather: weatherSettings },
);

export const family: Family = {
  id: 'weather',
  order: 100,
  name: { en: 'Weather', zh: '天气' },
  question: { en: 'How warm is it?', zh: '现在多少度？' },
  scenarios: [scenario],
};
