/** Describes how the routes at the end of two runs differ. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Path } from '../../core/model/consequence.ts';
import type { AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { isAboutRouting, isRouter, isSamePath, pathBetween, samplePairs } from '../paths.ts';
import type { TwoRuns } from './two-runs.ts';

type Route = { readonly from: NodeId; readonly to: NodeId; readonly before: Path | null; readonly now: Path | null };

/** The ends of the links that work in only one of two runs. */
function nodesAtChange({ worldView: before }: Kernel, { worldView: now }: Kernel): NodeId[] {
  const differs = ({ id, ends }: LinkSpec): boolean =>
    ends.some((end) => before.isLinkUsable(id, end) !== now.isLinkUsable(id, end));
  return now.links.filter(differs).flatMap(({ ends }) => ends);
}

/** The routes that differ: those that carry the scenario's traffic, then those between other routers. */
function changedRoutes({ without: { kernel: unchanged }, with: { kernel } }: TwoRuns): Route[] {
  const streams = kernel.folds.chartReading(kernel.world, kernel.worldView).streams ?? [];
  const runsInBoth = (node: NodeId): boolean => isRouter(kernel, node) && isRouter(unchanged, node);
  const compare = (pairs: readonly Pick<Route, 'from' | 'to'>[]): Route[] =>
    pairs
      .map(({ from, to }) => ({
        from,
        to,
        before: pathBetween(unchanged, from, to),
        now: pathBetween(kernel, from, to),
      }))
      .filter(({ before, now }) => !isSamePath(before, now));
  const ofTraffic = compare(streams);
  if (ofTraffic.length > 0) return ofTraffic;
  return compare(
    samplePairs(kernel, nodesAtChange(unchanged, kernel)).filter(({ from, to }) => runsInBoth(from) && runsInBoth(to)),
  );
}

export function tellRoutes(runs: TwoRuns): AnswerSentence | null {
  if (!isAboutRouting(runs.with.kernel)) return null;
  const routes = changedRoutes(runs);
  const route = routes.find(({ now, before }) => !now || !before) ?? routes[0];
  if (!route) return null;
  const { from, to, before, now } = route;
  if (!now) return { key: 'answer.route.none', args: { from, to } };
  if (!before) return { key: 'answer.route.back', args: { from, to } };
  const detour = now.nodes.filter((node) => !before.nodes.includes(node));
  const via = detour[detour.length >> 1];
  if (via !== undefined) return { key: 'answer.route.via', args: { from, to, via } };
  return { key: 'answer.route.other', args: { from, to } };
}
