/** The balancer of `balance` as a part: it may sit behind another balancer, and its instances may come and go. */
import type { NodeId } from '../../../core/model/topology.ts';
import {
  updateAvailableServers,
  expireAtBalancer,
  serverWeight,
  receiveAtBalancer,
  reconfigureBalancer,
  startBalancer,
  admitWaiting,
  withJoinedServers,
  type BalancerState,
} from '../../balancing/balancer.ts';
import type { Message, Process } from './state.ts';
import { emptyRoster } from '../../../core/model/members.ts';
import { isWatched } from './roster.ts';

/** A server that its control plane has taken out has the weight 0. */
function listAbsent({ config }: Process, { servers }: BalancerState): readonly NodeId[] {
  return servers.flatMap(({ server, weight, index }) =>
    weight === 0 && serverWeight(config, index) > 0 ? server : [],
  );
}

function withoutServers(self: Process, state: BalancerState, absent: readonly NodeId[]): BalancerState {
  const servers = state.servers.map((known) => {
    const weight = absent.includes(known.server) ? 0 : serverWeight(self.config, known.index);
    return weight === known.weight ? known : { ...known, weight, since: self.now };
  });
  const isSame = servers.every((known, index) => known === state.servers[index]);
  return isSame ? state : admitWaiting(self, updateAvailableServers(self, state, { ...state, servers }));
}

export function startBalancerPart(self: Process): BalancerState {
  return withoutServers(self, startBalancer(self, self.config), self.config.standby);
}

/**
 * A weight just raised from 0 looks like an absent server, so only standbys stay out until the next `Members`.
 * A change of the roster, though, must let no unready server in.
 */
export function reconfigureBalancerPart(self: Process, state: BalancerState): BalancerState {
  const { config, roster = emptyRoster } = self;
  const absent = [...listAbsent(self, state), ...config.servers.slice(state.servers.length)].filter((node) =>
    roster === emptyRoster ? config.standby.includes(node) : isWatched(self, node),
  );
  return withoutServers(self, reconfigureBalancer(self, withJoinedServers(self, state)), absent);
}

/** An error ends a check as its timeout would. The generic balancer judges all checks with its next round. */
function failCheck(self: Process, state: BalancerState, number: number): BalancerState {
  const known = state.servers.find(({ checked }) => checked === number);
  return known && self.config.like !== 'generic' ? expireAtBalancer(self, state, `check:${known.index}`) : state;
}

export function receiveAtBalancerPart(
  self: Process,
  state: BalancerState,
  from: NodeId,
  message: Message,
): BalancerState {
  switch (message.kind) {
    case 'Request': {
      const { client, context } = message;
      const routed = client === from || !context ? message : { ...message, context: { ...context, via: from } };
      return receiveAtBalancer(self, state, from, routed);
    }
    case 'HealthReply':
      return message.isFailing ? failCheck(self, state, message.number) : receiveAtBalancer(self, state, from, message);
    case 'Response':
    case 'Reset':
      return receiveAtBalancer(self, state, from, message);
    case 'HealthCheck':
      self.sendInBackground(from, { kind: 'HealthReply', number: message.number, queue: state.underway.size });
      return state;
    case 'Members': {
      const others = listAbsent(self, state).filter((node) => !message.instances.includes(node));
      return withoutServers(self, state, [...others, ...message.absent]);
    }
    default:
      return state;
  }
}
