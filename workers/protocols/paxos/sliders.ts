import type { FamilySliders } from '../../core/model/presentation/slider.ts';

export const sliders: FamilySliders = {
  'paxos-majority': [
    { setting: 'acceptors', label: { en: 'Acceptors', zh: '接受者总数' }, from: 3, to: 7, step: 1 },
    { setting: 'quorum', label: { en: 'Needed', zh: '所需个数' }, from: 1, to: 5, step: 1 },
  ],
};
