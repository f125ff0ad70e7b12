import { useId, useRef, type KeyboardEvent, type ReactNode } from 'react';
import { Icon, type IconName } from './icons.tsx';

export type Tab<Id extends string> = {
  readonly id: Id;
  readonly name: string;
  readonly count?: number;
  /** Shown instead of the name. */
  readonly icon?: IconName;
};

type Props<Id extends string> = {
  /** The tab list's accessible name. */
  readonly label: string;
  readonly tabs: readonly Tab<Id>[];
  readonly selected: Id;
  readonly select: (id: Id) => void;
  readonly className: string;
  readonly tabClassName?: string;
  /** Rendered in the same row, after the tabs. */
  readonly aside?: ReactNode;
  readonly children: ReactNode;
};

/** A row of tabs and the selected tab's panel. Arrow keys move between the tabs, and not the playhead. */
export function Tabs<Id extends string>({
  label,
  tabs,
  selected,
  select,
  className,
  tabClassName,
  aside,
  children,
}: Props<Id>): ReactNode {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const onKeyDown = (event: KeyboardEvent): void => {
    const now = tabs.findIndex((tab) => tab.id === selected);
    const next = nextTab(event.key, now, tabs.length);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    const tab = tabs[next];
    if (!tab) return;
    select(tab.id);
    list.current?.querySelectorAll<HTMLElement>('[role=tab]')[next]?.focus();
  };
  return (
    <>
      <div className={className}>
        <div ref={list} className="tablist" role="tablist" tabIndex={-1} aria-label={label} onKeyDown={onKeyDown}>
          {tabs.map((tab) => (
            <button
              key={tab.id}
              type="button"
              role="tab"
              id={`${id}-${tab.id}`}
              className={tabClassName}
              aria-label={tab.icon && tab.name}
              aria-selected={tab.id === selected}
              aria-controls={`${id}-panel`}
              tabIndex={tab.id === selected ? 0 : -1}
              onClick={() => select(tab.id)}
            >
              {tab.icon ? <Icon name={tab.icon} /> : tab.name}
              {tab.count ? <span className="tabcount">{tab.count}</span> : null}
            </button>
          ))}
        </div>
        {aside}
      </div>
      <div className="tabpanel" role="tabpanel" id={`${id}-panel`} aria-labelledby={`${id}-${selected}`}>
        {children}
      </div>
    </>
  );
}

function nextTab(key: string, now: number, count: number): number | null {
  switch (key) {
    case 'ArrowRight':
      return (now + 1) % count;
    case 'ArrowLeft':
      return (now - 1 + count) % count;
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return null;
  }
}
