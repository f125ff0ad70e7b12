import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

export const sliders: FamilySliders = {
  'application-semi-synchronous': [
    slider(
      'fallback',
      'Confirms alone after (0: never)',
      '多久后独自确认（0 为永不）',
      0,
      2 * SECOND,
      200 * MILLISECOND,
    ),
  ],
  'application-own-writes': [slider('applying', 'Replica’s lag', '副本的滞后', 0, 100 * MILLISECOND, 5 * MILLISECOND)],
  'application-file-sharing': [
    slider('pieces', 'Pieces', '分片数', 4, 24, 2),
    slider('uploadSlots', 'Uploads at once', '同时上传数', 1, 4, 1),
  ],
  'application-sensor-fleet': [
    slider('linger', 'Wait for a batch', '攒批的等待时间', 100 * MILLISECOND, 4 * SECOND),
    slider('radioLoss', 'Radio loss', '无线丢包率', 0, 0.5, 0.05),
  ],
  'application-layers': [
    slider('spfInitial', 'Wait before rerouting', '重新选路前的等待', 0, 500 * MILLISECOND, 50 * MILLISECOND),
    slider('timeoutMin', 'TCP’s least timeout', 'TCP 最短重传超时', 20 * MILLISECOND, SECOND),
  ],
};
