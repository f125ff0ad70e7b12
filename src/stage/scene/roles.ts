import type { NodeAt } from '../../run/state/types.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { RoleAppearance } from '../../../workers/core/model/presentation/appearance.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Ring, ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import { appearanceOf, kindOf } from '../../base/protocols/appearance.ts';

/** A node's role and its appearance. */
export type NodeRole = { readonly name: string; readonly appearance: RoleAppearance };

/** The default for a role whose protocol declares no appearance. */
const plainAppearance: RoleAppearance = { look: 'open', hue: 'slate' };

/** A server that is not among the voters it knows of: it has not been added yet, or has been removed. */
function isOutside(node: NodeId, { voters, votersOld = [] }: ProcessView): boolean {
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

/**
 * The word after a frame's label: that its node is paused, or leads in a layer below its own, as a Consul server does
 * in Raft. A broker's Raft is left out, because its partitions have leaders of their own.
 */
export function frameBadge(at: NodeAt | undefined): string {
  if (at?.paused) return translate('stage.node.paused');
  const role = roleOf(at);
  const own = at?.processes.findLast((each) => kindOf(each));
  const isBelow = own && own.view.role === undefined && !appearanceOf(own.process)?.seenThrough;
  return isBelow && role?.appearance.leads ? roleText(role.name) : '';
}

/** A role's name, in the words of its protocol. */
export function roleText(role: string): string {
  return translateOr(`role.${role}`, role);
}

/** The remaining fraction at which a timer is shown as about to expire. */
const HOT = 0.15;

/** The remaining fraction of a timer, from 1 to 0. */
export function remaining({ from, until }: Ring, time: Nanoseconds): number {
  return until <= from ? 0 : Math.min(1, Math.max(0, (until - time) / (until - from)));
}

export function isHot(ring: Ring, time: Nanoseconds): boolean {
  return remaining(ring, time) <= HOT;
}

/** The arc for a timer's remaining time. It ends at the top, and its start moves clockwise towards the top. */
export function arcPath(radius: number, left: number): string {
  if (left <= 0) return '';
  if (left >= 1) return `M0 ${-radius}A${radius} ${radius} 0 1 1 0 ${radius}A${radius} ${radius} 0 1 1 0 ${-radius}`;
  const angle = 2 * Math.PI * (1 - left);
  const place = `${(Math.sin(angle) * radius).toFixed(2)} ${(-Math.cos(angle) * radius).toFixed(2)}`;
  return `M${place}A${radius} ${radius} 0 ${left > 0.5 ? 1 : 0} 1 0 ${-radius}`;
}

/** The elements of a node that change in every animation frame. */
export type Moving = { readonly arc: SVGPathElement | null; readonly says: SVGTextElement | null; written: string };

/** Updates a node's ring and its text to the playhead's time. Unchanged values are not written. */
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
