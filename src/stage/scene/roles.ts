import { select } from 'd3-selection';
import type { NodeAt } from '../../run/state/types.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { RoleAppearance } from '../../../workers/core/model/presentation/appearance.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Ring, Strip, View } from '../../../workers/core/model/presentation/view.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { textWidth, type LabelOffset } from '../layout/geometry.ts';

/** What a node plays, and how that is drawn. */
export type NodeRole = { readonly name: string; readonly appearance: RoleAppearance };

/** What stands beside a node that has a role, below the role's name. */
export type Block = { readonly strip: Strip | null; readonly says: string };

/** How a role looks whose protocol has drawn none: as everybody. */
const plainAppearance: RoleAppearance = { look: 'open', hue: 'slate' };

/** A server that is not among the voters it knows of: it has not been added yet, or has been removed. */
function isOutside(node: NodeId, { voters, votersOld = [] }: View): boolean {
  return voters !== undefined && !voters.includes(node) && !votersOld.includes(node);
}

/** The role of the highest process that has one. */
export function roleOf(at: NodeAt | undefined): NodeRole | null {
  const found = at?.up ? at.processes.findLast(({ view }) => view.role !== undefined) : undefined;
  const name = found?.view.role;
  if (!at || !found || name === undefined) return null;
  const appearance = appearanceOf(found.process)?.roles?.[name] ?? plainAppearance;
  return { name: appearance.look === 'open' && isOutside(at.spec.id, found.view) ? 'non-member' : name, appearance };
}

/** A role's name, in the words of its protocol. */
export function roleText(role: string): string {
  return translateOr(`role.${role}`, role);
}

/** Entries that a strip shows, each so broad and high, so far from the next, and farther where a term ends (px). */
const CELLS = 6;
const CELL = { width: 13, height: 14 };
const PITCH = 14;
const TERM_GAP = 3;
/** Letters of what is folded before them (px). */
const FOLDED = 11;
/** Shades in which terms take turns: neighbours differ. */
const SHADES = 3;
/** Baselines of the role and of what it says, and the top of the strip, from the node's middle (px). */
const ROLE_Y = -11;
const STRIP_Y = -5;
const SAYS_Y = 25;
/** Room for a block's words (px): it stays where it is, whatever the node says at the moment. */
export const BLOCK_WIDTH = 138;
export const BLOCK_HALF_HEIGHT = 25;
const HIT_WIDTH = 124;
/** How far the middle of a block lies below that of its node, when it stands beside it (px). */
export const BLOCK_LOWER = 3;

/** Writes a role, the log's strip and a few words beside a node. */
export function drawBlock(
  element: SVGGElement,
  role: string,
  { strip, says }: Block,
  { dx, dy, anchor }: LabelOffset,
): void {
  const group = select(element).append('g').attr('class', 'roleblock').attr('transform', `translate(${dx} ${dy})`);
  // A press on the words is one on the node.
  group
    .append('rect')
    .attr('class', 'blockhit')
    .attr('x', anchor === 'start' ? 0 : anchor === 'end' ? -HIT_WIDTH : -HIT_WIDTH / 2)
    .attr('y', BLOCK_LOWER - BLOCK_HALF_HEIGHT)
    .attr('width', HIT_WIDTH)
    .attr('height', 2 * BLOCK_HALF_HEIGHT);
  group.append('text').attr('class', 'role halo').attr('y', ROLE_Y).attr('text-anchor', anchor).text(role);
  if (strip) drawStrip(group.append('g').node(), strip, anchor);
  group
    .append('text')
    .attr('class', 'says halo')
    .attr('y', strip ? SAYS_Y : STRIP_Y + 13)
    .attr('text-anchor', anchor)
    .text(says);
}

