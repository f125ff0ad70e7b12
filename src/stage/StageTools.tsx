import { useEffect, useState, type ComponentProps, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { keepsKeys } from '../base/ui/keys.ts';
import { useText } from '../base/i18n/text.ts';
import { IconButton } from '../base/ui/IconButton.tsx';
import { Icon, type IconName } from '../base/ui/icons.tsx';
import { lazyComponent } from '../base/ui/lazy-component.tsx';
import type { Session, Tool } from '../run/state/types.ts';
import { preferences } from '../base/preferences/preferences.ts';
import { classes } from './scene/classes.ts';
import { exampleIn, useIsSheet } from './useIsSheet.ts';
import type { PartitionDialog } from './PartitionDialog.tsx';
import { useRuns } from '../run/state/runs.ts';

const LazyPartition = lazyComponent(() => import('./PartitionDialog.tsx'), 'PartitionDialog');

// Loaded lazily, since only the drawing tool needs it.
const ShapesButton = lazyComponent(() => import('./editor/ShapesButton.tsx'), 'ShapesButton');

const ViewButtons = lazyComponent(() => import('./editor/system/ViewButtons.tsx'), 'ViewButtons');

const ProtocolButtons = lazyComponent(() => import('./ProtocolButtons.tsx'), 'ProtocolButtons');

const tools: readonly { readonly tool: Tool; readonly icon: IconName; readonly shortcut: string }[] = [
  { tool: 'select', icon: 'select', shortcut: 'V' },
  { tool: 'scissors', icon: 'scissors', shortcut: 'C' },
  { tool: 'add', icon: 'plus', shortcut: 'N' },
];

type Props = { readonly session: Session; readonly fit: () => void; readonly isFitted: boolean } & Pick<
  ComponentProps<typeof PartitionDialog>,
  'preview' | 'scene'
>;

/** The toolbar that selects the pointer's tool. */
export function StageTools({ session, fit, isFitted, preview, scene }: Props): ReactNode {
  const text = useText();
  const current = useStore(session.store, (state) => state.tool);
  const [dividing, setDividing] = useState(false);
  const enlarged = useStore(session.store, (state) => state.enlarged ?? false);
  const calm = useStore(session.store, (state) => state.calm);
  const drawing = useIsSheet(session);
  const fixed = useStore(session.store, (state) => state.info.fixed ?? false);
  const hasSource = useStore(
    session.store,
    (state) =>
      state.info.scenario.source !== undefined ||
      exampleIn(state) !== undefined ||
      // A redrawn network has no source, but the text of an earlier branch follows it.
      state.branches.some(({ facts }) => facts?.scenario.source?.text !== undefined),
  );
  const isAlone = useRuns(session).length < 2;
  useEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      const pressed = event.key === 'P' && event.shiftKey && !event.metaKey && !event.ctrlKey && !event.altKey;
      if (
        !pressed ||
        fixed ||
        event.defaultPrevented ||
        keepsKeys(event.target) ||
        !preferences.getState().singleKeys
      ) {
        return;
      }
      event.preventDefault();
      setDividing(true);
    };
    document.addEventListener('keydown', listen);
    return () => document.removeEventListener('keydown', listen);
  }, [fixed]);
  const toggle = (tool: Tool): void => session.store.setState({ tool: current === tool ? 'select' : tool });
  // The scissors are put down by their own button, so most users need no other tool.
  const isSpare = (tool: Tool): boolean => tool !== 'scissors' && !drawing;
  return (
    <div className="tools" role="toolbar" aria-label={text('stage.tools')}>
      {(hasSource || drawing) && isAlone ? <ViewButtons session={session} /> : null}
      {drawing ? <ShapesButton session={session} fit={fit} /> : null}
      {calm || fixed ? null : <ProtocolButtons session={session} />}
      {calm ? (
        <button
          type="button"
          className={classes('btn scissors', { primary: current === 'scissors' })}
          aria-pressed={current === 'scissors'}
          onClick={() => toggle('scissors')}
        >
          <Icon name="scissors" />
          {text('stage.tool.scissors.any')}
        </button>
      ) : null}
      {(calm ? [] : fixed ? tools.slice(0, 1) : tools).map(({ tool, icon, shortcut }) => (
        <IconButton
          key={tool}
          icon={icon}
          name={text(`stage.tool.${tool}`)}
          shortcut={shortcut}
          className={classes(tool, { on: current === tool, indetails: isSpare(tool) })}
          aria-pressed={current === tool}
          onClick={() => toggle(tool)}
        />
      ))}
      {fixed ? null : (
        <IconButton icon="divide" name={text('stage.tool.partition')} shortcut="⇧P" onClick={() => setDividing(true)} />
      )}
      <IconButton
        className={classes('fit', { indetails: isFitted })}
        icon="fit"
        name={text('stage.tool.fit')}
        shortcut="0"
        onClick={fit}
      />
      <IconButton
        className={classes('legendbutton only-phone', { on: enlarged })}
        icon="about"
        name={text('stage.tool.legend')}
        aria-pressed={enlarged}
        onClick={() => session.store.setState({ enlarged: !enlarged })}
      />
      {dividing ? (
        <LazyPartition
          session={session}
          preview={preview}
          scene={scene}
          close={() => {
            preview([]);
            setDividing(false);
          }}
        />
      ) : null}
    </div>
  );
}
