import type { FamilySliders, Slider } from '../../core/model/presentation/slider.ts';

const rate: Slider = { setting: 'rate', label: { en: 'Requests', zh: '请求速率' }, from: 20, to: 400 };

const weightOf = (server: string, item: number): Slider => ({
  setting: 'weights',
  item,
  label: { en: `Weight of ${server}`, zh: `${server} 的权重` },
  from: 1,
  to: 12,
  step: 1,
});

export const sliders: FamilySliders = {
  'balance-weighted': [weightOf('S1', 0), rate],
};
