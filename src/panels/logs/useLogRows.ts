import type { LogRow } from '../../../workers/core/model/presentation/chart.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { leads } from '../../base/protocols/appearance.ts';
import { useMeasures } from '../../run/state/measures.ts';
import type { Session } from '../../run/state/types.ts';
import { useNodePanels } from '../shared/useNodePanels.ts';

const nobody: readonly NodeId[] = [];

/** The logs that a protocol aligns itself, or else those in its nodes' inspectors. */
export function useLogRows(session: Session, nodes?: readonly NodeId[]): readonly LogRow[] {
  const isAligned = Boolean(session.store.getState().info.logs?.length);
  const aligned = useMeasures(session)?.logs ?? [];
  const panels = useNodePanels(session, isAligned ? nobody : nodes);
  if (isAligned) return aligned.filter(({ node }) => nodes?.includes(node) ?? true);
  const leaders = session.player.frame()?.nodes.filter(({ processes }) => processes.some(leads)) ?? [];
  return panels.flatMap(({ node, panel }) => {
    if (panel.kind !== 'log') return [];
    return {
      node,
      leads: leaders.some(({ spec }) => spec.id === node),
      entries: panel.entries.toReversed().map(({ index, term, command }) => ({ index, term, text: command })),
      lastIndex: panel.entries[0]?.index ?? 0,
      committed: panel.commitIndex,
      next: null,
      match: null,
      deleted: [],
    };
  });
}
