import { useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { NamesContext } from '../../base/i18n/names.ts';
import { useText } from '../../base/i18n/text.ts';
import { embedding } from '../../base/preferences/embedding.ts';
import { useMeasured } from '../../base/ui/useMeasured.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import { useRuns } from '../../run/state/runs.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { classes } from '../../stage/scene/classes.ts';
import { useShowsParts } from '../../stage/useIsSheet.ts';
import { viewOfScenario } from './choose.ts';
import { kinds } from './kinds.ts';
import './stage-view.css';
import './views.css';

/** The view that explains a run, beside or below its network. */
export function StageView({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const scenario = useStore(session.store, ({ info }) => info.scenario);
  const view = useStore(session.store, ({ lessonView }) => lessonView) ?? viewOfScenario(scenario);
  const hasDrawer = useStore(session.store, ({ drawer }) => drawer !== 'closed' && !embedding);
  const isPhone = useMedia(PHONE);
  const isPair = useRuns(session).length > 1;
  // The cards of a system show its loads themselves, and leave room only for a view that the file names.
  const hasCards = useShowsParts(session) && !scenario.view && !embedding;
  if (view.kind === 'network' || hasCards) return null;
  const { Body, isWide = false } = kinds[view.kind];
  const isMain = scenario.topology.nodes.length <= 2;
  // Above an open drawer there is height only for one network with a view beside it.
  if (hasDrawer && !isPhone && (isWide || isMain || isPair)) return null;
  return (
    <figure
      className={classes('stageview', { wideview: isWide, mainview: isMain })}
      data-view={view.kind}
      aria-label={text(`view.${view.kind}`)}
    >
      <NamesContext value={sessionNames(session)}>
        <Room session={session}>
          {(width, height) => <Body session={session} view={view} width={width} height={height} />}
        </Room>
      </NamesContext>
    </figure>
  );
}

const widthOf = (box: HTMLElement): number => box.offsetWidth;
const heightOf = (box: HTMLElement): number => box.offsetHeight;

type RoomProps = { readonly session: Session; readonly children: (width: number, height: number) => ReactNode };

function Room({ session: { store }, children }: RoomProps): ReactNode {
  useEffect(() => {
    store.setState({ hasStageView: true });
    return () => store.setState({ hasStageView: false });
  }, [store]);
  const box = useRef<HTMLDivElement>(null);
  const [width, height] = [useMeasured(box, widthOf, 0), useMeasured(box, heightOf, 0)];
  return <div ref={box}>{width > 0 && height > 0 ? children(width, height) : null}</div>;
}
