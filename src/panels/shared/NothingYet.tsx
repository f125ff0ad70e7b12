import type { ReactNode } from 'react';
import type { StageView } from '../../../workers/core/model/presentation/stage-view.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';

type Props = { readonly session: Session; readonly view: StageView; readonly ids?: readonly string[] };

/** Stands for a view without content. The author of a file, who may have mistyped its `id`, learns the known ones. */
export function NothingYet({ session, view, ids = [] }: Props): ReactNode {
  const text = useText();
  const listsIds = ids.length > 0 && view === session.store.getState().info.scenario.view;
  return (
    <p className="viewkey">
      {text('stage-view.empty', { view: text(`stage-view.${view.kind}`) })}{' '}
      {listsIds ? text('stage-view.others', { ids: [...new Set(ids)].join(', ') }) : null}
    </p>
  );
}
