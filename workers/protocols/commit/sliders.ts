import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

export const sliders: FamilySliders = {
  'commit-two-phase': [
    slider('work', 'Time to prepare', '准备耗时', 5 * MILLISECOND, 400 * MILLISECOND),
    slider('timeout', 'Wait for votes', '等待投票的时限', 100 * MILLISECOND, 2 * SECOND),
  ],
  'commit-refused': [
    slider('patience', 'Time allowed', '允许的时间', 10 * MILLISECOND, 100 * MILLISECOND, 5 * MILLISECOND),
  ],
};
