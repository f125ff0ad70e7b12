import { breakOff } from './adjacency.ts';
import { roundedSeconds } from '../lsa.ts';
import { tellShared } from './multicast.ts';
import {
  overShared,
  segmentOf,
  sendToNeighbour,
  resetInactivityTimer,
  withNeighbour,
  type Process,
} from '../neighbours.ts';
import { electOn } from './segments.ts';
import { beginDatabaseExchange } from './synchronize.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { areaStatesOf } from '../area-states.ts';
import { haveSameTimers } from '../settings.ts';
import type { Neighbour, Segment, State } from '../state.ts';

/** Sends a Hello to a neighbour. The packet lists that neighbour if we have heard from it (RFC 2328, 9.5). */
export function sendHello(self: Process, neighbour: Neighbour): void {
  const neighbours = neighbour.heard === null ? [] : [neighbour.node];
  sendToNeighbour(self, neighbour, { kind: 'Hello', neighbours }, true);
}

/** Multicasts a Hello on a shared segment, with the neighbours heard there and our view of the designated router. */
export function sendHelloToAll(self: Process, state: State, { link, designated, backup, ...segment }: Segment): void {
  const neighbours = overShared(state, link)
    .filter(({ phase }) => phase !== 'Down')
    .map(({ node }) => node);
  tellShared(
    self,
    { ...segment, link, designated, backup },
    { kind: 'Hello', neighbours, priority: self.config.priority, designated, backup },
  );
}

export function helloExpired(self: Process, state: State): State {
  const heard = state.neighbours.filter((neighbour) => neighbour.carrier && !neighbour.shared);
  for (const neighbour of heard) sendHello(self, neighbour);
  const segments = state.segments?.filter(({ part }) => part !== 'Down') ?? [];
  for (const segment of segments) sendHelloToAll(self, state, segment);
  const count = heard.length + segments.length;
  self.setTimer('hello', self.config.helloInterval, true);
  if (count > 0) {
    self.note('link-state.hello-sent', { node: self.id, count, interval: roundedSeconds(self.config.helloInterval) });
  }
  return state;
}

/**
 * Whether a Hello is dropped because its HelloInterval or RouterDeadInterval differs from ours (RFC 2328, 10.5).
 * Simulated Hellos omit both fields, so they are read from the sender's settings.
 */
export function refusesHello(self: Process, sender: NodeId): boolean {
  const theirs = self.peerConfig?.(sender);
  if (!theirs || haveSameTimers(self.config, theirs)) return false;
  self.note('link-state.hello-mismatch', {
    node: self.id,
    neighbour: sender,
    hello: roundedSeconds(self.config.helloInterval),
    dead: roundedSeconds(self.config.deadInterval),
    theirHello: roundedSeconds(theirs.helloInterval),
    theirDead: roundedSeconds(theirs.deadInterval),
  });
  return true;
}

/**
 * On shutdown, sends Hellos with an empty neighbour list, so that the neighbours end their adjacencies at once (RFC
 * 2328, 10.5, 1-WayReceived).
 */
export function shutDown(self: Process, state: State): State {
  for (const part of areaStatesOf(state)) {
    for (const neighbour of part.neighbours) {
      if (neighbour.carrier && !neighbour.shared) sendToNeighbour(self, neighbour, { kind: 'Hello', neighbours: [] });
    }
    for (const segment of part.segments ?? []) sendHelloToAll(self, { ...part, neighbours: [] }, segment);
  }
  self.note('link-state.shut-down', { node: self.id });
  self.exit();
  return state;
}

/**
 * Handles a Hello (RFC 2328, 10.5). If the neighbour may not know yet that we hear it, we reply immediately instead of
 * waiting for the next hello interval. Real routers do the same; the RFC leaves it open.
 */
export function receiveHello(self: Process, state: State, neighbour: Neighbour, heardUs: boolean): State {
  const heard: Neighbour = { ...neighbour, heard: self.monotonic };
  resetInactivityTimer(self, heard);
  const down = neighbour.phase === 'Down';
  if (!heardUs) {
    sendHello(self, heard);
    if (down) self.note('link-state.hello-first', { node: self.id, neighbour: neighbour.node });
    if (down || neighbour.phase === 'Init') return withNeighbour(state, { ...heard, phase: 'Init' });
    self.note('link-state.one-way', { node: self.id, neighbour: neighbour.node });
    return breakOff(self, state, heard, 'Init');
  }
  if (!down && neighbour.phase !== 'Init') {
    self.note('link-state.hello', { node: self.id, neighbour: neighbour.node });
    return withNeighbour(state, heard);
  }
  if (down) sendHello(self, heard);
  return beginDatabaseExchange(self, state, heard);
}

export function deadExpired(self: Process, state: State, neighbour: Neighbour): State {
  const { deadInterval } = self.config;
  const silence = self.monotonic - (neighbour.heard ?? 0);
  const args = {
    node: self.id,
    neighbour: neighbour.node,
    silence: roundedSeconds(silence),
    dead: roundedSeconds(deadInterval),
  };
  if (silence < deadInterval) {
    self.note('link-state.hello-missing', args);
    self.setTimer(`dead:${neighbour.link}`, deadInterval - silence);
    return state;
  }
  self.note('link-state.dead', args);
  const after = breakOff(self, state, { ...neighbour, heard: null }, 'Down');
  const segment = segmentOf(after, neighbour.shared?.over);
  return segment && segment.part !== 'Waiting' ? electOn(self, after, segment) : after;
}
