/** How a member handles rumours about others and about itself (SWIM, section 4.2; memberlist `state.go`). */
import type { Form } from '../../../core/model/note.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import { tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { eventName, versionIn } from './versions.ts';
import { learnt, spread, untilNext } from './rumours.ts';
import type { Member, Process, Rumour, State } from './state.ts';
import { confirmed, suspicionOf, watch } from './suspicions.ts';

type Accusation = Extract<Rumour, { kind: 'suspect' | 'dead' }>;

const EVENTS_MAX = 512;

/** Stores a member's new status, and queues it as a rumour. */
function believe(
  self: Process,
  state: State,
  node: NodeId,
  { incarnation, standing, leaves }: Omit<Member, 'since'>,
  from: NodeId,
  rumour: Rumour,
): State {
  if (self.config.above !== '' && tableGet(state.members, node)?.standing !== standing) {
    self.tell(self.config.above, { member: node, standing });
  }
  const members = tableSet(state.members, node, { incarnation, standing, since: self.monotonic, leaves });
  return spread(
    self,
    learnt({ ...state, members }, { item: node, version: versionIn(incarnation, standing), from }),
    rumour,
  );
}

/** Refutes a rumour about this member with a higher incarnation, which only the member itself may choose. */
function refute(self: Process, state: State, accused: number, from: NodeId): State {
  const { incarnation: own } = tableGet(state.members, self.id)!;
  const isFaulty = self.bug('gossip-refutes-with-the-same-number');
  const was = Math.max(own, accused);
  const incarnation = isFaulty ? own : was + 1;
  const health = self.config.lifeguard ? Math.min(self.config.awarenessMaxMultiplier - 1, state.health + 1) : 0;
  self.note('gossip.refute', { node: self.id, from, incarnation, was, ...(isFaulty && { form: 'same' }) });
  return believe(self, { ...state, health }, self.id, { incarnation, standing: 'alive', leaves: false }, self.id, {
    kind: 'alive',
    node: self.id,
    incarnation,
  });
}

/** The form of the note `gossip.alive`, by the member's previous status. */
const aliveAfter = { alive: 'again', suspect: 'refuted', dead: 'back', left: 'back' } as const;

function hearAlive(self: Process, state: State, rumour: Extract<Rumour, { kind: 'alive' }>, from: NodeId): State {
  const { node, incarnation } = rumour;
  const known = tableGet(state.members, node);
  if (node === self.id) {
    return state.phase === 'member' && incarnation > known!.incarnation
      ? refute(self, state, incarnation, from)
      : state;
  }
  if (known?.incarnation === incarnation) return state;
  if (known && incarnation < known.incarnation && !self.bug('gossip-believes-older-news')) return state;
  const form = known ? aliveAfter[known.standing] : 'new';
  self.note('gossip.alive', { node: self.id, member: node, from, incarnation, was: known?.incarnation ?? 0, form });
  const order = known ? state.order : state.order.toSpliced(self.random(state.order.length + 1), 0, node);
  const suspicions = tableRemove(state.suspicions, node);
  return believe(
    self,
    { ...state, order, suspicions },
    node,
    { incarnation, standing: 'alive', leaves: false },
    from,
    rumour,
  );
}

export function hearSuspect(self: Process, state: State, rumour: Accusation, from: NodeId): State {
  const { node, incarnation } = rumour;
  const known = tableGet(state.members, node);
  if (!known || incarnation < known.incarnation) return state;
  if (known.standing === 'suspect') return confirmed(self, state, rumour);
  if (known.standing !== 'alive') return state;
  if (node === self.id) return state.phase === 'member' ? refute(self, state, incarnation, from) : state;
  if (self.config.suspicionMult === 0) {
    return hearDead(self, state, { kind: 'dead', node, incarnation, from: self.id }, from);
  }
  const suspicion = suspicionOf(self, state, rumour.from);
  self.note('gossip.suspect', {
    node: self.id,
    member: node,
    from: rumour.from,
    incarnation,
    timeout: (suspicion.until - suspicion.began) / 1e6,
    ...(rumour.from === self.id && { form: 'own' }),
  });
  const after = believe(self, state, node, { ...known, incarnation, standing: 'suspect' }, from, {
    kind: 'suspect',
    node,
    incarnation,
    from: rumour.from,
  });
  return watch(self, { ...after, suspicions: tableSet(after.suspicions, node, suspicion) });
}

