import { select } from 'd3-selection';
import { translate } from '../../base/i18n/text.ts';
import type { Frame } from '../../run/state/types.ts';
import { around, measureText } from '../labels/forms.ts';
import type { LabelForm, Label, LabelPlace } from '../labels/place.ts';
import type { Islands } from '../scene/islands.ts';
import type { Scene } from '../scene/scene.ts';
import { countIslands, type IslandCount } from '../scene/split.ts';

type IslandLabel = Label & IslandCount;
type IslandNote = IslandLabel & LabelPlace;

/** A note for each island (voters that reach each other), beside its lowest node with room. None among framed nodes. */
export function islandLabels(islands: Islands | null, frame: Frame, scene: Scene): IslandLabel[] {
  if (!islands || islands.list.length < 2 || scene.nodes.some(({ outline }) => outline === 'frame')) return [];
  return countIslands(islands, frame).map((count, at) => {
    const owners = count.island.voters.flatMap((id) => scene.node(id) ?? []).toSorted((a, b) => b.box.y - a.box.y);
    const forms = [false, true].map((isShort): LabelForm => {
      const size = {
        halfWidth: (measureText(wordsOf(count, isShort), 12) + widthOfDots(count)) / 2 + 6,
        halfHeight: 9,
      };
      const rings = owners.map(({ box }) => around(box, size, [12, 48, 84]));
      return { ...size, mustClearLines: !isShort, places: (earlier) => rings.flatMap(({ places }) => places(earlier)) };
    });
    return { ...count, id: `island ${at} ${count.island.voters.join()}`, priority: 'area', forms, owners };
  });
}

/** Draws each partition's share of the voters as text and dots: its voters are filled, and a bar marks the majority. */
export function drawIslands(parent: HTMLElement, notes: readonly IslandNote[]): void {
  select(parent)
    .selectAll<HTMLDivElement, IslandNote>('div.islandnote')
    .data(notes)
    .join((enter) => {
      const note = enter.append('div').attr('class', 'islandnote').attr('role', 'note');
      note.append('span');
      note.append('svg').attr('aria-hidden', 'true').attr('height', 16);
      return note;
    })
    .style('transform', ({ box: { x, y } }) => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`)
    .each(function write(note) {
      const words = wordsOf(note, note.form > 0);
      const said = select(this).select<HTMLSpanElement>('span');
      if (said.text() !== words) said.text(words);
      drawDots(select(this).select<SVGSVGElement>('svg').node(), note);
    });
}

function wordsOf({ island: { up, shares, majority }, of }: IslandCount, short: boolean): string {
  const [newShare, oldShare] = shares.map((share) => translate('stage.island.short', share));
  if (newShare && oldShare) {
    const key = short ? 'stage.island.joint' : majority ? 'stage.island.joint-majority' : 'stage.island.joint-none';
    return translate(key, { old: oldShare, new: newShare });
  }
  if (short && !majority) return translate('stage.island.short', { has: up, of });
  const key = short ? 'stage.island.short-majority' : majority ? 'stage.island.majority' : 'stage.island.none';
  return translate(key, { has: up, of });
}

/** With more voters than this, only the text is shown. */
const DOTS_MAX = 15;
const PITCH = 9.6;
const BAR = 5;

/** The width of a note's dots; 0 for too many voters, or for joint consensus, whose two majorities need two rows. */
function widthOfDots({ island, of }: IslandCount): number {
  return of > DOTS_MAX || island.shares.length > 1 ? 0 : of * PITCH + BAR;
}

function drawDots(svg: SVGSVGElement | null, count: IslandCount): void {
  const { of, majority } = count;
  const { up, shares } = count.island;
  if (!svg) return;
  const key = `${up} ${of} ${shares.length}`;
  if (svg.dataset['dots'] === key) return;
  svg.dataset['dots'] = key;
  const drawing = select(svg);
  drawing.selectChildren().remove();
  drawing.attr('width', widthOfDots(count));
  if (widthOfDots(count) === 0) return;
  for (let at = 0; at < of; at += 1) {
    drawing
      .append('circle')
      .attr('class', at < up ? 'has' : '')
      .attr('cx', 4.5 + at * PITCH + (at >= majority ? BAR : 0))
      .attr('cy', 8)
      .attr('r', 3.2);
  }
  drawing.append('path').attr('d', `M${(majority * PITCH + 2.2).toFixed(1)} 0v16`);
}
