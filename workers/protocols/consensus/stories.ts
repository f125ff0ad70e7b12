import type { Story } from '../../core/model/presentation/story.ts';
import { whatSurvives } from './stories/what-survives.ts';
import { whoLeads } from './stories/who-leads.ts';

export const stories: readonly Story[] = [whatSurvives, whoLeads];
