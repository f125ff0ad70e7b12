import type { FamilySliders } from '../../core/model/presentation/slider.ts';

export const sliders: FamilySliders = {
  'broker-partitions': [
    { setting: 'num.partitions', label: { en: 'Partitions', zh: '分区数' }, from: 1, to: 4, step: 1 },
    { setting: 'consumers', label: { en: 'Consumers', zh: '消费者数' }, from: 2, to: 5, step: 1 },
  ],
  'broker-work-queue': [
    { setting: 'publishRate', label: { en: 'Jobs', zh: '任务速率' }, from: 1, to: 10, step: 1 },
    { setting: 'prefetch', label: { en: 'Prefetch', zh: '预取数' }, from: 1, to: 8, step: 1 },
  ],
};
