import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';

export const sliders: FamilySliders = {
  'coordination-lock': [
    {
      setting: 'sessionTimeout',
      label: { en: 'Session timeout', zh: '会话超时' },
      from: 4 * SECOND,
      to: 20 * SECOND,
      step: 2 * SECOND,
    },
  ],
  'coordination-service-gone': [
    {
      setting: 'checkInterval',
      label: { en: 'Health check every', zh: '健康检查间隔' },
      from: 500 * MILLISECOND,
      to: 10 * SECOND,
    },
    { setting: 'lookInterval', label: { en: 'Lookup every', zh: '查询间隔' }, from: 200 * MILLISECOND, to: 4 * SECOND },
  ],
};
