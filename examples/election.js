import { defineProtocol } from 'netsplit';

export default defineProtocol({
  name: 'election',
  settings: { patience: '100ms' },
  start(self, config) {
    for (const peer of self.peers) if (peer < self.id) self.send(peer, { kind: 'Higher' });
    self.setTimer('decide', config.patience);
    return { outranked: false, leads: false };
  },
  receive(self, state, from, message) {
    return { ...state, outranked: true };
  },
  expire(self, state, timer) {
    return { ...state, leads: !state.outranked };
  },
  role: (state) => (state.leads ? 'leader' : null),
  invariants: {
    'one leader': (states) => Object.values(states).filter((state) => state.leads).length <= 1,
  },
});
