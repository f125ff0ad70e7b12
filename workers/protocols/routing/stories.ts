import type { Story } from '../../core/model/presentation/story.ts';
import { whichWay } from './stories/which-way.ts';

export const stories: readonly Story[] = [whichWay];
