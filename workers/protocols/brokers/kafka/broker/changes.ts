/** A changed copy of a broker's state. Written out key by key: every fetch makes several, and Node 20 spreads slowly. */
import type { BrokerState } from '../state.ts';

type Changes = Partial<Pick<BrokerState, 'replicas' | 'produces' | 'fetches' | 'fetchers' | 'lines'>>;

export function brokerWith(state: BrokerState, changes: Changes): BrokerState {
  return {
    role: state.role,
    id: state.id,
    incarnation: state.incarnation,
    metadata: state.metadata,
    controller: state.controller,
    replicas: changes.replicas ?? state.replicas,
    produces: changes.produces ?? state.produces,
    unread: state.unread,
    fetches: changes.fetches ?? state.fetches,
    fetchers: changes.fetchers ?? state.fetchers,
    lines: changes.lines ?? state.lines,
    groups: state.groups,
    offsets: state.offsets,
    producers: state.producers,
    transactions: state.transactions,
    sessions: state.sessions,
    activeSince: state.activeSince,
    stopping: state.stopping,
    proposed: state.proposed,
  };
}
