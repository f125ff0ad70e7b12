/** Lights a key step's nodes and links, labels what happens in the nodes, and names its messages on their links. */
import { select } from 'd3-selection';
import { positionAt } from '../../../../workers/core/model/packet.ts';
import type { StageView } from '../../../../workers/core/model/presentation/stage-view.ts';
import type { KeyStep } from '../../../../workers/service/contract.ts';
import { messageLabel } from '../../../base/i18n/message-names.ts';
import type { DisplayNames } from '../../../base/i18n/names.ts';
import { currentLanguage } from '../../../base/i18n/text.ts';
import { glyphOf, marksOf } from '../../../base/protocols/appearance.ts';
import { withLocalNames } from '../../../run/frames/local-names.ts';
import { sessionNames } from '../../../run/state/session-names.ts';
import type { Frame, Session } from '../../../run/state/types.ts';
import { along, alongside, around, measureText } from '../../labels/forms.ts';
import { withPlaces, type LabelForm, type Label, type StageLine, type LabelPlace } from '../../labels/place.ts';
import { bareText } from '../../labels/shorten.ts';
import { angleAt, chords, pathOf, piece, pointAt } from '../../layout/geometry.ts';
import type { Layers } from '../../paint/layers.ts';
import type { DrawnLayer } from '../../paint/lazy-layer.ts';
import { placeOfHop } from '../../paint/packets.ts';
import { linesThrough } from '../../paint/placer.ts';
import { findOpenPlace } from '../../scene/cut-marks.ts';
import { classes } from '../../scene/classes.ts';
import type { Scene } from '../../scene/scene.ts';
import { addRect, type Group } from '../../svg.ts';
import { listHops, type Hop } from './hops.ts';
import './key-step.css';

/** More messages than this are lit, but not named. */
const NAMED_MAX = 24;
/** A flood repeats its name only so often. */
const REPEATS_MAX = 4;
/** The distances that a node's label tries from its outline (px). */
const GAPS = [12, 2, 44];
/** How far an arrow's head or cross reaches from its end (px). */
const TIP = 13;

const fontSizeIn = ({ detail }: Scene): number => (detail === 'full' ? 13 : 11);

type NamedForm = LabelForm & { readonly name: string };
type StepLabel = Omit<Label, 'forms'> & { readonly forms: readonly NamedForm[]; readonly className: string };

function sizeOf(text: string, scene: Scene) {
  return { halfWidth: measureText(text, fontSizeIn(scene), true) / 2 + 8, halfHeight: fontSizeIn(scene) - 2 };
}

/** A label for each node of the step, with the latest thing that has happened there up to `event`. */
function labelCauses(step: KeyStep | null, event: number, scene: Scene, names: DisplayNames): StepLabel[] {
  const past = step?.labels.filter((label) => label.event <= event);
  const texts = new Map(past?.map(({ node, text }) => [node, withLocalNames(text[currentLanguage()], names)]));
  return [...texts].slice(0, REPEATS_MAX).flatMap(([id, name]): StepLabel[] => {
    const node = scene.node(id);
    if (!node) return [];
    const forms = [{ ...around(node.box, sizeOf(name, scene), GAPS), name }];
    return [{ id: `cause ${id}`, priority: 'step', forms, owners: [node], tiedTo: node.box, className: 'cause' }];
  });
}

type Passage = NonNullable<KeyStep['way']>[number];

/** The shape of an arrow along a link. If the packet is lost, the arrow ends there in a cross instead of a head. */
function shapeArrow({ link, from, lostAt }: Passage, scene: Scene, className: string, name = '') {
  const { curve, spec, line } = scene.link(link)!;
  const isForward = spec.ends[0] === from;
  const [start, goal] = isForward ? [0, line?.tail ?? 1] : [line?.tail ?? 1, 0];
  const end = lostAt === undefined ? goal : findOpenPlace(curve, isForward ? lostAt : 1 - lostAt, scene.nodes);
  const onLink = (part: number): number => start + part * (end - start);
  const { x, y } = pointAt(curve, onLink(1));
  const degrees = (angleAt(curve, onLink(0.98)) * 180) / Math.PI + (isForward ? 0 : 180);
  return {
    link,
    className,
    name,
    way: (part: number) => pointAt(curve, onLink(part)),
    shaft: piece(curve, Math.min(start, end), Math.max(start, end)),
    tip: lostAt === undefined ? 'M-2 0l-9 -4.5v9z' : 'M-5 -5l10 10m0 -10l-10 10',
    tipAt: `translate(${x} ${y}) rotate(${degrees})`,
  };
}

