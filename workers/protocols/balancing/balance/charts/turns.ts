/** The first balancer's latest choice, with the arithmetic of its policy and the order so far. */
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { TurnsDiagram } from '../../../../core/model/presentation/diagram.ts';
import type { TextRef } from '../../../../core/model/presentation/process-view.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { DRAWN_MAX } from '../../../shared/charts/diagrams.ts';
import { notesOf } from '../../../shared/folds/notes.ts';
import { inTurn, unweighted } from '../../policies/policy.ts';
import { splitArithmetic } from '../arithmetic.ts';
import type { Config, ServerState } from '../state.ts';
import { commonConfig, configAt, stateAt } from '../world-view.ts';

type Picks = {
  readonly count: number;
  /** The servers of the newest requests. */
  readonly order: readonly NodeId[];
  readonly arithmetic: readonly string[];
};

const [PLACES_MIN, PLACES_MAX] = [6, 15];

/** The row of the order holds whole cycles, so that it shows the same pattern each time. */
function placesOf({ policy, servers, weights }: Config): number {
  const cycle = servers.reduce((sum, _, at) => sum + (unweighted.includes(policy) ? 1 : (weights[at] ?? 1)), 0);
  const isShort = inTurn.includes(policy) && Number.isInteger(cycle) && cycle > 0 && cycle <= PLACES_MAX;
  return isShort ? cycle * Math.ceil(PLACES_MIN / cycle) : PLACES_MAX;
}

function speedOf({ serviceMean }: Config, { speed }: ServerState): TextRef {
  return { key: 'balance.turns.speed', args: { time: Number((serviceMean / speed / MILLISECOND).toPrecision(3)) } };
}

function diagramOf(
  { count, order, arithmetic }: Picks,
  balancer: NodeId,
  config: Config,
  worldView: WorldView,
): TurnsDiagram {
  const state = stateAt(worldView, balancer);
  const out = state?.role === 'balancer' ? state.out : [];
  const { sums, results, choice, after } = splitArithmetic(arithmetic, config.servers);
  const hasCredits = config.policy === 'smooth-wrr';
  const places = placesOf(config);
  const rule: TextRef | null =
    hasCredits && after
      ? { key: 'balance.turns.pays', args: { node: order.at(-1)!, sum: after } }
      : choice === null
        ? null
        : { key: 'balance.turns.rule', args: { sum: choice } };
  const servers = config.servers.map((node) => {
    const own = stateAt(worldView, node);
    const why = out.find((each) => each.node === node)?.why;
    return {
      node,
      sum: sums.get(node) ?? (config.policy === 'round-robin' ? `i = ${config.servers.indexOf(node)}` : null),
      credit: hasCredits ? (results.get(node) ?? null) : null,
      out: why ? { key: 'balance.turns.out' } : null,
      queue: own?.role === 'server' ? own.waiting.size + own.serving.length : 0,
      speed: own?.role === 'server' ? speedOf(configAt(worldView, node)!, own) : null,
    };
  });
  return {
    kind: 'turns',
    balancer,
    servers,
    heading: hasCredits ? { key: 'balance.turns.credit' } : null,
    request: count || null,
    order: order.slice(-(((count - 1) % places) + 1)),
    places,
    rule,
  };
}

export const turns: ChartFold<Picks> = {
  part: 'diagrams',
  on: ['balance.pick'],
  initial: { count: 0, order: [], arithmetic: [] },
  step: (before, event, worldView) =>
    notesOf(event, 'balance.pick')
      .filter(({ node }) => node === configAt(worldView, node)?.balancers[0])
      .reduce<Picks>(
        ({ count, order }, { target, arithmetic }) => ({
          count: count + 1,
          order: [...order.slice(1 - PLACES_MAX), target],
          arithmetic,
        }),
        before,
      ),
  read(picks, _time, worldView) {
    const balancer = commonConfig(worldView)?.balancers[0];
    const config = balancer === undefined ? undefined : configAt(worldView, balancer);
    if (!config || config.servers.length > DRAWN_MAX) return {};
    return { diagrams: [diagramOf(picks, balancer!, config, worldView)] };
  },
};
