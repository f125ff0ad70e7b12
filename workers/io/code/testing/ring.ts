/** The ring election of the documentation. */
export const ring = `import { defineProtocol } from 'netsplit';

const next = ({ id, peers }) => peers[(peers.indexOf(id) + 1) % peers.length];

export default defineProtocol({
  name: 'ring-election',
  start(self) {
    self.send(next(self), { kind: 'Elect', id: self.id });
    return { leader: null };
  },
  receive(self, state, from, { kind, id }) {
    if (kind === 'Won') {
      if (id !== self.id) self.send(next(self), { kind, id });
      return { leader: id };
    }
    if (id === self.id) self.send(next(self), { kind: 'Won', id });
    else if (id > self.id) self.send(next(self), { kind, id });
    return state;
  },
  invariants: {
    'one leader': (states) => new Set(Object.values(states).map(({ leader }) => leader).filter(Boolean)).size <= 1,
  },
});
`;
