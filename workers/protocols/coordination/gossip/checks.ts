import type { TapeEvent } from '../../../core/model/event.ts';
import type { Invariant, WorldView, Metric } from '../../../core/model/invariant.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { tableGet } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Config, State } from './state.ts';
import { exchangeInterval, suspicionTimeout } from './timing.ts';

const stateOf = (worldView: WorldView, node: NodeId): State | undefined =>
  worldView.state(node, 'gossip') as State | undefined;

function membersOf(worldView: WorldView): readonly NodeId[] {
  return worldView.nodes.filter((node) => worldView.config(node, 'gossip') !== undefined);
}

/** Nothing is cut or lossy between machines that run. */
function isWhole(worldView: WorldView): boolean {
  return worldView.links.every(
    ({ id, ends: [a, b], directions }) =>
      !worldView.isUp(a) ||
      !worldView.isUp(b) ||
      (worldView.isLinkUsable(id, a) && worldView.isLinkUsable(id, b) && directions.every(({ loss }) => loss === 0)),
  );
}

/**
 * Everybody has probed everybody (2n − 1 periods), some of them while they doubted themselves, and suspicions have run
 * out.
 */
function detectionMax(config: Config, members: number): Nanoseconds {
  const { probeInterval, suspicionMult, suspicionMaxTimeoutMult, awarenessMaxMultiplier } = config;
  return (
    (2 * members - 1 + 2 * awarenessMaxMultiplier) * probeInterval +
    suspicionMaxTimeoutMult * suspicionTimeout(suspicionMult, members, probeInterval)
  );
}

/**
 * Attempts after which it would be a wonder if nobody had tried: in each interval one is made on average, so e^−20
 * remain.
 */
const ATTEMPTS = 20;

function returnMax(config: Config, members: number): Nanoseconds {
  return ATTEMPTS * config.reconnectInterval + 2 * exchangeInterval(config.pushPullInterval, members);
}

/**
 * Since when nothing was done to the run, when what came of it is judged (found once, for that takes a look at all
 * members), and whether it was.
 */
type Calm = { readonly since: Nanoseconds; readonly due: Nanoseconds | null; readonly judged: boolean };

/**
 * A statement about what members hold of each other, judged once each time when nothing has happened for long enough.
 */
function inTheEnd(
  name: string,
  source: string,
  patience: (config: Config, members: number) => Nanoseconds,
  isWrong: (holder: State, member: NodeId, worldView: WorldView) => boolean,
): Invariant {
  return {
    name,
    source,
    sense: 'always',
    on: ['intervention', 'timer', 'gossip.leave', 'gossip.away', 'gossip.join'],
    initial: { since: 0, due: null, judged: false },
    step(before, { input, time, effects }: TapeEvent, worldView, broken) {
      const calm = before as Calm;
      if (input.kind !== 'timer' || effects.some((effect) => effect.kind === 'note' && effect.key === 'gossip.away')) {
        return { since: time, due: null, judged: false };
      }
      if (calm.judged || (calm.due !== null && time < calm.due)) return calm;
      const members = membersOf(worldView);
      if (calm.due === null) {
        return members[0] === undefined
          ? calm
          : { ...calm, due: calm.since + patience(worldView.config(members[0], 'gossip') as Config, members.length) };
      }
      if (isWhole(worldView)) {
        for (const node of members) {
          const holder = worldView.isUp(node) ? stateOf(worldView, node) : undefined;
          const member =
            holder?.phase === 'member'
              ? members.find((other) => other !== node && isWrong(holder, other, worldView))
              : undefined;
          if (member !== undefined) broken({ node, member, seconds: Math.floor((time - calm.since) / 1e9) });
        }
      }
      return { ...calm, judged: true };
    },
  };
}

const isHere = (worldView: WorldView, member: NodeId): boolean =>
  worldView.isUp(member) && stateOf(worldView, member)?.phase === 'member';

/** What is said of a member is ordered by numbers that only it may raise. */
const incarnationsRise: Invariant = {
  name: 'gossip.incarnations',
  source:
    'Das, Gupta, Motivala: SWIM (DSN 2002), section 4.2: an incarnation number is only ever raised, and newer ones override older ones',
  sense: 'always',
  on: ['gossip.alive', 'gossip.suspect', 'gossip.dead'],
  initial: null,
  step(value, { effects }, _look, broken) {
    for (const effect of effects) {
      if (effect.kind !== 'note' || effect.key !== 'gossip.alive') continue;
      const { node, member, incarnation, was } = effect.args;
      if (Number(incarnation) < Number(was)) {
        broken({ node: String(node), member: String(member), incarnation: Number(incarnation), was: Number(was) });
      }
    }
    return value;
  },
};

export const gossipInvariants: readonly Invariant[] = [
  incarnationsRise,
  inTheEnd(
    'gossip.complete',
    'SWIM, section 4.3: with round-robin probes every member finds a crash within 2n − 1 periods; then the suspicion has to run out',
    detectionMax,
    (holder, member, worldView) => {
      const standing = tableGet(holder.members, member)?.standing;
      return !isHere(worldView, member) && (standing === 'alive' || standing === 'suspect');
    },
  ),
  inTheEnd(
    'gossip.alive',
    'SWIM, section 4.2: whoever is alive can refute; Serf, reconnectInterval: members that failed are tried again',
    (config, members) => detectionMax(config, members) + returnMax(config, members),
    (holder, member, worldView) => isHere(worldView, member) && tableGet(holder.members, member)?.standing !== 'alive',
  ),
];

/** Deaths that were told of members that ran. */
const falseDeaths: Metric = {
  name: 'declaredDead',
  on: ['gossip.dead'],
  initial: 0,
  step: (value, { effects }) =>
    Number(value) +
    effects.filter((effect) => effect.kind === 'note' && effect.key === 'gossip.dead' && effect.args['form'] === 'own')
      .length,
  read: (value) => Number(value),
};

export const gossipMetrics: readonly Metric[] = [falseDeaths];

export const gossipBugs: readonly BugSwitch[] = [
  {
    name: 'gossip-believes-older-news',
    rule: 'SWIM, section 4.2: what is said of an older incarnation changes nothing',
  },
  {
    name: 'gossip-refutes-with-the-same-number',
    rule: 'SWIM, section 4.2: whoever is suspected answers with a higher incarnation',
  },
  { name: 'gossip-suspects-anew', rule: 'SWIM, section 4.2: a suspicion runs out a fixed time after it began' },
];
