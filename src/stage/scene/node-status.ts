import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Search } from '../../../workers/core/model/presentation/view.ts';
import { plainNames, type DisplayNames } from '../../base/i18n/names.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** A node's status in a few words; empty where the node has none. */
export function statusOf({ processes }: NodeAt, names: DisplayNames): string {
  const says = processes.findLast(({ view }) => view.says !== undefined)?.view.says;
  return says ? translate(runtimeKey(says.key), says.args, names) : '';
}

/** Nodes by the labels that are written in them; what asks here names no links. */
export function labelsIn(nodeAt: (id: NodeId) => NodeAt | undefined): DisplayNames {
  return { ...plainNames, node: (id) => nodeAt(id)?.spec.label ?? id };
}

/** The search that some node goes through, if one does. */
export function searchIn({ nodes }: Pick<Frame, 'nodes'>): Search | null {
  for (const { processes } of nodes) for (const { view } of processes) if (view.search) return view.search;
  return null;
}
