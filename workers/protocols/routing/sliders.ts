import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

export const sliders: FamilySliders = {
  'routing-textbook': [
    slider('links.u-w.cost', 'Cost of u–w', 'u–w 的代价', 1, 9, 1),
    slider('links.w-z.cost', 'Cost of w–z', 'w–z 的代价', 1, 9, 1),
  ],
  'routing-two-ways': [
    {
      setting: 'spfInitial',
      label: { en: 'Wait before computing', zh: '计算前的等待' },
      from: 10 * MILLISECOND,
      to: SECOND,
    },
  ],
  'routing-ring': [slider('lateBy', 'Lag of the late router', '慢路由器的滞后', 0, SECOND, 100 * MILLISECOND)],
  'routing-arpanet-1969': [slider('links.bandwidth', 'Bandwidth', '带宽', 10_000, 5_000_000)],
  'routing-lost-hello': [
    slider('helloInterval', 'Hello every', 'Hello 间隔', SECOND, 20 * SECOND),
    slider('deadInterval', 'Dead after', '失效时间', 4 * SECOND, 60 * SECOND),
  ],
  'routing-count-to-infinity': [slider('infinity', 'Infinity', '“无穷大”的取值', 6, 32, 2)],
  'routing-bad-news': [slider('infinity', 'Infinity', '“无穷大”的取值', 70, 200, 10)],
};