type Arrow = ReturnType<typeof shapeArrow>;

/** The arrow of one message on one link, with that message's colour and name. */
function shapeHop({ flight, message, process, lostAt }: Hop, scene: Scene): Arrow {
  const { hue, hollow } = glyphOf(message, process);
  const className = classes(`k-${hue}`, {
    reply: hollow === true,
    refusal: marksOf(message, process).refused === true,
  });
  return shapeArrow({ ...flight, lostAt }, scene, className, messageLabel(message, process));
}

/** Labels each arrow with its message's name. Repeats of a name get the lowest priority, and are limited in number. */
function labelArrows(arrows: readonly Arrow[], scene: Scene): StepLabel[] {
  return arrows.flatMap(({ link, name, className, way, tipAt }, at): StepLabel[] => {
    const repeats = arrows.slice(0, at).filter((other) => other.name === name).length;
    if (name === '' || repeats >= REPEATS_MAX) return [];
    const forms = [...new Set([name, bareText(name)])].flatMap((text) => {
      const size = sizeOf(text, scene);
      const beside = (repeats > 0 ? [4] : [4, 16, 30]).map((gap) => alongside(way, size, gap));
      return [along(way, size), ...beside].map((form) => ({ ...form, name: text }));
    });
    const priority = repeats > 0 ? 'extra' : 'step';
    return [{ id: `arrow ${link} ${tipAt}`, on: `arrow ${link}`, priority, forms, className }];
  });
}

/** Arrows along the `way` of the followed request or message, and along any further links that its `hops` use. */
function shapeWay(way: readonly Passage[], hops: readonly Hop[], scene: Scene): Arrow[] {
  const carried = hops
    .map(({ flight }): Passage => flight)
    .filter(({ link }) => way.every((each) => each.link !== link));
  // The arrow of a packet that is still on its way ends where it will be lost.
  const withLoss = (passage: Passage): Passage => {
    const hop = hops.find(({ flight }) => flight.link === passage.link && flight.from === passage.from);
    return { ...passage, lostAt: passage.lostAt ?? hop?.lostAt };
  };
  return [...way.filter(({ link }) => scene.link(link)), ...carried]
    .map(withLoss)
    .map((passage) => shapeArrow(passage, scene, classes('k-teal followed', { lost: passage.lostAt !== undefined })));
}

/** The packets as short lines for labels to avoid, since packets stand still at a key step and would stay hidden. */
function packetObstacles({ flights, torn, playhead }: Frame, scene: Scene): StageLine[] {
  const flying = flights
    .slice(0, NAMED_MAX)
    .map(({ flight }) => ({ ...flight, position: positionAt(flight, playhead.time).head }));
  return [...flying, ...torn.slice(0, NAMED_MAX)].flatMap((packet) => {
    const link = scene.link(packet.link);
    if (!link) return [];
    const { x, y } = placeOfHop(link, packet.from, packet.position, scene.glyphRadius);
    return linesThrough(
      'packet',
      [-4, 4].map((dx) => ({ x: x + dx, y })),
      scene.glyphRadius,
    );
  });
}

const isAtEndOfFollowedStep = (step: KeyStep | null, event: number): boolean =>
  step?.way !== undefined && step.last.event === event;

function drawArrow(below: Group, above: Group, { className, shaft, tip, tipAt }: Arrow): void {
  const arrow = below.append('g').attr('class', className);
  arrow.append('path').attr('d', pathOf(shaft)).attr('fill', 'none');
  // A lost packet lies where its cross is.
  const tipped = arrow.classed('lost') ? above.append('g').attr('class', 'refusal cross') : arrow;
  tipped.append('path').attr('d', tip).attr('transform', tipAt);
}

