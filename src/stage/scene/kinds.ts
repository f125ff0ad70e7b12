/** What kind of node each is drawn as, also before anything runs on it. */
import type { EventChunk } from '../../../workers/service/contract.ts';
import type { NodeKind } from '../../../workers/core/model/presentation/appearance.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { kindOf, kindOfNode, kindsIn, plainNode } from '../../base/protocols/appearance.ts';
import type { NodeAt } from '../../run/state/types.ts';
import type { Scene } from './scene.ts';

export type Kinds = ReadonlyMap<NodeId, NodeKind>;

/**
 * What each node is, by what runs on it, or is to run on it, or starts in what is loaded: that may be its lowest layer
 * alone.
 */
export function kindsOf(nodes: readonly NodeAt[], known: Kinds, chunk: EventChunk | null, scenario: Scenario): Kinds {
  const starting = new Map(
    (chunk?.events ?? []).flatMap(({ process, view, node }): [NodeId, NodeKind][] => {
      const kind = view && process !== null && kindOf({ process, view });
      return kind && node !== null ? [[node, kind]] : [];
    }),
  );
  const planned = kindsIn(scenario);
  return new Map(
    nodes.flatMap((at): [NodeId, NodeKind][] => {
      const kind =
        at.processes.length > 0
          ? kindOfNode(at.processes)
          : (known.get(at.spec.id) ?? planned.get(at.spec.id) ?? starting.get(at.spec.id));
      return kind ? [[at.spec.id, kind]] : [];
    }),
  );
}

/** Gives the marks of these nodes their kinds. @returns whether one of them has got another. */
export function giveKinds(scene: Scene, nodes: readonly NodeAt[], known: Kinds, chunk: EventChunk | null): boolean {
  let changed = false;
  for (const at of nodes) {
    const mark = scene.node(at.spec.id);
    // A machine that is down, or has not started yet, looks like what it will be.
    const kind =
      at.processes.length > 0
        ? kindOfNode(at.processes)
        : mark?.kind === plainNode
          ? (known.get(at.spec.id) ?? firstKind(chunk))
          : mark?.kind;
    if (!mark || !kind || mark.kind === kind) continue;
    mark.kind = kind;
    changed = true;
  }
  return changed;
}

/** What the first node is that starts in what is loaded. */
function firstKind(chunk: EventChunk | null): NodeKind {
  const first = chunk?.events.find((event) => event.view);
  return (first?.view && first.process !== null && kindOf({ process: first.process, view: first.view })) || plainNode;
}
