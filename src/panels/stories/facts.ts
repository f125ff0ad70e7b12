/** What stories and tasks ask of a run, judged on its picture: pure. */
import type { NoteArgs, TapeEvent } from '../../../workers/core/model/event.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { StoryAction, Fact, StoryMoment } from '../../../workers/core/model/presentation/story.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { messageName } from '../../base/protocols/appearance.ts';
import { joins } from '../../run/frames/connection.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import { islandsOf } from '../../stage/scene/islands.ts';

/** A moment of a run: the frame, and the interventions up to that moment. */
export type RunSnapshot = { readonly frame: Frame; readonly actions: readonly Intervention[] };

export function holds(fact: Fact, { frame, actions }: RunSnapshot): boolean {
  const { nodes, links, flights } = frame;
  const named = (id: NodeId | undefined): NodeAt | undefined =>
    nodes.find(({ spec }) => spec.id === (id ?? frame.current?.node));
  switch (fact.kind) {
    case 'link':
      return links.some(({ spec, state }) => spec.id === fact.link && joins(state) !== fact.cut);
    case 'node':
      return named(fact.node)?.up === fact.up;
    case 'role':
      return hasRole(named(fact.node), fact.role);
    case 'roles':
      return nodes.filter((node) => hasRole(node, fact.role)).length === fact.count;
    case 'majorities':
      return islandsOf(nodes, links)?.list.filter(({ majority }) => majority).length === fact.count;
    case 'number':
      return named(fact.node)?.processes.some(({ view }) => isWithin(view.numbers[fact.name], fact)) ?? false;
    case 'underway':
      return (
        flights.some(
          ({ message, process, flight }) =>
            messageName(message, process) === fact.message && (fact.link ?? flight.link) === flight.link,
        ) !== (fact.none ?? false)
      );
    case 'action':
      return actions.filter(({ kind }) => kind === fact.action).length >= (fact.times ?? 1);
  }
}

function hasRole(node: NodeAt | undefined, role: string): boolean {
  return node !== undefined && node.up && node.processes.some(({ view }) => view.role === role);
}

function isWithin(
  value: number | undefined,
  { from = -Infinity, to = Infinity }: { readonly from?: number; readonly to?: number },
): boolean {
  return value !== undefined && value >= from && value <= to;
}

/**
 * What the note of a moment has in its slots; null where the event has no such note. Without a note any event will do.
 */
export function slotsAt({ note, slots = {} }: StoryMoment, event: TapeEvent | null): NoteArgs | null {
  if (note === undefined) return {};
  for (const effect of event?.effects ?? []) {
    if (
      effect.kind === 'note' &&
      effect.key === note &&
      Object.entries(slots).every(([slot, value]) => effect.args[slot] === value)
    ) {
      return effect.args;
    }
  }
  return null;
}

/** What a hand does, of this very run; null where whom it means is not there. */
export function actionIn(action: StoryAction, { nodes, flights }: Frame): Intervention | null {
  switch (action.kind) {
    case 'crash-role': {
      const node = nodes.find((each) => hasRole(each, action.role));
      return node ? { kind: 'crash', node: node.spec.id } : null;
    }
    case 'drop-message': {
      const flight = flights.find(({ message, process }) => messageName(message, process) === action.message);
      return flight ? { kind: 'drop', packet: flight.packet } : null;
    }
    default:
      return action;
  }
}
