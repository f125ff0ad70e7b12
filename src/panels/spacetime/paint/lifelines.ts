/** Paints the lifelines by role, their marks, and the bar of terms above them. */
import { hasText, translate } from '../../../base/i18n/text.ts';
import { appearanceOf } from '../../../base/protocols/appearance.ts';
import type { SpacetimeColours } from './colours.ts';
import { fitted, strokeLine, write, type Pen, type Stroke } from './pen.ts';
import type { Life } from '../model/piece.ts';
import { toPlace } from '../model/plan.ts';
import type { RoleStart, ClusterHistory, Reign } from '../model/cluster-history.ts';
import { bandsOf, reignLabels } from '../model/term-bar.ts';

/** A lifeline's stroke, in the hue of its node's role. */
function strokeOf({ up, role, process }: Life, colours: SpacetimeColours): Stroke {
  if (!up) return { colour: colours.lineStrong, width: 1.25, dash: [1, 5] };
  const appearance = role === null || process === null ? undefined : appearanceOf(process)?.roles?.[role];
  if (!appearance || appearance.look === 'open') return { colour: colours.ink3, width: 1.25 };
  return { colour: colours[appearance.hue], width: 4.5, dash: appearance.look === 'dashed' ? [5, 3] : [] };
}

/** The most that a region's band extends beyond its outer lifelines (px). */
const BAND_MARGIN = 10;

/** A named band behind the neighbouring lifelines of each region. */
export function paintRegions(pen: Pen, colours: SpacetimeColours): void {
  const { context, plan } = pen;
  const { along, edge, places, order } = plan;
  const { regions = [] } = order;
  const margin = Math.min(BAND_MARGIN, ((places[1] ?? Infinity) - places[0]!) / 3);
  for (const [first, region] of regions.entries()) {
    if (region === undefined || region === regions[first - 1]) continue;
    const next = regions.findIndex((other, lane) => lane > first && other !== region);
    const [start, end] = [places[first]! - margin, places.at(next < 0 ? -1 : next - 1)! + margin];
    context.fillStyle = colours.ink3;
    context.globalAlpha = 0.1;
    context.fillRect(along.start, start, edge - along.start, end - start);
    context.globalAlpha = 1;
    const style = { colour: colours.ink2, weight: 660, align: 'left', halo: colours.sheet } as const;
    write(pen, region, along.start + (plan.vertical ? 16 : 6), start + (plan.vertical ? 2 : 13), style);
  }
}

export function paintLives(pen: Pen, { lives }: ClusterHistory, colours: SpacetimeColours): void {
  const { context, plan } = pen;
  const { along, edge } = plan;
  plan.order.nodes.forEach((node, lane) => {
    const across = plan.places[lane]!;
    if (across < plan.across.start - 8 || across > plan.across.end + 8) return;
    for (const { start, end, life } of lives.get(node) ?? []) {
      const from = Math.max(along.start, toPlace(plan, start));
      const to = Math.min(edge - 14, toPlace(plan, end));
      if (to <= from) continue;
      // Anchor the dashes to the axis, so that they scroll with it.
      context.lineDashOffset = from - toPlace(plan, 0);
      strokeLine(pen, [from, across], [to, across], strokeOf(life, colours));
    }
  });
  context.lineDashOffset = 0;
}

/** The minimum distance between role names on one lifeline (px). */
const NAMES_APART = 90;

/** Marks each change of role with a circle, and names the roles that are drawn bold. */
export function paintRoles(pen: Pen, roles: readonly RoleStart[], colours: SpacetimeColours): void {
  const { plan } = pen;
  /** The position of each lifeline's last name, to avoid overlaps. */
  const named = new Map<number, number>();
  for (const { node, at, life } of roles) {
    const lane = plan.laneOf.get(node);
    const place = toPlace(plan, at);
    if (lane === undefined || place < plan.along.start - 100 || place > plan.edge) continue;
    const appearance = life.process === null ? undefined : appearanceOf(life.process)?.roles?.[life.role ?? ''];
    if (!appearance || appearance.look === 'open') continue;
    paintCircle(pen, place, plan.places[lane]!, colours);
    const key = `role.${life.role ?? ''}`;
    if (plan.vertical || !hasText(key) || place - (named.get(lane) ?? -Infinity) < NAMES_APART) continue;
    named.set(lane, place);
    write(pen, translate(key), place - 9, plan.places[lane]! - 8, {
      colour: colours.ink2,
      weight: 540,
      align: 'right',
      halo: colours.sheet,
    });
  }
}

const CIRCLE_RADIUS = 3.5;

export function paintCircle({ context }: Pen, along: number, across: number, colours: SpacetimeColours): void {
  context.beginPath();
  context.arc(along, across, CIRCLE_RADIUS, 0, 2 * Math.PI);
  context.fillStyle = colours.sheet;
  context.fill();
  context.strokeStyle = colours.ink;
  context.lineWidth = 1.5;
  context.stroke();
}

/** The bar of terms: the number of nodes in each term, the newest on top, and the leader. */
export function paintTerms(
  pen: Pen,
  { terms, reigns }: ClusterHistory,
  colours: SpacetimeColours,
  nameOf: (reign: Reign) => string,
): void {
  const { context, plan } = pen;
  const { bar, along, edge } = plan;
  if (!bar) return;
  for (const span of terms) {
    const from = Math.max(along.start, toPlace(plan, span.start));
    const to = Math.min(edge - 14, toPlace(plan, span.end));
    if (to <= from) continue;
    for (const { term, top, bottom } of bandsOf(span, bar)) {
      context.fillStyle = term % 2 === 0 ? colours.term : colours.nextTerm;
      context.fillRect(from, top, to - from, bottom - top);
    }
  }
  for (const { reign, along: start, across, room } of reignLabels(terms, reigns, plan)) {
    const text = fitted(pen, nameOf(reign), room - 2 * INSET, 11, 560);
    if (text !== '') write(pen, text, start + INSET, across + 4, { colour: colours.ink, weight: 560 });
  }
}

/** Room left and right of a name in the bar (px). */
const INSET = 8;
