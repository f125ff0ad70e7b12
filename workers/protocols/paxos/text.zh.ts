import type { Translation } from '../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** Chinese labels that the protocols of the Paxos family share. */
export const texts = {
  'ask.field.command': '命令',
  'metric.longestSilenceMs': '最长决议间隔（ms）',
  'metric.longestSilenceMs.how': '没有作出新决定的最长一段时间。',
} as const satisfies Translation<typeof english>;
