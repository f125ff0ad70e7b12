import type { ClockError } from '../../../workers/core/model/clock.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Search, TableColumn, ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import { formatDuration, formatPercent } from '../../base/i18n/format.ts';
import { plainNames, type DisplayNames } from '../../base/i18n/names.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** The least clock drift that is shown (ppm). Any real clock has a smaller one. */
const SHOWN_DRIFT_MIN = 10_000;

/** A node's status in a few words; empty where the node has none. */
export function statusOf({ paused, clock, processes }: NodeAt, names: DisplayNames): string {
  if (paused) return translate('stage.node.paused');
  const says = processes.findLast(({ view }) => view.says !== undefined)?.view.says;
  if (says) return translate(runtimeKey(says.key), says.args, names);
  return clockText(clock);
}

/** How a clock is wrong; empty for one that is about right. */
export function clockText({ drift, offset }: ClockError = { drift: 0, offset: 0 }): string {
  if (Math.abs(drift) >= SHOWN_DRIFT_MIN) {
    return translate('stage.node.clock', { speed: formatPercent(1 + drift / 1e6) });
  }
  if (offset === 0) return '';
  return translate('stage.node.offset', { offset: (offset > 0 ? '+' : '−') + formatDuration(Math.abs(offset)) });
}

export function badgeText(badge: ProcessView['badge'], names: DisplayNames = plainNames): string | undefined {
  return typeof badge === 'object' ? translate(runtimeKey(badge.key), badge.args, names) : badge;
}

/** Translates a table's heading or an arrow's name, if its author has given a text. */
export function translateWord(word: string): string {
  return translateOr(`word.${word}`, word);
}

/** A node's table, with translated headings. */
export function findTable({ processes }: NodeAt): readonly TableColumn[] | null {
  const table = processes.findLast(({ view }) => view.table)?.view.table;
  return table?.map((column) => ({ ...column, heading: translateWord(column.heading) })) ?? null;
}

/** A node's table and arrows for screen readers: `clock 4`, `parent n1`. */
export function describeDrawn(at: NodeAt, names: DisplayNames): readonly string[] {
  const arrows = at.processes.flatMap(({ view }) => view.arrows ?? []).filter(({ to }) => to.length > 0);
  return [
    ...(findTable(at) ?? []).map(({ heading, value }) => `${heading} ${value}`.trim()),
    ...arrows.map(({ name, to }) => `${translateWord(name)} ${to.map((node) => names.node(node)).join(' ')}`),
  ];
}

/** Display names from the nodes' labels. The callers need no names of links. */
export function labelsIn(nodeAt: (id: NodeId) => NodeAt | undefined): DisplayNames {
  return { ...plainNames, node: (id) => nodeAt(id)?.spec.label ?? id };
}

/** The search that a node is running, if any. */
export function searchIn({ nodes }: Pick<Frame, 'nodes'>): Search | null {
  for (const { processes } of nodes) for (const { view } of processes) if (view.search) return view.search;
  return null;
}
