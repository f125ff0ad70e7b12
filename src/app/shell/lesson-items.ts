import type { Translate } from '../../base/i18n/text.ts';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { noProgress } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';

/**
 * The menu items that start a lesson on this run, or reopen the run's lesson.
 * @param separate ends a comparison: a lesson is about one run
 */
export function lessonItems({ store, player }: Session, text: Translate, separate: () => void): readonly MenuItem[] {
  const { lesson } = store.getState();
  if (lesson && !lesson.closed) return [];
  const open = (): void => {
    separate();
    player.pause();
    const blank = { content: { title: '', steps: [] }, progress: { ...noProgress, mode: 'edit' } } as const;
    store.setState({ lesson: { ...(lesson ?? blank), closed: false }, selection: null });
  };
  return [{ id: 'lesson', name: text(lesson ? 'lesson.resume' : 'lesson.make'), icon: 'flag', onSelect: open }];
}
