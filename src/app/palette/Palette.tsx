import { useEffect, useEffectEvent, useId, useMemo, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { Family } from '../../../workers/core/model/presentation/family.ts';
import type { CommandActions } from '../commands/commands.ts';
import { printed } from '../../base/ui/keys.ts';
import type { BufferedInput } from '../commands/useTypedAhead.ts';
import { loadFamilies } from '../../base/protocols/load-scenarios.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import type { MenuItem } from '../../base/ui/Menu.tsx';
import { useModal } from '../../base/ui/useModal.ts';
import { entriesFor, type PaletteEntry } from './entries.ts';
import './palette.css';

type Props = {
  readonly actions: CommandActions;
  readonly more: readonly MenuItem[];
  readonly typed: BufferedInput;
  readonly close: () => void;
};

/**
 * The command palette, which finds actions and places. It leaves the stage uncovered, to preview the chosen entry
 * there.
 */
export function Palette({ actions, more, typed, close }: Props): ReactNode {
  const text = useText();
  const id = useId();
  const { session } = actions;
  const dialog = useModal();
  const [families, setFamilies] = useState<readonly Family[]>([]);
  const [edited, edit] = useState<BufferedInput | null>(null);
  // A fast typist presses Enter before the scenarios have loaded.
  const { text: sought, entered } = edited ?? typed;
  const [at, setAt] = useState(0);
  useEffect(() => void loadFamilies().then(setFamilies), []);
  const entries = useMemo(
    () => entriesFor(sought, { actions, more, families, text }),
    [sought, actions, more, families, text],
  );
  const chosen = entries[Math.min(at, entries.length - 1)];
  useEffect(() => {
    session.store.setState({ hover: chosen?.about ?? null, previewed: chosen?.cuts ?? [] });
    document.getElementById(`${id}${chosen?.id}`)?.scrollIntoView({ block: 'nearest' });
  }, [session, id, chosen]);
  useEffect(() => () => session.store.setState({ hover: null, previewed: [] }), [session]);
  const take = (entry: PaletteEntry | undefined): void => {
    if (!entry) return;
    close();
    entry.onSelect();
  };
  const takeChosen = useEffectEvent(() => take(chosen));
  useEffect(() => {
    if (entered && families.length > 0) takeChosen();
  }, [entered, families]);
  const onKeyDown = (event: KeyboardEvent): void => {
    event.stopPropagation();
    // Ignore keys while an input method is composing.
    if (event.nativeEvent.isComposing) return;
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, PageDown: at + 8, PageUp: at - 8 }[event.key];
    if (to !== undefined) setAt(Math.max(0, Math.min(entries.length - 1, to)));
    else if (event.key === 'Enter' && chosen) take(chosen);
    else if (event.key === 'Enter') edit({ text: sought, entered: true });
    else return;
    event.preventDefault();
  };
  return (
    <dialog
      ref={dialog}
      className="palette"
      aria-label={text('command.palette')}
      onCancel={(event) => {
        event.preventDefault();
        close();
      }}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        if (event.target === dialog.current) close();
      }}
    >
      <label className="ask">
        <Icon name="search" />
        <input
          type="text"
          aria-controls={`${id}list`}
          aria-label={text('command.palette')}
          placeholder={text('palette.ask')}
          autoComplete="off"
          spellCheck={false}
          value={sought}
          onChange={(event) => {
            edit({ text: event.target.value, entered: false });
            setAt(0);
          }}
        />
      </label>
      <Entries id={id} entries={entries} chosen={chosen} point={setAt} take={take} />
      {/* Announces to a screen reader the entry that Enter would choose. */}
      <output className={chosen ? 'unseen' : ''}>{chosen ? chosen.name : text('palette.nothing')}</output>
    </dialog>
  );
}

type EntriesProps = {
  readonly id: string;
  readonly entries: readonly PaletteEntry[];
  readonly chosen: PaletteEntry | undefined;
  readonly point: (at: number) => void;
  readonly take: (entry: PaletteEntry) => void;
};

function Entries({ id, entries, chosen, point, take }: EntriesProps): ReactNode {
  return (
    <ul id={`${id}list`}>
      {entries.map((entry, number) => (
        <li key={entry.id}>
          <button
            id={`${id}${entry.id}`}
            type="button"
            tabIndex={-1}
            aria-current={entry === chosen}
            className={entry.isIntervention ? 'hand' : ''}
            onPointerMove={() => point(number)}
            onClick={() => take(entry)}
          >
            <Icon name={entry.icon} />
            <span className="what">{entry.name}</span>
            <span className="aside">{entry.aside}</span>
            {entry.keys === undefined ? null : <kbd>{printed(entry.keys)}</kbd>}
          </button>
        </li>
      ))}
    </ul>
  );
}
