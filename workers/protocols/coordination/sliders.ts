import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

const sessionTimeout = slider('sessionTimeout', 'Session timeout', '会话超时', 4 * SECOND, 30 * SECOND, 2 * SECOND);

const lockDelay = slider('lockDelay', 'Lock-delay', '锁延迟', 0, 20 * SECOND, SECOND);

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
  'coordination-session': [sessionTimeout],
  'coordination-zookeeper-stop': [sessionTimeout],
  'coordination-rumours': [
    slider('gossipNodes', 'Members told per round', '每轮告知的成员数', 1, 6, 1),
    slider('loss', 'Loss', '丢包率', 0, 0.5, 0.05),
    slider('gossipInterval', 'Round', '每轮时长', 100 * MILLISECOND, SECOND),
  ],
  'coordination-false-suspicion': [
    slider('probeTimeout', 'Probe timeout', '探测超时', 100 * MILLISECOND, 800 * MILLISECOND, 100 * MILLISECOND),
    slider('indirectChecks', 'Helpers asked', '协助探测的成员数', 1, 5, 1),
  ],
  'coordination-lock-delay': [lockDelay],
  'coordination-consul-leave': [lockDelay],
};
