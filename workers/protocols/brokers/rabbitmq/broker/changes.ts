/** Changed copies of a broker. Written out key by key: these run for every message, and Node 20 spreads slowly. */
import type { BrokerState, Channel } from '../state.ts';

export function brokerWith(state: BrokerState, change: Partial<BrokerState>): BrokerState {
  const copy: BrokerState = {
    role: state.role,
    definitions: state.definitions,
    queues: state.queues,
    channels: state.channels,
    unsynced: state.unsynced,
    expiry: state.expiry,
    memory: state.memory,
    peers: state.peers,
    leader: state.leader,
    leads: state.leads,
    progress: state.progress,
    epoch: state.epoch,
    submitted: state.submitted,
    pending: state.pending,
    isStopping: state.isStopping,
  };
  return Object.assign(copy, change);
}

export function channelWith(channel: Channel, change: Partial<Channel>): Channel {
  const copy: Channel = {
    peer: channel.peer,
    connection: channel.connection,
    vhost: channel.vhost,
    published: channel.published,
    delivered: channel.delivered,
    unconfirmed: channel.unconfirmed,
    unacknowledged: channel.unacknowledged,
    subscriptions: channel.subscriptions,
    used: channel.used,
    unread: channel.unread,
    said: channel.said,
    heard: channel.heard,
    missed: channel.missed,
  };
  return Object.assign(copy, change);
}
