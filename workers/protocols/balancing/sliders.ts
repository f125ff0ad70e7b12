import type { FamilySliders, Slider } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

const rate: Slider = { setting: 'rate', label: { en: 'Requests', zh: '请求速率' }, from: 20, to: 400 };

const weightOf = (server: string, item: number): Slider => ({
  setting: 'weights',
  item,
  label: { en: `Weight of ${server}`, zh: `${server} 的权重` },
  from: 1,
  to: 12,
  step: 1,
});

const work = slider('serviceMean', 'Work per request', '处理时间', 5 * MILLISECOND, 100 * MILLISECOND);

const speedOf = (server: string, item: number): Slider => ({
  ...slider('speeds', `Speed of ${server}`, `${server} 的速度`, 0.2, 2, 0.1),
  item,
  unit: { en: '×', zh: '×' },
});

export const sliders: FamilySliders = {
  'balance-turns': [
    { ...rate, from: 2, to: 40 },
    {
      setting: 'serviceMean',
      label: { en: 'Usual work per request', zh: '正常处理时间' },
      from: 10 * MILLISECOND,
      to: SECOND,
    },
  ],
  'balance-credits': ['S1', 'S2', 'S3'].map((server, item) => ({ ...weightOf(server, item), to: 6 })),
  'balance-weighted': [weightOf('S1', 0), rate],
  balance: ['S1', 'S2', 'S3'].map(weightOf),
  'balance-round-robin': [speedOf('S3', 2), rate, work],
  'balance-plain-or-weighted': [speedOf('S3', 2), weightOf('S1', 0), rate],
  'balance-unequal': [rate, speedOf('S4', 3)],
  'balance-two-choices': [
    { ...rate, from: 100, to: 600, step: 50 },
    slider('choices', 'Servers compared', '比较的服务器数', 1, 5, 1),
  ],
  'balance-closed-loop': [rate, speedOf('S4', 3)],
  'balance-herd': [
    slider('healthInterval', 'Counts refreshed every', '计数刷新间隔', 20 * MILLISECOND, 2 * SECOND),
    rate,
  ],
  'balance-black-hole': [slider('ejectAfter', 'Errors until ejection', '几次出错后摘除', 1, 100)],
  'balance-retry-storm': [
    slider('attempts', 'Attempts', '尝试次数', 1, 6, 1),
    { ...slider('retryBudget', 'Retry budget', '重试预算', 5, 1000), unit: { en: '%', zh: '%' } },
    { ...rate, to: 200 },
  ],
  'balance-losing-a-server': [
    slider('keys', 'Keys', '键的个数', 20, 400),
    slider('virtualNodes', 'Points per server', '每台的虚拟节点数', 1, 200),
  ],
  'balance-slow-start': [
    slider('slowStart', 'Slow start', '慢启动时长', 0, 6 * SECOND, 500 * MILLISECOND),
    { ...rate, to: 200 },
  ],
  'balance-health-flapping': [slider('unhealthyAfter', 'Failed checks until out', '几次失败后摘除', 1, 6, 1), rate],
  'balance-autoscaling': [
    slider('scaleInterval', 'Measured every', '测量间隔', SECOND, 15 * SECOND),
    slider('bootTime', 'Boot time', '启动耗时', SECOND, 15 * SECOND),
  ],
};