function formOfDeath(self: Process, { node, from }: Accusation, standing: 'left' | 'dead'): Form<'gossip.dead'> {
  if (standing === 'left') return node === self.id ? 'self' : 'left';
  if (from !== self.id) return 'told';
  return self.config.suspicionMult === 0 ? 'unsuspected' : 'own';
}

/** Whether the note of a suspicion or a death is its member's own verdict, and not gossip. */
export const isOwnVerdict = ({ form }: NoteArgs): boolean => form === 'own' || form === 'unsuspected';

export function hearDead(self: Process, state: State, rumour: Accusation, from: NodeId): State {
  const { node, incarnation } = rumour;
  const known = tableGet(state.members, node);
  if (!known || incarnation < known.incarnation || known.standing === 'dead' || known.standing === 'left') return state;
  if (node === self.id && state.phase === 'member') return refute(self, state, incarnation, from);
  // A member that reports its own end, or had announced that it leaves, has left and not failed.
  const standing = rumour.from === node || known.leaves ? 'left' : 'dead';
  const form = formOfDeath(self, rumour, standing);
  self.note('gossip.dead', { node: self.id, member: node, from: rumour.from, incarnation, form });
  if (standing === 'dead') {
    self.setTimer('reconnect', untilNext(self, state.phases.reconnect, self.config.reconnectInterval));
  }
  return believe(
    self,
    { ...state, suspicions: tableRemove(state.suspicions, node) },
    node,
    { incarnation, standing, leaves: false },
    from,
    { kind: 'dead', node, incarnation, from: rumour.from },
  );
}

/** A leave intent overrides `alive`, and is overridden by a suspicion of the same incarnation. */
export function learntLeaving(state: State, node: NodeId, from: NodeId): State {
  const { incarnation, standing } = tableGet(state.members, node)!;
  if (standing !== 'alive') return state;
  return learnt(state, { item: node, version: versionIn(incarnation, standing) + 0.5, from });
}

/** Handles a member's leave intent. */
function hearLeave(self: Process, state: State, rumour: Extract<Rumour, { kind: 'leave' }>, from: NodeId): State {
  const known = tableGet(state.members, rumour.node);
  if (!known || known.leaves || known.standing === 'left' || rumour.node === self.id) return state;
  self.note('gossip.leaves', { node: self.id, member: rumour.node, from });
  const members = tableSet(state.members, rumour.node, { ...known, leaves: true });
  return spread(self, learntLeaving({ ...state, members }, rumour.node, from), rumour);
}

export function hearEvent(
  self: Process,
  state: State,
  rumour: Extract<Rumour, { kind: 'event' }>,
  from: NodeId,
): State {
  const name = eventName(rumour);
  if (state.events.includes(name)) return state;
  self.note('gossip.event', { node: self.id, event: name, from, ...(from === self.id && { form: 'own' }) });
  const after = learnt(state, { item: name, version: 1, from });
  return spread(
    self,
    { ...after, time: Math.max(state.time, rumour.time), events: [...state.events, name].slice(-EVENTS_MAX) },
    rumour,
  );
}

export function hear(self: Process, state: State, rumour: Rumour, from: NodeId): State {
  switch (rumour.kind) {
    case 'alive':
      return hearAlive(self, state, rumour, from);
    case 'suspect':
      return hearSuspect(self, state, rumour, from);
    case 'dead':
      return hearDead(self, state, rumour, from);
    case 'leave':
      return hearLeave(self, state, rumour, from);
    case 'event':
      return hearEvent(self, state, rumour, from);
  }
}
