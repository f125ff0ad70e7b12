import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

const loss = slider('links.loss', 'Loss', '丢包率', 0, 0.4, 0.05);

export const sliders: FamilySliders = {
  'algorithm-bully': [slider('bully.timeout', 'Timeout', '超时', 50 * MILLISECOND, SECOND)],
  'algorithm-go-back-n': [
    slider('go-back-n.window', 'Window', '窗口', 1, 12, 1),
    slider('go-back-n.timeout', 'Timeout', '超时', 100 * MILLISECOND, SECOND),
    loss,
  ],
  'algorithm-selective-repeat': [
    slider('selective-repeat.window', 'Window', '窗口', 1, 8, 1),
    slider('selective-repeat.timeout', 'Timeout', '超时', 100 * MILLISECOND, SECOND),
    loss,
  ],
  'algorithm-quorums': [
    slider('quorums.R', 'Replicas read', '读的副本数 R', 1, 3, 1),
    slider('quorums.W', 'Replicas written', '写的副本数 W', 1, 3, 1),
  ],
};
