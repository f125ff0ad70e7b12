import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import type { Tab } from '../../base/ui/Tabs.tsx';

type Props<Id extends string> = {
  readonly views: readonly Tab<Id>[];
  readonly selected: Id;
  readonly select: (id: Id) => void;
};

/** Chooses between the pages of a tab that has several. */
export function Views<Id extends string>({ views, selected, select }: Props<Id>): ReactNode {
  const text = useText();
  if (views.length < 2) return null;
  return (
    <fieldset className="views" aria-label={text('drawer.view')}>
      {views.map(({ id, name, count }) => (
        <button key={id} type="button" aria-pressed={id === selected} onClick={() => select(id)}>
          {name}
          {count ? <span className="tabcount">{count}</span> : null}
        </button>
      ))}
    </fieldset>
  );
}
