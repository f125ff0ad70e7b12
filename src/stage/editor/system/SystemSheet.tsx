import { useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { enclose } from '../../../../workers/analysis/diagram/boxes.ts';
import { listFrames, placeCards } from '../../../../workers/analysis/diagram/layout.ts';
import { rerouteMoved, routeArrows } from '../../../../workers/analysis/diagram/routes.ts';
import { isDrawn, readPartPositions } from '../../../../workers/core/model/part-positions.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { formatDuration } from '../../../base/i18n/format.ts';
import { useText } from '../../../base/i18n/text.ts';
import { IconButton } from '../../../base/ui/IconButton.tsx';
import { PHONE, useMedia } from '../../../base/ui/useMedia.ts';
import { useMeasures } from '../../../run/state/measures.ts';
import { recordPartPositions } from '../../../run/state/part-moves.ts';
import type { Session } from '../../../run/state/types.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import { classes } from '../../scene/classes.ts';
import { Arrows } from './Arrows.tsx';
import { regionsOf } from './document.ts';
import { editingOf, type Editing } from './editing.ts';
import { handlePart, handleSheet, useGestures, type Sheet } from './gestures.tsx';
import { Guesses } from './Guesses.tsx';
import { makeRoom } from './marks.ts';
import { Palette } from './Palette.tsx';
import { PartCard, PartDetails } from './PartCard.tsx';
import { PartIcon } from './PartIcon.tsx';
import { Requests } from './Requests.tsx';
import { graphOf, shiftCards } from './positions.ts';
import { useCamera, ZOOM_STEP } from './useCamera.tsx';
import './diagram.css';
import './system.css';

/** From this scale on, the arrows have room for their figures. */
const DETAILED = 1.2;
/** Text grows with the zoom up to this scale. Beyond it, the cards gain room for details. */
const TEXT_SCALE_MAX = 1.1;

/** A system as parts and arrows, with the palette from which it is built. */
export function SystemSheet({ session }: { readonly session: Session }): ReactNode {
  const editing = editingOf(session);
  const form = useStore(editing.store, (state) => state.form);
  return (
    <div className="system">
      {form ? <Palette editing={editing} kinds={form.kinds} /> : null}
      {form ? <Drawing editing={editing} form={form} /> : null}
    </div>
  );
}

type Props = { readonly editing: Editing; readonly form: ShortForm };

function useDiagram({ editing, form }: Props) {
  const downward = useMedia(PHONE);
  const chosen = useStore(editing.session.store, (state) => state.partPositions);
  const { drag, marks } = useStore(editing.store);
  const graph = useMemo(() => graphOf(form), [form]);
  const placed = useMemo(
    () => placeCards(graph, chosen ?? readPartPositions(form.document), downward),
    [graph, chosen, form, downward],
  );
  useLayoutEffect(() => {
    editing.store.setState({ cards: placed });
    return () => editing.store.setState({ cards: [] });
  }, [editing, placed]);
  const resting = useMemo(() => (marks ? makeRoom(placed, marks, form) : placed), [placed, marks, form]);
  const atRest = useMemo(() => routeArrows(resting, graph.calls, downward), [resting, graph, downward]);
  return useMemo(() => {
    const cards = drag ? shiftCards(resting, drag.ids, drag.by) : resting;
    const routes = drag ? rerouteMoved(atRest, cards, downward) : atRest;
    return {
      cards,
      routes,
      bounds: enclose([...cards, ...listFrames(cards), ...routes.flatMap(({ points }) => points)]),
    };
  }, [resting, atRest, drag, downward]);
}

function Drawing({ editing, form }: Props): ReactNode {
  const text = useText();
  const element = useRef<HTMLElement>(null);
  const { selected, pointed, marks } = useStore(editing.store);
  const { cards, routes, bounds } = useDiagram({ editing, form });
  const involved = cards.filter(({ part }) => marks?.path.includes(part) || marks?.failed.includes(part));
  // A phone has room only for the path of an open failure.
  const fitted = useMedia(PHONE) && involved.length > 1 ? enclose(involved) : bounds;
  const camera = useCamera(element, fitted, cards, involved.map(({ id }) => id).join());
  const sheet = { editing, camera, cards, routes };
  const menu = useGestures(element, sheet);
  const shown = { editing, form, frame: useFrame(editing.session), measures: useMeasures(editing.session) };
  const lit = routes.flatMap(({ from, to }) => (from === pointed || to === pointed ? [from, to] : []));
  const sole = cards.find(({ part }) => selected.length === 1 && part === selected[0]);
  const [showsGuesses, showGuesses] = useState(true);
  const hasGuesses = isDrawn(form.document) && !marks;
  const states = {
    detailed: camera.k >= DETAILED,
    // At the speed of a playing run a message lasts less than a frame, so dots show the measured rates instead.
    flowing: useStore(editing.session.store, ({ playing, isPassing }) => playing && !isPassing),
    pointing: lit.length > 0,
    failure: involved.length > 0,
  };
  const style = {
    transform: `translate(${camera.x}px, ${camera.y}px) scale(${camera.k})`,
    '--text-scale': states.failure ? 1 : Math.min(1, TEXT_SCALE_MAX / camera.k),
    '--unscale': 1 / camera.k,
  };
  return (
    <section
      ref={element}
      className="partsheet"
      tabIndex={-1}
      aria-label={text('system.sheet')}
      {...handleSheet(sheet)}
    >
      {cards.length === 0 ? (
        <p className="empty">{text('system.empty')}</p>
      ) : (
        <>
          <div className={classes('drawing', states)} style={style}>
            <Regions sheet={sheet} form={form} />
            {cards
              .filter(({ part }) => part !== '')
              .map((card) => (
                <PartCard
                  key={card.id}
                  {...shown}
                  card={card}
                  bounds={bounds}
                  isLit={lit.includes(card.part)}
                  handlers={handlePart(sheet, card.part, card)}
                />
              ))}
            <Arrows {...shown} routes={routes} system={shown.measures?.system} />
            {hasGuesses && showsGuesses ? <Guesses sheet={sheet} form={form} bounds={bounds} /> : null}
            {states.flowing ? null : <Requests session={editing.session} routes={routes} />}
          </div>
          <footer>
            <ZoomButtons {...sheet}>
              {hasGuesses ? (
                <button
                  type="button"
                  className="viewbutton"
                  aria-pressed={showsGuesses}
                  onClick={() => showGuesses(!showsGuesses)}
                >
                  {text('system.guesses')}
                </button>
              ) : null}
            </ZoomButtons>
            <SharedRegions sheet={sheet} form={form} />
            {sole ? (
              <p className="only-desk">
                <b>{sole.part}</b> <PartDetails {...shown} card={sole} />
              </p>
            ) : (
              <Hint isGuessing={hasGuesses && showsGuesses} />
            )}
          </footer>
        </>
      )}
      {menu}
    </section>
  );
}

function Hint({ isGuessing }: { readonly isGuessing: boolean }): ReactNode {
  const text = useText();
  return (
    <p className={classes('only-desk', { hues: !isGuessing })}>
      {text(isGuessing ? 'system.guesses.how' : 'system.hues')}
    </p>
  );
}

function ZoomButtons({ editing, camera, children }: Sheet & { readonly children: ReactNode }): ReactNode {
  const text = useText();
  const tidy = (): void => {
    recordPartPositions(editing.session, {});
    camera.fit();
  };
  return (
    <div className="zoombuttons">
      <IconButton
        icon="minus"
        name={text('system.zoom-out')}
        shortcut="⇧Z"
        onClick={() => camera.zoomBy(1 / ZOOM_STEP)}
      />
      <IconButton icon="plus" name={text('system.zoom-in')} shortcut="Z" onClick={() => camera.zoomBy(ZOOM_STEP)} />
      <IconButton icon="fit" name={text('stage.tool.fit')} onClick={camera.fit} />
      <button type="button" className="viewbutton" onClick={tidy}>
        {text('system.tidy')}
      </button>
      {children}
    </div>
  );
}

/** The regions without a frame, whose parts all span others too. Their names select them. */
function SharedRegions({ sheet, form }: Pick<Props, 'form'> & { readonly sheet: Sheet }): ReactNode {
  const text = useText();
  const shared = regionsOf(form.document).filter((name) => sheet.cards.every(({ region }) => region !== name));
  return shared.length === 0 ? null : (
    <div className="sharedregions">
      {text('system.regions')}
      {shared.map((name) => (
        <button key={name} type="button" aria-label={text('system.region', { name })} {...handlePart(sheet, name)}>
          {name}
        </button>
      ))}
    </div>
  );
}

/** The frame of each region, with the round-trip time of its links to the region before it. */
function Regions({ sheet, form }: Pick<Props, 'form'> & { readonly sheet: Sheet }): ReactNode {
  const text = useText();
  const { links } = useStore(sheet.editing.session.store, (state) => state.info.scenario.topology);
  const regionOf = new Map(form.instances.map(({ id, region }) => [id, region]));
  return listFrames(sheet.cards).map(({ region, x, y, width, height }, at, frames) => {
    const other = frames[at - 1]?.region ?? '';
    const times = links
      .filter(({ ends }) => [region, other].every((each) => ends.some((end) => regionOf.get(end) === each)))
      .map(({ directions: [there, back] }) => there.latency + back.latency)
      .sort((a, b) => a - b);
    const time = [...new Set([...times.slice(0, 1), ...times.slice(-1)].map(formatDuration))].join(' – ');
    return (
      <div key={region} className="regionframe" style={{ left: x, top: y, width, height }}>
        <button type="button" aria-label={text('system.region', { name: region })} {...handlePart(sheet, region)}>
          <PartIcon />
          <b>{region}</b>
        </button>
        {time ? <span className="roundtrip">{text('system.round-trip', { time, region: other })}</span> : null}
      </div>
    );
  });
}
