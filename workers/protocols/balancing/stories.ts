import type { Story } from '../../core/model/presentation/story.ts';
import { whoseRequest } from './stories/whose-request.ts';

export const stories: readonly Story[] = [whoseRequest];
