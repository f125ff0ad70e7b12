import { useEffect, useRef, type ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { preferences } from '../../base/preferences/preferences.ts';
import { Icon } from '../../base/ui/icons.tsx';

type Props = {
  /** The number of scenarios; 0 while they load. */
  readonly count: number;
  readonly query: string;
  readonly setQuery: (query: string) => void;
  /** Opens the best result. */
  readonly submit: () => void;
};

/** The gallery's search field. `/` and ⌘K focus it from anywhere in the gallery. */
export function SearchField({ count, query, setQuery, submit }: Props): ReactNode {
  const text = useText();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const focus = (event: KeyboardEvent): void => {
      const isSlash =
        event.key === '/' && preferences.getState().singleKeys && !(event.target instanceof HTMLInputElement);
      if (!isSlash && !(event.key === 'k' && (event.ctrlKey || event.metaKey))) return;
      event.preventDefault();
      field.current?.focus();
    };
    window.addEventListener('keydown', focus);
    return () => window.removeEventListener('keydown', focus);
  }, []);
  const name = count === 0 ? text('gallery.search.loading') : text('gallery.search', { count });
  return (
    <label className="searchfield">
      <Icon name="search" />
      <input
        ref={field}
        type="search"
        value={query}
        placeholder={text('gallery.search.examples', { name })}
        aria-label={name}
        onChange={(event) => setQuery(event.target.value)}
        onKeyDown={({ key, nativeEvent }) => {
          if (key === 'Enter' && !nativeEvent.isComposing) submit();
        }}
      />
    </label>
  );
}
