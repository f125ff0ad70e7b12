/** Describes how the routes at the end of two runs differ. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Path } from '../../core/model/consequence.ts';
import type { AnswerSentence } from '../../core/model/presentation/answer.ts';
import type { LinkSpec, NodeId } from '../../core/model/topology.ts';
import { tableGet } from '../../core/util/table.ts';
import { isAboutRouting, isRouter, isSamePath, listStreams, pathBetween, samplePairs } from '../paths.ts';
import type { TwoRuns } from './two-runs.ts';

type Route = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly before: Path | null;
  readonly now: Path | null;
  readonly costBefore: number | null;
  readonly costNow: number | null;
};

/** The ends of the links that work in only one of two runs. */
function nodesAtChange({ worldView: before }: Kernel, { worldView: now }: Kernel): NodeId[] {
  const differs = ({ id, ends }: LinkSpec): boolean =>
    ends.some((end) => before.isLinkUsable(id, end) !== now.isLinkUsable(id, end));
  return now.links.filter(differs).flatMap(({ ends }) => ends);
}

const costOf = ({ worldView }: Kernel, from: NodeId, to: NodeId) => tableGet(worldView.routes(from), to)?.cost ?? null;

/** The routes that carry the scenario's traffic, and those between the routers that run after the change. */
function listRoutes({ without: { kernel: unchanged }, with: { kernel } }: TwoRuns) {
  const pairs = samplePairs(kernel, nodesAtChange(unchanged, kernel));
  const compare = ({ from, to }: Pick<Route, 'from' | 'to'>): Route => ({
    from,
    to,
    before: pathBetween(unchanged, from, to),
    now: pathBetween(kernel, from, to),
    costBefore: costOf(unchanged, from, to),
    costNow: costOf(kernel, from, to),
  });
  return {
    ofTraffic: listStreams(kernel).map(compare),
    others: pairs.filter(({ from, to }) => isRouter(kernel, from) && isRouter(kernel, to)).map(compare),
  };
}

/** A route that is lost or back comes first, then one on other links, then one at another cost. */
function findChanged(routes: readonly Route[]): Route | undefined {
  const moved = routes.filter(({ before, now }) => !isSamePath(before, now));
  return (
    moved.find(({ now, before }) => !now || !before) ??
    moved[0] ??
    routes.find(({ now, costBefore, costNow }) => now && costBefore !== costNow)
  );
}

function describeRoute({ from, to, before, now, costBefore, costNow }: Route): AnswerSentence {
  if (!now) return { key: 'answer.route.none', args: { from, to } };
  if (!before) return { key: 'answer.route.back', args: { from, to } };
  if (isSamePath(before, now)) return { key: 'answer.distance', args: { from, to, before: costBefore, now: costNow } };
  const detour = now.nodes.filter((node) => !before.nodes.includes(node));
  const via = detour[Math.floor(detour.length / 2)];
  if (via !== undefined) return { key: 'answer.route.via', args: { from, to, via } };
  return { key: 'answer.route.other', args: { from, to, path: now.nodes } };
}

/** Tells one changed route, if possible one that the stage draws: the traffic's, or one to the scenario's destination. */
function describeChangedRoutes(runs: TwoRuns): AnswerSentence[] {
  const { ofTraffic, others } = listRoutes(runs);
  const followed = runs.with.kernel.setup.scenario.processes.map(({ config }) => config['destination']);
  const shown = findChanged([...ofTraffic, ...others.filter(({ to }) => followed.includes(to))]);
  if (shown) return [describeRoute(shown)];
  const other = findChanged(others);
  if (!other) return others.length === 0 ? [] : [{ key: 'answer.route.same', args: {} }];
  // The stage draws only the route of the traffic.
  const kept = ofTraffic.filter(({ now }) => now).slice(0, 1);
  return [
    ...kept.map(({ from, to }) => ({ key: 'answer.route.kept', args: { from, to } }) as const),
    describeRoute(other),
  ];
}

/** In a run about routing: its changed route, and a newly frozen router, which goes on forwarding. */
export function describeRoutes(runs: TwoRuns): AnswerSentence[] {
  const { kernel } = runs.with;
  if (!isAboutRouting(kernel)) return [];
  const sentences = describeChangedRoutes(runs);
  const { worldView } = kernel;
  const frozen = worldView.nodes.filter((id) => worldView.isPaused(id) && isRouter(kernel, id));
  const node = frozen.find((id) => !runs.without.kernel.worldView.isPaused(id));
  return node ? [...sentences, { key: 'answer.route.frozen', args: { node } }] : sentences;
}
