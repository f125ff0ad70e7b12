import type { Story } from '../../core/model/presentation/story.ts';
import { didItArrive } from './stories/did-it-arrive.ts';

export const stories: readonly Story[] = [didItArrive];
