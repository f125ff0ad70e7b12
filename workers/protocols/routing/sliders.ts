import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';

export const sliders: FamilySliders = {
  'routing-two-ways': [
    {
      setting: 'spfInitial',
      label: { en: 'Wait before computing', zh: '计算前的等待' },
      from: 10 * MILLISECOND,
      to: SECOND,
    },
  ],
};
