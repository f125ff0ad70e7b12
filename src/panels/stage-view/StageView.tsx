import { useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { useMeasured } from '../../base/ui/useMeasured.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { viewOfScenario } from './choose.ts';
import { kinds } from './kinds.ts';
import './stage-view.css';

/** The view that explains a run, beside or below its network. */
export function StageView({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const view = viewOfScenario(scenario);
  if (view.kind === 'network') return null;
  const { Body, isWide = false } = kinds[view.kind];
  return (
    <figure
      className={classes('stageview', { wideview: isWide, mainview: scenario.topology.nodes.length <= 2 })}
      data-view={view.kind}
      aria-label={text(`view.${view.kind}`)}
    >
      <NamesContext value={sessionNames(session)}>
        <Room>{(width, height) => <Body session={session} view={view} width={width} height={height} />}</Room>
      </NamesContext>
    </figure>
  );
}

const widthOf = (box: HTMLElement): number => box.offsetWidth;
const heightOf = (box: HTMLElement): number => box.offsetHeight;

function Room({ children }: { readonly children: (width: number, height: number) => ReactNode }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const [width, height] = [useMeasured(box, widthOf, 0), useMeasured(box, heightOf, 0)];
  return <div ref={box}>{width > 0 && height > 0 ? children(width, height) : null}</div>;
}
