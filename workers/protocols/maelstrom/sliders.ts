import type { FamilySliders } from '../../core/model/presentation/slider.ts';
import { MILLISECOND } from '../../core/model/time.ts';
import { slider } from '../shared/scenarios/slider.ts';

export const sliders: FamilySliders = {
  'maelstrom-broadcast': [
    slider('maelstrom.latency', 'One-way delay', '单向时延', 10 * MILLISECOND, 400 * MILLISECOND),
  ],
  'maelstrom-tree': [slider('maelstrom.nodeCount', 'Nodes', '节点数', 3, 12, 1)],
};
