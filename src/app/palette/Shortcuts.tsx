import type { ReactNode } from 'react';
import { commands } from '../commands/commands.ts';
import { printed } from '../../base/ui/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { usePreference } from '../../base/preferences/preferences.ts';
import { actionShortcuts } from './action-shortcuts.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';
import './palette.css';

type Row = { readonly name: string; readonly keys: readonly string[] };

/** Shortcuts that work only while the stage has the focus. */
const stageKeys: readonly (readonly [id: IdsUnder<'shortcuts.stage.'>, ...keys: readonly string[]])[] = [
  ['nodes', 'Tab', '⇧Tab'],
  ['around', '↓', '↑'],
  ['inspect', 'Enter'],
  ['carry', 'M'],
  ['tools', 'V', 'C', 'N'],
  ['divide', '⇧P'],
  ['fit', '0'],
  ['zoom', 'Z', '⇧Z'],
  ['out', 'Esc'],
];

const drawingKeys = [
  ['shortcuts.draw.node', 'N'],
  ['stage.menu.join', 'L'],
  ['shortcuts.draw.write', 'F2'],
  ['shortcuts.draw.menu', '⇧F10'],
  ['shortcuts.draw.extend', '⇧Enter'],
  ['selection.do.all', '⌘A'],
  ['selection.do.duplicate', '⌘D'],
  ['selection.do.copy', '⌘C'],
  ['shortcuts.draw.cut', '⌘X'],
  ['selection.do.paste', '⌘V'],
  ['selection.do.cut-off', '⇧X'],
  ['shortcuts.draw.pan', 'Space'],
] as const;

/** The sheet that lists all keyboard shortcuts. */
export function Shortcuts({ close }: { readonly close: () => void }): ReactNode {
  const text = useText();
  const singleKeys = usePreference('singleKeys');
  const named = (group: 'time' | 'run'): readonly Row[] =>
    commands
      .filter((command) => command.group === group)
      .map(({ id, keys }) => ({ name: text(`command.${id}`), keys: keys.slice(0, 1) }));
  const branches: Row = { name: text('shortcuts.branches'), keys: ['1', '9'] };
  return (
    <Dialog title={text('command.shortcuts')} close={close} className="sheet">
      <div className="keysheet">
        <Group title={text('shortcuts.time')} rows={named('time')} />
        <Group title={text('shortcuts.run')} rows={[...named('run'), branches]} />
        <Group
          title={text('shortcuts.stage')}
          rows={stageKeys.map(([id, ...keys]) => ({ name: text(`shortcuts.stage.${id}`), keys }))}
        />
        <Group
          title={text('shortcuts.draw')}
          rows={drawingKeys.map(([name, ...keys]) => ({ name: text(name), keys }))}
        />
        {(['node', 'link', 'message'] as const).map((target) => (
          <Group
            key={target}
            title={text(`shortcuts.${target}`)}
            rows={actionShortcuts(target).map(({ id, key }) => ({ name: text(`act.${id}`), keys: [key] }))}
          />
        ))}
      </div>
      {singleKeys ? null : <p>{text('shortcuts.off')}</p>}
    </Dialog>
  );
}

function Group({ title, rows }: { readonly title: string; readonly rows: readonly Row[] }): ReactNode {
  return (
    <section>
      <h3>{title}</h3>
      <dl>
        {rows.map(({ name, keys }) => (
          <div key={keys.join(' ')}>
            <dt>{name}</dt>
            <dd>
              {keys.map((key) => (
                <kbd key={key}>{printed(key)}</kbd>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
