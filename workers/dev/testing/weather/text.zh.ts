import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** 温度计和显示屏的文字。 */
export const texts = {
  'weather.measure.sentence': '<n>{node}</n> 测得 <b>{degrees}</b> °C，并告诉显示屏。',
  'weather.measure.why': '<v>上次</v>= <b>{was}</b> °C',
  'weather.show.sentence': '<n>{node}</n> 显示 <n>{from}</n> 的 <b>{degrees}</b> °C。',
  'weather.timer.measure.next': '{node} 再次测量',
  'weather.node.display': '显示屏',
  'weather.node.thermometer': '温度计',
  'weather.chart.degrees': '温度（°C）',
  'setting.weather.interval': '两次读数的间隔',
} as const satisfies Translation<typeof english>;
