import { useRef, type DragEvent, type KeyboardEvent, type MouseEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import type { Topology } from '../../../../workers/core/model/topology.ts';
import { formatDuration } from '../../../base/i18n/format.ts';
import { useText } from '../../../base/i18n/text.ts';
import { useMeasured } from '../../../base/ui/useMeasured.ts';
import { useWidth } from '../../../base/ui/useWidth.ts';
import { PHONE, useMedia } from '../../../base/ui/useMedia.ts';
import { useMeasures } from '../../../run/state/measures.ts';
import type { Session } from '../../../run/state/types.ts';
import { useFrame } from '../../../run/state/useFrame.ts';
import { Arrows, flowOf } from './Arrows.tsx';
import { arrowsOf, connected, inRegions, objectOf, partsOf, regionsOf, regionsOfPart, without } from './document.ts';
import { editingOf, type Editing } from './editing.ts';
import { layoutOf, type Band } from './layout.ts';
import { add, DRAGGED_KIND, DRAGGED_PART, Palette } from './Palette.tsx';
import { PartCard } from './PartCard.tsx';
import { PartIcon } from './PartIcon.tsx';
import './system.css';

/** Below this scale the text on a card is illegible, so a larger drawing scrolls instead. */
const SCALE_MIN = 0.7;

const heightOf = (box: HTMLElement): number => box.offsetHeight;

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

/** The regions in which each part has instances; while nothing runs, those that the document names. */
function placesOf({ document, instances }: ShortForm): ReadonlyMap<string, readonly string[]> {
  const regionsOfInstances = (name: string) => instances.flatMap(({ part, region }) => (part === name && region) || []);
  return new Map(
    [...partsOf(document).keys()].map((name) => [
      name,
      instances.length > 0 ? [...new Set(regionsOfInstances(name))] : regionsOfPart(document, name),
    ]),
  );
}

/** A part dropped on a card is connected to it, and a part dropped on a region goes into it. */
function dropOn(editing: Editing, target: string | undefined): (event: DragEvent) => void {
  return (event) => {
    const [kind, dragged] = [DRAGGED_KIND, DRAGGED_PART].map((type) => event.dataTransfer.getData(type));
    if (!kind && !dragged) return;
    event.preventDefault();
    event.stopPropagation();
    if (kind) return add(editing, kind, { on: target });
    const [name, left]: [string, string | null] = JSON.parse(dragged!);
    editing.change((document, { kinds }) => {
      if (target !== undefined && partsOf(document).has(target)) return connected(document, name, target, kinds);
      if ((target ?? null) === left) return document;
      const others = regionsOfPart(document, name).filter((region) => region !== left && region !== target);
      return inRegions(document, name, target === undefined ? others : [...others, target]);
    });
  };
}

function allowDrop(event: DragEvent): void {
  if ([DRAGGED_KIND, DRAGGED_PART].some((type) => event.dataTransfer.types.includes(type))) event.preventDefault();
}

type Props = { readonly editing: Editing; readonly form: ShortForm };

function Drawing({ editing, form }: Props): ReactNode {
  const text = useText();
  const { session } = editing;
  const { document, kinds } = form;
  const element = useRef<HTMLElement>(null);
  const room = { width: useWidth(element), height: useMeasured(element, heightOf, 400) };
  const downward = useMedia(PHONE);
  const selected = useStore(editing.store, (state) => state.selected);
  const topology = useStore(session.store, (state) => state.info.scenario.topology);
  const measures = useMeasures(session);
  const { parts: loads = [], flows = [], bottleneck = null } = measures?.system ?? {};
  const down = useFrame(session)?.nodes.flatMap(({ spec, up }) => (up ? [] : [spec.id])) ?? [];
  const arrows = arrowsOf(document, kinds);
  const layout = layoutOf(
    placesOf(form),
    regionsOf(document),
    arrows.map(flowOf),
    downward,
    (part) => Object.keys(objectOf(partsOf(document).get(part)?.['endpoints'])).length,
  );
  const fitting = Math.min(1, (room.width - 2) / layout.width, downward ? 1 : (room.height - 2) / layout.height);
  const selectable = (name: string) => ({
    'aria-pressed': selected.includes(name),
    onClick(event: MouseEvent): void {
      const others = event.shiftKey || event.ctrlKey || event.metaKey ? selected.filter((each) => each !== name) : [];
      editing.select(others.length > 0 && selected.includes(name) ? others : [...others, name]);
    },
    onKeyDown(event: KeyboardEvent): void {
      if (event.key === 'Delete' || event.key === 'Backspace') {
        element.current?.focus();
        editing.change((before) => without(before, selected.includes(name) ? selected : [name], kinds));
      } else if (event.key === 'Escape') editing.select([]);
      else if (event.key === 'a' && (event.ctrlKey || event.metaKey)) editing.select([...partsOf(document).keys()]);
      else return;
      event.preventDefault();
      event.stopPropagation();
    },
  });
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the inspector does the same by keyboard
    <section
      ref={element}
      className="partsheet"
      tabIndex={-1}
      aria-label={text('system.sheet')}
      onDragOver={allowDrop}
      onDrop={dropOn(editing, undefined)}
      onPointerDown={({ target }) => target instanceof Element && !target.closest('button') && editing.select([])}
    >
      {layout.cards.length === 0 && regionsOf(document).length === 0 ? (
        <p className="empty">{text('system.empty')}</p>
      ) : (
        <div
          className="drawing"
          style={{ width: layout.width, height: layout.height, zoom: Math.max(SCALE_MIN, fitting) }}
        >
          {layout.bands.map(({ region, x, y, width, height }) =>
            region === null ? null : (
              <div
                key={region}
                className="band"
                style={{ left: x, top: y, width, height }}
                onDrop={dropOn(editing, region)}
              >
                <button type="button" aria-label={text('system.region', { name: region })} {...selectable(region)}>
                  <PartIcon />
                  <b>{region}</b>
                </button>
              </div>
            ),
          )}
          <Arrows arrows={arrows} flows={flows} layout={layout} downward={downward} />
          <RoundTrips bands={layout.bands} form={form} topology={topology} downward={downward} />
          {layout.cards.map((card) => (
            <PartCard
              key={JSON.stringify([card.part, card.region])}
              card={card}
              form={form}
              load={loads.find(({ name }) => name === card.part)}
              groups={measures?.work?.groups ?? []}
              isBottleneck={bottleneck?.kind === 'part' && bottleneck.name === card.part}
              down={down}
              onDrop={dropOn(editing, card.part)}
              {...selectable(card.part)}
            />
          ))}
        </div>
      )}
    </section>
  );
}

type RoundTripsProps = Pick<Props, 'form'> & {
  readonly bands: readonly Band[];
  readonly topology: Topology;
  readonly downward: boolean;
};

/** Between two neighbouring regions: the round-trip time of the links that join them. */
function RoundTrips({ bands, form, topology, downward }: RoundTripsProps): ReactNode {
  const text = useText();
  const regionOf = new Map(form.instances.map(({ id, region }) => [id, region]));
  return bands.slice(1).map(({ region, x, y }, at) => {
    const times = topology.links
      .filter(({ ends }) => [region, bands[at]!.region].every((each) => ends.some((end) => regionOf.get(end) === each)))
      .map(({ directions: [there, back] }) => there.latency + back.latency);
    if (times.length === 0) return null;
    const range = new Set([Math.min(...times), Math.max(...times)].map(formatDuration));
    return (
      <span key={region} className={downward ? 'roundtrip upright' : 'roundtrip'} style={{ left: x, top: y }}>
        {text('system.round-trip', { time: [...range].join(' – ') })}
      </span>
    );
  });
}
