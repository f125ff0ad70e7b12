/** Rumours as versioned items: of two rumours about a member, the higher version wins. */
import type { Version } from '../../../core/model/presentation/process-view.ts';
import type { Rumour, Standing } from './state.ts';

/** Within one incarnation, the graver status wins. */
const gravity: { readonly [standing in Standing]: number } = { alive: 0, suspect: 1, dead: 2, left: 2 };

export function versionIn(incarnation: number, standing: Standing): number {
  return 3 * incarnation + gravity[standing];
}

/** The name that identifies a user event at every member. */
export function eventName({ name, time }: { readonly name: string; readonly time: number }): string {
  return `${name} #${time}`;
}

/** Null for a leave intent, which has no incarnation. */
export function versionOf(rumour: Rumour): Version | null {
  switch (rumour.kind) {
    case 'leave':
      return null;
    case 'event':
      return [eventName(rumour), 1];
    default:
      return [rumour.node, versionIn(rumour.incarnation, rumour.kind)];
  }
}
