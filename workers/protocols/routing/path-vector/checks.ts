import type { Invariant, WorldView, Metric } from '../../../core/model/invariant.ts';
import { lookUp } from '../../../core/util/names.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { tableForEach } from '../../../core/util/table.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { stableOutcomes } from './outcomes.ts';
import { relationOf } from './policy.ts';
import { pathVector } from './protocol.ts';
import type { Config } from './state.ts';

/** How often the same path may be chosen before the choices count as an oscillation. */
const RETURNS_MAX = 5;

/** How often each path was chosen since the last intervention; null once an oscillation was reported. */
type Chosen = { readonly [way: string]: number } | null;

const choices = [
  'path-vector.choose-only',
  'path-vector.choose-preferred',
  'path-vector.choose-shorter',
  'path-vector.choose-equal',
];
/** A session that ends and begins anew takes ways away and brings them again: no policy is to blame for that. */
const sessions = ['path-vector.open', 'path-vector.gap', 'path-vector.hold-expired'];

const settles: Invariant<Chosen> = {
  name: 'path-vector.settles',
  source: 'Griffin, Shepherd & Wilfong, The Stable Paths Problem and Interdomain Routing (2002)',
  sense: 'always',
  on: ['intervention', ...sessions, ...choices],
  initial: {},
  step(chosen, event, _worldView, broken) {
    if (event.input.kind === 'intervention') return {};
    if (event.effects.some((effect) => effect.kind === 'note' && sessions.includes(effect.key))) {
      return chosen === null ? null : {};
    }
    const note = event.effects.find((effect) => effect.kind === 'note' && choices.includes(effect.key));
    if (note?.kind !== 'note' || chosen === null) return chosen;
    const way = String(note.args['path']);
    const times = (lookUp(chosen, way) ?? 0) + 1;
    if (times < RETURNS_MAX) return { ...chosen, [way]: times };
    broken({ node: event.node, to: note.args['to'] ?? null, path: way, times });
    return null;
  },
};

function commonConfig(worldView: WorldView): Config | undefined {
  const [first] = worldView.nodes;
  return first === undefined ? undefined : configOf(pathVector, worldView, first);
}

/** Nobody carries traffic between two networks that both do not pay for it. */
const noValleys: Invariant = {
  name: 'path-vector.no-valleys',
  source: 'Gao & Rexford, Stable Internet Routing Without Global Coordination (2001)',
  sense: 'always',
  on: [],
  initial: null,
  step: (value) => value,
  settled(worldView) {
    const config = commonConfig(worldView);
    if (!config || config.providers.length === 0 || config.leaks.length > 0) return null;
    for (const node of worldView.nodes) {
      const state = stateOf(pathVector, worldView, node);
      let found: string | null = null;
      if (state) tableForEach(state.choices, ({ path }) => void (found ??= valleyIn(config, path)));
      if (found !== null) return { node, through: found };
    }
    return null;
  },
};

/** The first network on a way that neither comes from one of its customers nor goes on to one. */
function valleyIn(config: Config, path: readonly string[]): string | null {
  for (let at = 1; at + 1 < path.length; at++) {
    const isPaid = [path[at - 1]!, path[at + 1]!].some(
      (neighbour) => relationOf(config, path[at]!, neighbour) === 'customer',
    );
    if (!isPaid) return path[at]!;
  }
  return null;
}

export const pathVectorInvariants: readonly Invariant[] = [settles, noValleys];

/** In how many states the rankings let the network come to rest: none means that it never does. */
const outcomes: Metric = {
  name: 'stableOutcomes',
  on: [],
  initial: null,
  step: (value) => value,
  read(_value, worldView) {
    const config = commonConfig(worldView);
    return config && config.rankings.length > 0 ? (stableOutcomes(config.rankings)?.length ?? null) : null;
  },
};

export const pathVectorMetrics: readonly Metric[] = [outcomes];

export const pathVectorBugs: readonly BugSwitch[] = [
  { name: 'tells-everybody', rule: 'Gao & Rexford: ways over peers and providers are told to customers only' },
];
