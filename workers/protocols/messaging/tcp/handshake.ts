/** How a connection opens: the three-way handshake (RFC 9293, 3.5). */
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { emptyNumberMap } from '../../../core/util/number-map.ts';
import { TCP_TIMESTAMPS } from '../../shared/packets/header-sizes.ts';
import { initialWindowOf } from './congestion/congestion.ts';
import { freshCubic } from './congestion/cubic.ts';
import { draftOf } from './draft.ts';
import { initialOf } from './initial.ts';
import { judge } from './loss.ts';
import { noteWindow } from './write-notes.ts';
import { wait } from './timers.ts';
import { emptyReceiving, firstOffer } from './receiving.ts';
import { emit } from './sending.ts';
import { nothingMeasured } from './timing.ts';
import type { Config, Congestion, Connection, ConnectionEffects, Draft, Phase, Segment } from './state.ts';

/** A new connection, before its first segment. */
function fresh(
  { config, initial }: ConnectionEffects,
  peer: NodeId,
  port: number,
  peerPort: number,
  phase: Phase,
): Connection {
  const { segmentBytes, receiveBuffer, sack } = config;
  // The sender of a SYN does not know yet that timestamps will take part of each segment.
  const payloadMax = phase === 'syn-sent' ? segmentBytes + TCP_TIMESTAMPS : segmentBytes;
  return {
    peer,
    port,
    peerPort,
    phase,
    initial: [initial, 0],
    sack,
    sending: {
      una: 0,
      next: 0,
      written: 1,
      ended: false,
      edge: 0,
      roomMost: 0,
      flight: [],
      flying: 0,
      lost: 0,
      count: 0,
      segmentBytes,
      small: 0,
      pieces: emptyNumberMap(),
      waitsFor: null,
      at: 0,
      deadline: 0,
      tries: 0,
      unanswered: 0,
      quiet: true,
      below: null,
    },
    congestion: initialCongestion(config),
    timing: nothingMeasured,
    receiving: { ...emptyReceiving, offer: firstOffer(payloadMax, receiveBuffer) },
  };
}

function initialCongestion(config: Config): Congestion {
  return {
    phase: 'open',
    window: initialWindowOf(config),
    threshold: config.initialThreshold === 0 ? null : config.initialThreshold,
    credit: 0,
    duplicates: 0,
    until: 0,
    before: 0,
    delivered: 0,
    sent: 0,
    limited: false,
    most: 0,
    judged: 0,
    undo: null,
    cubic: config.congestionControl === 'cubic' ? freshCubic : null,
  };
}

function sendSyn(draft: Draft, effects: ConnectionEffects): void {
  const { sending } = draft;
  emit(draft, effects, 0, 1);
  sending.next = 1;
  sending.at = effects.now;
  sending.flight = [{ seq: 0, end: 1, at: effects.now, number: 0, times: 1, fate: 'flying' }];
  sending.flying = 1;
  wait(draft, effects, 'nothing');
}

/**
 * Active open: sends a SYN.
 * @param isBackground whether the connection carries background messages only
 */
export function connect(
  effects: ConnectionEffects,
  peer: NodeId,
  port: number,
  peerPort: number,
  isBackground: boolean,
): Draft {
  const draft = draftOf(fresh(effects, peer, port, peerPort, 'syn-sent'));
  draft.receiving.quiet = isBackground;
  effects.note('tcp.connect', { node: effects.node, peer });
  noteWindow(draft, effects);
  sendSyn(draft, effects);
  return draft;
}

/** Passive open: answers a SYN. */
export function answer(effects: ConnectionEffects, peer: NodeId, { ports: [peerPort, port], ...syn }: Segment): Draft {
  const draft = draftOf(fresh(effects, peer, port, peerPort, 'syn-received'));
  agree(draft, syn);
  effects.note('tcp.accept', { node: effects.node, peer, room: syn.window });
  sendSyn(draft, effects);
  return draft;
}

/** Adopts the options and the window of the peer's SYN. */
export function agree(
  draft: Draft,
  { options, window, stamp = 0, ...syn }: Pick<Segment, 'stamp' | 'options' | 'window' | 'initial'>,
): void {
  const { sending, receiving } = draft;
  draft.initial = [draft.initial[0], initialOf(syn)[0]];
  receiving.next = 1;
  receiving.echo = stamp;
  if (options) {
    draft.sack &&= options.sack;
    sending.segmentBytes = Math.min(sending.segmentBytes, options.segmentBytes);
  }
  sending.edge = 1 + window;
  sending.roomMost = window;
}

export function established(draft: Draft, effects: ConnectionEffects, segment: Segment): void {
  const { sending, congestion } = draft;
  // If the SYN was lost more than once, the initial window is one segment (RFC 5681, 3.1).
  const wasOnlySlow = segment.echo === sending.at;
  if (sending.tries > 1 && !wasOnlySlow) congestion.window = 1;
  judge(draft, effects, segment, 1, true);
  sending.tries = 0;
  wait(draft, effects, 'nothing');
  draft.phase = sending.ended ? 'fin-wait-1' : 'established';
  const { smoothed } = draft.timing;
  const form = smoothed === null ? 'unmeasured' : null;
  effects.note('tcp.open', {
    node: effects.node,
    peer: draft.peer,
    roundTrip: (smoothed ?? 0) / MILLISECOND,
    window: congestion.window,
    room: segment.window,
    form,
  });
}
