/**
 * A protocol with a weakness that only faults bring out, for tests of the hunt: every node says a number to every
 * neighbour each 10 ms. Its rule breaks when a node hears an older number after a newer one, which needs a packet that
 * is held; and when two nodes are down at once.
 */
import type { NoteArgs } from '../../core/model/event.ts';
import type { Invariant } from '../../core/model/invariant.ts';
import type { Json } from '../../core/util/json.ts';
import { defineEntry, type Protocol, type Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { Presenter } from '../../core/model/presentation/appearance.ts';
import { linkOf, nodeOf, scenarioOf } from './small.ts';

declare module '../../core/model/note.ts' {
  interface Notes extends Record<'fragile.older', NoteArgs> {}
}

type Message = { readonly kind: 'Number'; readonly number: number };
type State = { readonly said: number; readonly heard: readonly { readonly from: string; readonly number: number }[] };

const INTERVAL = 10 * MILLISECOND;

const protocol: Protocol<Json, State, Message, 'say', Json> = {
  name: 'fragile',
  behaviour: 1,
  header: 0,
  settling: () => SECOND,
  size: () => 8,
  start(self, _config, disk) {
    self.setTimer('say', INTERVAL);
    return { said: disk === undefined ? 0 : (disk as number), heard: [] };
  },
  receive(self, state, from, { number }) {
    const before = state.heard.find((one) => one.from === from)?.number ?? 0;
    if (number < before) self.note('fragile.older', { from, number, before });
    return { ...state, heard: [...state.heard.filter((one) => one.from !== from), { from, number }] };
  },
  expire(self, state) {
    const said = state.said + 1;
    for (const { link, neighbour } of self.links) self.send(neighbour, { kind: 'Number', number: said }, link);
    self.persist(said);
    if (said < 60) self.setTimer('say', INTERVAL);
    return { ...state, said };
  },
};

const inOrder: Invariant = {
  name: 'fragile.in-order',
  source: 'made for tests',
  on: ['fragile.older'],
  initial: null,
  step(value, event, _look, broken) {
    const note = event.effects.find((effect) => effect.kind === 'note' && effect.key === 'fragile.older');
    if (note?.kind === 'note') broken(note.args);
    return value;
  },
};

const neverTwoDown: Invariant = {
  name: 'fragile.never-two-down',
  source: 'made for tests',
  on: ['intervention'],
  initial: null,
  step(value, _event, worldView, broken) {
    const down = worldView.nodes.filter((node) => !worldView.isUp(node));
    if (down.length >= 2) broken({ nodes: down });
    return value;
  },
};

const presenter: Presenter<State, Message> = {
  project: ({ said }) => ({ glyph: 'plain', numbers: { said } }),
  panels: () => [],
  glyphs: { Number: { shape: 'dot', hue: 'slate' } },
  versionsIn: () => [],
  notes: {},
};

export const fragileRegistry: Registry = [
  defineEntry({ protocol, presenter, invariants: [inOrder, neverTwoDown], metrics: [], bugs: [], settings: {} }),
];

/** Four nodes in a full mesh. */
export function fragileScenario(rest: Partial<Scenario> = {}): Scenario {
  const names = ['a', 'b', 'c', 'd'];
  const links = names.flatMap((from, at) =>
    names.slice(at + 1).map((to) => linkOf(from, to, { latency: 5 * MILLISECOND }, null)),
  );
  return scenarioOf({ nodes: names.map(nodeOf), links }, [{ protocol: 'fragile', nodes: 'all', config: {} }], {
    horizon: 2 * SECOND,
    ...rest,
  });
}
