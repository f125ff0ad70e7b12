import type { FamilySliders, Slider } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';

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
  'balance-turns': [
    { ...rate, from: 2, to: 40 },
    { setting: 'serviceMean', label: { en: 'Work per request', zh: '处理时间' }, from: 10 * MILLISECOND, to: SECOND },
  ],
  'balance-credits': ['S1', 'S2', 'S3'].map((server, item) => ({ ...weightOf(server, item), to: 6 })),
  'balance-weighted': [weightOf('S1', 0), rate],
};