function drawLabel(below: Group, above: Group, placed: StepLabel & LabelPlace, size: number): void {
  const { forms, form, className, box, tiedTo: node } = placed;
  const { x, y, halfWidth, halfHeight } = box;
  if (node) below.append('g').attr('class', className).append('path').attr('d', `M${x} ${y}L${node.x} ${node.y}`);
  const label = above.append('g').attr('class', className).attr('transform', `translate(${x} ${y})`);
  addRect(label, null, -halfWidth, -halfHeight, 2 * halfWidth, 2 * halfHeight).attr('rx', halfHeight);
  label.append('text').attr('font-size', size).text(forms[form]!.name);
}

/** Dims the nodes and links that have no share in the step. Without a step, none. */
function dimOthers(root: HTMLElement, step: KeyStep | null, scene: Scene): void {
  const links = new Set(step?.links);
  const nodes = new Set([...(step?.nodes ?? []), ...[...links].flatMap((id) => scene.link(id)?.spec.ends ?? [])]);
  for (const element of root.querySelectorAll<SVGElement>('g[data-node], g[data-link]')) {
    const { node, link } = element.dataset;
    const isLit = link === undefined ? nodes.has(node!) : links.has(link);
    element.toggleAttribute('data-dimmed', nodes.size > 0 && !isLit);
  }
}

export function mountKeyStep(root: HTMLElement, layers: Layers, session: Session): DrawnLayer {
  const { store, player } = session;
  // The arrows pass below all labels, and the names lie above the packets.
  const below = select(layers.links).insert('g', '.linktexts').attr('class', 'stepmessages');
  const svg = select(layers.all)
    .append('svg')
    .attr('class', 'scene')
    .attr('aria-hidden', 'true')
    .style('pointer-events', 'none');
  const above = svg.append('g').attr('class', 'stepmessages');
  let lit: { readonly step?: KeyStep | null; readonly scene?: Scene } = {};
  let drawnKey = '';
  return {
    draw(scene, frame) {
      const { playhead } = frame;
      const { litStep: step = null, hidden, followedUnit, playing, showsKeyStep } = store.getState();
      markCells(root, followedUnit?.view);
      const restingPackets = showsKeyStep && !playing ? packetObstacles(frame, scene) : [];
      if (!step && !lit.step && restingPackets.length === 0) return undefined;
      if (step !== lit.step || scene !== lit.scene) dimOthers(root, step, scene);
      lit = { step, scene };
      root.classList.toggle('atstep', step !== null);
      root.classList.toggle('atunit', isAtEndOfFollowedStep(step, playhead.event));
      const hops = listHops(player.chunk()!, new Set(step?.packets), playhead.event, scene, hidden);
      const named = hops.length > NAMED_MAX ? [] : hops;
      const arrows = step?.way ? shapeWay(step.way, hops, scene) : named.map((hop) => shapeHop(hop, scene));
      const labels = [
        ...labelCauses(step, playhead.event, scene, sessionNames(session)),
        ...labelArrows(arrows, scene),
      ];
      return {
        labels,
        // A label would hide where an arrow leads.
        taken: arrows.map(({ way }) => ({ ...way(1), halfWidth: TIP, halfHeight: TIP })),
        lines: [
          ...restingPackets,
          ...arrows.flatMap(({ link, shaft }) => linesThrough(`arrow ${link}`, chords(shaft), 2, { isSolid: true })),
        ],
        draw(placement) {
          const placed = withPlaces(labels, placement);
          const key = JSON.stringify([arrows, placed.map(({ forms, form, box }) => [forms[form]!.name, box])]);
          if (key === drawnKey) return;
          drawnKey = key;
          for (const group of [below, above]) group.selectChildren().remove();
          for (const arrow of arrows) drawArrow(below, above, arrow);
          for (const label of placed) drawLabel(below, above, label, fontSizeIn(scene));
        },
      };
    },
  };
}

/** Marks a followed message in the queues and logs that hold it. */
function markCells(root: Element, view: StageView | undefined): void {
  for (const cell of root.querySelectorAll<SVGElement>(view ? '[data-message]' : '.followed[data-message]')) {
    cell.classList.toggle('followed', cell.dataset['message'] === `${view?.id} ${view?.mark}`);
  }
}
