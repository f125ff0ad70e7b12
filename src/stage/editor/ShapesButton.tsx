import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Topology } from '../../../workers/core/model/topology.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { Tabs } from '../../base/ui/Tabs.tsx';
import { trackWork } from '../../base/util/pending-work.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { PHONE, useMedia } from '../../base/ui/useMedia.ts';
import type { Session } from '../../run/state/types.ts';
import { sheetOf } from '../scene/positions.ts';
import { listOf, readList } from './list.ts';
import { changesBetween, applyEdgeList, renamedIn } from '../../../workers/core/model/network-changes.ts';
import { placesFor } from './places.ts';
import { PopoverButton } from './PopoverButton.tsx';
import { shaped, shapes, type TopologyShape } from './shapes.ts';
import { topologyOfFrame } from '../../run/state/branch-scenario.ts';
import { enclose, type Point } from '../../../workers/analysis/diagram/boxes.ts';
import './draw.css';

type Props = { readonly session: Session; /** Shows all of the sheet. */ readonly fit: () => void };

/** Generates a whole network from a shape or from a list of links. */
export function ShapesButton(props: Props): ReactNode {
  const name = useText()('draw.shapes');
  return (
    <PopoverButton
      className="shapesbutton"
      name={name}
      aria-label={name}
      title={name}
      renderPopover={() => <Panels {...props} />}
    >
      <Icon name="network" />
      <span className="only-desk">{name}</span>
    </PopoverButton>
  );
}

/** The shapes above the list of links; a phone shows only one of the two. */
function Panels(props: Props): ReactNode {
  const text = useText();
  const phone = useMedia(PHONE);
  const [selected, select] = useState<'shapes' | 'list'>('shapes');
  if (!phone) {
    return (
      <>
        <Shapes {...props} />
        <List {...props} />
      </>
    );
  }
  const tabs = [
    { id: 'shapes', name: text('draw.tab.shapes') },
    { id: 'list', name: text('draw.tab.list') },
  ] as const;
  return (
    <Tabs label={text('draw.shapes')} tabs={tabs} selected={selected} select={select} className="drawtabs">
      {selected === 'shapes' ? <Shapes {...props} /> : <List {...props} />}
    </Tabs>
  );
}

/** The maximum number of nodes in a shape. */
const COUNT_MAX = 200;

function Shapes({ session, fit }: Props): ReactNode {
  const text = useText();
  const [count, setCount] = useState(6);
  const id = useId();
  const put = async (shape: TopologyShape): Promise<void> => {
    const after = shaped(shape, count);
    if (await redraw(session, after)) fit();
  };
  const clamp = (value: number): number => Math.min(COUNT_MAX, Math.max(2, Math.round(value) || 2));
  return (
    <section className="shapes">
      <p className="startwith">
        <label htmlFor={id}>{text('draw.shapes.count')}</label>
        <button type="button" aria-label={text('draw.shapes.fewer')} onClick={() => setCount(clamp(count - 1))}>
          <Icon name="minus" />
        </button>
        <input
          id={id}
          inputMode="numeric"
          value={count}
          onChange={(event) => setCount(Number(event.target.value.replace(/\D/g, '')))}
          onBlur={() => setCount(clamp(count))}
        />
        <button type="button" aria-label={text('draw.shapes.more')} onClick={() => setCount(clamp(count + 1))}>
          <Icon name="plus" />
        </button>
        <span>{text('draw.shapes.nodes')}</span>
      </p>
      <div className="shapegrid">
        {(Object.keys(shapes) as TopologyShape[]).map((shape) => (
          <button key={shape} type="button" onClick={() => void put(shape)}>
            <ShapePicture shape={shape} />
            {text(`draw.shape.${shape}`)}
          </button>
        ))}
      </div>
    </section>
  );
}

/** Replaces the drawn network in one undo step. @returns whether anything has changed */
async function redraw(session: Session, after: Topology): Promise<boolean> {
  const frame = session.player.frame();
  const changes = changesBetween(frame ? topologyOfFrame(frame) : { nodes: [], links: [] }, after);
  if (changes.length === 0) return false;
  const sheet = sheetOf(session);
  for (const { id, drawn } of after.nodes) if (drawn) sheet.put([id, drawn]);
  await session.act({ kind: 'redraw', changes });
  return true;
}