/** The newest entries by their terms, what is folded before them, and a line below what is committed. */
function drawStrip(
  element: SVGGElement | null,
  { length, committed, terms }: Strip,
  anchor: LabelOffset['anchor'],
): void {
  if (!element || length === 0) return;
  const shown = terms.slice(-CELLS);
  const first = length - shown.length + 1;
  const folded = first === 1 ? '' : first === 2 ? '1' : `1–${first - 1}`;
  const start = folded ? textWidth(folded, FOLDED) + 5 : 0;
  const places = shown.map(
    (_term, at) =>
      start + at * PITCH + shown.slice(1, at + 1).filter((next, before) => next !== shown[before]).length * TERM_GAP,
  );
  const width = (places.at(-1) ?? start - PITCH) + CELL.width;
  const left = anchor === 'start' ? 0 : anchor === 'end' ? -width : -width / 2;
  const strip = select(element).attr('transform', `translate(${left.toFixed(1)} ${STRIP_Y})`);
  const baseline = CELL.height / 2 + 3.8;
  if (folded) strip.append('text').attr('class', 'folded').attr('y', baseline).text(folded);
  shown.forEach((term, at) => {
    const x = places[at] ?? 0;
    strip
      .append('rect')
      .attr('class', `cell ${first + at <= committed ? `t${((term - 1) % SHADES) + 1}` : 'open'}`)
      .attr('x', x)
      .attr('width', CELL.width)
      .attr('height', CELL.height)
      .attr('rx', 2);
    strip
      .append('text')
      .attr('class', term < 10 ? 'term' : 'term long')
      .attr('x', x + CELL.width / 2)
      .attr('y', baseline)
      .text(term || '');
  });
  const until =
    committed >= length ? width : committed < first ? start - 4 : (places[committed - first] ?? 0) + CELL.width;
  if (committed > 0 && until > 0) {
    strip
      .append('path')
      .attr('class', 'committed')
      .attr('d', `M0 ${CELL.height + 2.5}H${until.toFixed(1)}`);
  }
}

/** With so much of it left, a timer is about to run out. */
const HOT = 0.15;

/** How much of a timer is left, 1 to 0. */
export function remaining({ from, until }: Ring, time: Nanoseconds): number {
  return until <= from ? 0 : Math.min(1, Math.max(0, (until - time) / (until - from)));
}

export function isHot(ring: Ring, time: Nanoseconds): boolean {
  return remaining(ring, time) <= HOT;
}

/** The arc of what is left of a timer: it ends at the top, and its beginning runs towards there, clockwise. */
export function arcPath(radius: number, left: number): string {
  if (left <= 0) return '';
  if (left >= 1) return `M0 ${-radius}A${radius} ${radius} 0 1 1 0 ${radius}A${radius} ${radius} 0 1 1 0 ${-radius}`;
  const angle = 2 * Math.PI * (1 - left);
  const place = `${(Math.sin(angle) * radius).toFixed(2)} ${(-Math.cos(angle) * radius).toFixed(2)}`;
  return `M${place}A${radius} ${radius} 0 ${left > 0.5 ? 1 : 0} 1 0 ${-radius}`;
}

/** What of a node moves with every picture. */
export type Moving = { readonly arc: SVGPathElement | null; readonly says: SVGTextElement | null; written: string };

/** Brings a node's ring, and the words about it, to the playhead's time. Nothing is written that is there already. */
export function moveRing(moving: Moving, ring: Ring, radius: number, says: string, time: Nanoseconds): void {
  const { arc } = moving;
  const hot = isHot(ring, time);
  const path = arcPath(radius, remaining(ring, time));
  if (path !== moving.written) {
    moving.written = path;
    arc?.setAttribute('d', path);
    arc?.classList.toggle('hot', hot);
  }
  if (!moving.says) return;
  const words =
    says === '' && hot
      ? translate('stage.node.times-out', {
          time: formatDuration(Math.round(Math.max(0, ring.until - time) / 1e6) * 1e6),
        })
      : says;
  if (moving.says.textContent !== words) moving.says.textContent = words;
}