const pictures = new Map<TopologyShape, string>();

/** A shape's thumbnail. A random shape keeps one thumbnail while the page is open. */
function ShapePicture({ shape }: { readonly shape: TopologyShape }): ReactNode {
  const path = pictures.get(shape) ?? pictureOf(shaped(shape, shape === 'fat-tree' ? 20 : shape === 'tree' ? 7 : 6));
  pictures.set(shape, path);
  return (
    <svg width="56" height="36" viewBox="-4 -4 64 44" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

function pictureOf({ nodes, links }: Topology): string {
  const places = nodes.map(({ drawn }) => drawn ?? { x: 0, y: 0 });
  const box = enclose(places);
  const [width, height] = [box.width || 1, box.height || 1];
  const scale = Math.min(56 / width, 36 / height);
  const pointOf = ({ x, y }: Point): string =>
    `${((x - box.x - width / 2) * scale + 28).toFixed(1)} ${((y - box.y - height / 2) * scale + 18).toFixed(1)}`;
  const at = new Map(nodes.map(({ id }, index) => [id, pointOf(places[index]!)]));
  // A zero-length line with round caps draws a dot.
  return (
    links.map(({ ends: [a, b] }) => `M${at.get(a)}L${at.get(b)}`).join('') +
    [...at.values()].map((place) => `M${place}m-2.5-2.5h5v5h-5z`).join('')
  );
}

/** The links as editable text, kept in sync with the sheet. */
function List({ session, fit }: Props): ReactNode {
  const text = useText();
  const id = useId();
  const frame = useFrame(session);
  useStore(session.store, (state) => state.branch);
  const network = frame ? topologyOfFrame(frame) : { nodes: [], links: [] };
  const drawn = listOf(network);
  const [typed, setTyped] = useState<string | null>(null);
  const read = typed === null ? null : readList(typed);
  const wrong = read && 'why' in read ? read : null;
  const area = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    // Once the text area has lost the focus, its text follows the sheet again.
    if (typed !== null && document.activeElement !== area.current) setTyped(null);
  }, [drawn, typed]);
  const take = async (value: string): Promise<void> => {
    const plan = readList(value);
    if ('why' in plan) return;
    const name = renamedIn(network, plan);
    if (name) await session.edit({ kind: 'draw', do: { kind: 'rename', ...name } });
    const now = session.player.frame();
    const before = now ? topologyOfFrame(now) : network;
    const after = applyEdgeList(before, plan);
    const changes = changesBetween(before, after);
    if (changes.length === 0) return;
    const { places, anew } = await trackWork('answers', placesFor(before, after, sheetOf(session).positions));
    sheetOf(session).put(...places);
    await session.act({ kind: 'redraw', changes });
    if (anew) fit();
  };
  return (
    <section className="list">
      <p>
        <label htmlFor={id}>{text('draw.list')}</label> <small>{text('draw.list.how')}</small>
      </p>
      <textarea
        ref={area}
        id={id}
        rows={7}
        spellCheck={false}
        value={typed ?? drawn}
        aria-invalid={wrong !== null}
        onChange={(event) => {
          const { value } = event.target;
          const { inputType } = event.nativeEvent as InputEvent;
          setTyped(value);
          // Apply the text after a finished line or a pasted list, not after each key.
          if (inputType === 'insertFromPaste' || inputType === 'insertLineBreak' || inputType === 'insertFromDrop') {
            void take(value);
          }
        }}
        onBlur={() => {
          if (typed !== null) void take(typed).then(() => setTyped(null));
        }}
      />
      {wrong ? (
        <p className="wrong" role="alert">
          {text(`draw.list.${wrong.why}`, { line: wrong.line })}
        </p>
      ) : (
        <p>
          <small>{text('draw.list.one')}</small>
        </p>
      )}
    </section>
  );
}
