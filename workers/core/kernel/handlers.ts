/** Performs entries of the event queue: forwards, delivers or drops packets, and calls the handlers of processes. */
import type { Effect, Input } from '../model/event.ts';
import type { Json } from '../util/json.ts';
import { RESET, type DropReason } from '../model/packet.ts';
import type { AnyProtocol } from '../model/protocol.ts';
import type { LinkId } from '../model/topology.ts';
import { receiveOnSocket, closeSocket, peerOfTimer } from './connections.ts';
import type { DrawWords } from './draws.ts';
import { isDirectionUsable, delayAfter, isUp, exitFromSwitch, routeFrom, transmitPacket } from './network.ts';
import { countDrop, reportLoss } from './packet-interventions.ts';
import { ProcessSelf } from './self.ts';
import { exitProcess } from './shutdown.ts';
import { expireTimer } from './timers.ts';
import {
  atOnce,
  isRunning,
  processNamed,
  type Delay,
  type Packet,
  type Setup,
  type Transit,
  type Work,
  type World,
  type Halt,
} from './world.ts';
import { CodeStopped } from '../model/fault.ts';

/** The result of handling a queue entry: an event that still lacks its number, time and cause. */
export type Handled = {
  readonly node: string | null;
  readonly process: number | null;
  readonly input: Input;
  readonly effects: readonly Effect[];
};

/** Whether an error comes from the user's own algorithm. Such an error carries the translation key of its message. */
export function isMistake(error: unknown): error is Halt {
  return error instanceof Error && 'key' in error && 'args' in error && String(error.key).startsWith('code.');
}

/** Handles the event queue's entries for one run: moves packets, and calls the protocols' handlers. */
export class Handlers {
  readonly #world: World;
  readonly #key: DrawWords;
  readonly #self: ProcessSelf;

  constructor(setup: Setup, key: DrawWords, world: World) {
    this.#world = world;
    this.#key = key;
    this.#self = new ProcessSelf(setup, key, world);
  }

  handle(work: Work): Handled {
    switch (work.kind) {
      case 'transit':
        return this.#transit(work);
      case 'timer':
        return this.#expire(work.process, work.timer);
      case 'start':
        return this.#start(work.process, work.reason);
      case 'stop':
        return this.#call(work.process, { kind: 'stop' });
      case 'local':
        return this.#deliver(work.packet, work.packet.destination, null, atOnce);
      case 'carried':
        return this.#deliver(work.packet, work.packet.destination, null, work.way);
      case 'request':
        return this.#call(work.process, { kind: 'request', request: work.request });
      case 'told':
        return this.#call(work.process, { kind: 'told', layer: work.layer, data: work.data });
      case 'link':
        return this.#linkChanged(work.process, work.link);
      case 'drop':
        if (work.reason === 'queue' && work.link !== null) {
          reportLoss(this.#world, work.packet, work.reason, work.link, this.#world.time);
        }
        return this.#drop(work.packet, work.reason, work.node, work.link, work.position);
      case 'carrier':
      case 'exit':
      case 'supervise':
      case 'resume':
        throw new Error(`No process handles ${work.kind}`);
    }
  }

  #expire(index: number, timer: string): Handled {
    const world = this.#world;
    const process = world.processes[index]!;
    const { timers, sockets, node, isExiting } = process;
    const input: Input = { kind: 'timer', timer };
    const peer = sockets === null ? -1 : peerOfTimer(world, timer);
    if (peer < 0) return expireTimer(process, timer, () => this.#call(index, input));
    timers.delete(timer);
    const socket = sockets!.get(peer)!;
    const effects: Effect[] = [];
    this.#self.attend(index, effects);
    if (!this.#self.sendUnsent(socket)) {
      closeSocket(world, socket);
      return { ...this.#reset(index, peer), input };
    }
    if (isExiting) exitProcess(world, index);
    return { node: world.nodes[node]!.spec.id, process: index, input, effects };
  }

  /**
   * Delivers a synthetic reset to a process whose connection has ended without a reset packet, for example after too
   * many timeouts.
   */
  #reset(index: number, peer: number): Handled {
    const from = this.#world.nodes[peer]!.spec.id;
    return this.#call(index, { kind: 'receive', packet: '', from, link: null, message: RESET, bytes: 0, ...atOnce });
  }

  /**
   * Closes the connections of a process that has ended.
   * @param answers whether the operating system is still running, and so sends each peer a reset
   */
  closeConnections(index: number, answers: boolean): readonly Effect[] {
    const sockets = [...(this.#world.processes[index]!.sockets?.values() ?? [])];
    for (const socket of sockets) closeSocket(this.#world, socket);
    if (!answers) return [];
    return this.#sentWhileDown(index, () => sockets.forEach(({ peer, id }) => this.#self.sendReset(peer, id, false)));
  }

  /**
   * Sends a reset in answer to a reliable message for which there is no connection. A reset itself is never answered.
   */
  #resetsFor({ place, source, background }: Packet, index: number): readonly Effect[] {
    if (place!.number === 0) return [];
    return this.#sentWhileDown(index, () => this.#self.sendReset(source, place!.connection, background));
  }

  /**
   * Passes a reliable message through its socket.
   * @returns null if the process is to receive the message now
   */
  #arriveReliably(packet: Packet, index: number, delay: Delay, isWayBackCut: boolean): Handled | null {
    const world = this.#world;
    const arrival = world.processes[index]!.sockets
      ? receiveOnSocket(world, index, packet, delay, isWayBackCut)
      : 'refused';
    if (arrival === 'next' || arrival === 'reset') return null;
    if (arrival === 'refused') {
      const dropped = this.#drop(packet, 'connection', packet.destination, null, null);
      return { ...dropped, effects: this.#resetsFor(packet, index) };
    }
    const input: Input = { kind: 'told', layer: 'connection', data: { packet: packet.id } };
    if (arrival === 'replaces') return { ...this.#reset(index, packet.source), input };
    const [node, peer] = [world.nodes[packet.destination]!.spec.id, world.nodes[packet.source]!.spec.id];
    const note: Effect = { kind: 'note', key: 'connection.arrive', args: { node, peer, form: arrival } };
    return { node, process: index, input, effects: [note] };
  }

  /** Calls the handler of a running process. */
  #call(index: number, input: Input): Handled {
    const process = this.#world.processes[index]!;
    const effects: Effect[] = [];
    this.#self.attend(index, effects);
    try {
      process.state = stateAfter(process.entry.protocol, this.#self, process.state!, input);
    } catch (error) {
      this.#fail(index, error);
    }
    if (this.#self.exits || process.isExiting) exitProcess(this.#world, index);
    return { node: this.#world.nodes[process.node]!.spec.id, process: index, input, effects };
  }

  /**
   * Calls a crashed process's `onCrash`.
   * @returns the packets that the operating system still sends, such as TCP resets
   */
  onCrash(index: number, state: Json): readonly Effect[] {
    return this.#sentWhileDown(index, (protocol) => protocol.onCrash?.(this.#self, state));
  }

  /** Drops a packet at a node that is down. After a process crash the operating system may still answer. */
  #refuse({ packet, direction, damaged }: Transit, receiver: number): Handled {
    const world = this.#world;
    const dropped = this.#drop(packet, 'receiver-down', receiver, direction >> 1, 1);
    const node = world.nodes[receiver]!;
    const index = processNamed(world, node, packet.process);
    if (!node.answers || node.removed || damaged || packet.destination !== receiver || index === undefined) {
      return dropped;
    }
    if (packet.place) return { ...dropped, effects: this.#resetsFor(packet, index) };
    const from = world.nodes[packet.source]!.spec.id;
    const effects = this.#sentWhileDown(index, (protocol) =>
      protocol.receiveAfterCrash?.(this.#self, from, packet.message),
    );
    return { ...dropped, effects };
  }

  #sentWhileDown(index: number, send: (protocol: AnyProtocol) => void): readonly Effect[] {
    const process = this.#world.processes[index]!;
    const effects: Effect[] = [];
    this.#self.attend(index, effects);
    try {
      send(process.entry.protocol);
    } catch (error) {
      this.#fail(index, error);
    }
    return effects.flatMap((effect) => {
      if (effect.kind !== 'send' || !effect.flight) return [];
      const { packet, to, bytes, message, flight } = effect;
      return [{ kind: 'flight', packet, process: process.name, to, bytes, message, flight }];
    });
  }

  /** Halts the run because a handler has thrown. The events so far are kept. */
  #fail(index: number, error: unknown): void {
    if (error instanceof CodeStopped) throw error;
    const process = this.#world.processes[index]!;
    const what = error instanceof Error ? error.message : String(error);
    this.#world.halt = isMistake(error)
      ? { key: error.key, args: error.args }
      : {
          key: 'kernel.fault',
          args: {
            node: this.#world.nodes[process.node]!.spec.id,
            process: process.name,
            event: this.#world.event,
            what,
          },
        };
  }

  #start(index: number, reason: 'boot' | 'restart'): Handled {
    const process = this.#world.processes[index]!;
    const node = this.#world.nodes[process.node]!;
    const effects: Effect[] = [];
    this.#self.attend(index, effects);
    try {
      process.state = process.entry.protocol.start(this.#self, process.config, process.disk, reason);
    } catch (error) {
      this.#fail(index, error);
    }
    return { node: node.spec.id, process: index, input: { kind: 'start', reason }, effects };
  }

  #transit(transit: Transit): Handled {
    const world = this.#world;
    const link = world.links[transit.direction >> 1]!;
    const side = transit.direction & 1 ? 1 : 0;
    if (transit.stage === 'lose') {
      return this.#lose(transit, 'loss', null, transit.lossAt);
    }
    if (transit.stage === 'reach') {
      // The packet has reached a cut in the link. The cut is still there: moving or healing it would have replaced this
      // scheduled event.
      return this.#lose(transit, 'cut', null, link.cut[side]);
    }
    const receiver = link.ends[1 - side]!;
    // Every hop checks the frame (IEEE 802.3, section 3.2.9), so a damaged packet gets no further.
    if (transit.damaged && isUp(world, receiver)) {
      return this.#lose(transit, 'checksum', receiver, 1);
    }
    if (!isUp(world, receiver)) return this.#refuse(transit, receiver);
    return transit.packet.destination === receiver
      ? this.#deliver(transit.packet, receiver, transit.flight.link, delayAfter(transit), link.cut[1 - side] !== null)
      : this.#forward(transit, receiver);
  }

  #lose(
    { packet, direction, flight }: Transit,
    reason: DropReason,
    node: number | null,
    position: number | null,
  ): Handled {
    reportLoss(this.#world, packet, reason, direction >> 1, flight.queuedAt);
    return this.#drop(packet, reason, node, direction >> 1, position);
  }

  #deliver(packet: Packet, receiver: number, link: LinkId | null, delay: Delay, isWayBackCut = false): Handled {
    const world = this.#world;
    const node = world.nodes[receiver]!;
    const index = processNamed(world, node, packet.process);
    if (!node.up || index === undefined || !isRunning(world.processes[index]!)) {
      return this.#drop(packet, node.up ? 'no-process' : 'receiver-down', receiver, null, null);
    }
    const heldBack = packet.place && this.#arriveReliably(packet, index, delay, isWayBackCut);
    if (heldBack) return heldBack;
    const { queueing, transmission, propagation } = delay;
    const from = world.nodes[packet.source]!.spec.id;
    const input: Input = {
      kind: 'receive',
      packet: packet.id,
      from,
      link,
      message: packet.message,
      bytes: packet.bytes,
      queueing,
      transmission,
      propagation,
    };
    this.#self.arrived = input;
    return this.#call(index, input);
  }

  #forward(transit: Transit, node: number): Handled {
    const world = this.#world;
    const { packet, via } = transit;
    const passes = via >= 0 && via !== node;
    const ttl = passes ? transit.ttl : transit.ttl - 1;
    if (ttl <= 0) return this.#drop(packet, 'ttl', node, null, null);
    const exit = passes ? exitFromSwitch(world, node, via) : routeFrom(world, this.#key, node, packet);
    if (exit === null) return this.#drop(packet, 'no-route', node, null, null);
    const way = { ttl, hops: transit.hops + 1, copies: transit.copies, delay: delayAfter(transit) };
    const effects: Effect[] = [];
    if (!transmitPacket(world, this.#key, packet, way, exit, effects)) {
      return this.#drop(packet, 'queue', node, exit.direction >> 1, 0);
    }
    const from = world.nodes[packet.source]!.spec.id;
    const to = world.nodes[packet.destination]!.spec.id;
    return {
      node: world.nodes[node]!.spec.id,
      process: null,
      input: { kind: 'hop', packet: packet.id, from, to, ttl },
      effects,
    };
  }

  #drop(
    packet: Packet,
    reason: DropReason,
    node: number | null,
    link: number | null,
    position: number | null,
  ): Handled {
    const world = this.#world;
    countDrop(world, packet, reason);
    const input: Input = {
      kind: 'drop',
      packet: packet.id,
      reason,
      to: packet.destination < 0 ? '' : world.nodes[packet.destination]!.spec.id,
      ...(link === null ? undefined : { link: world.links[link]!.spec.id }),
      ...(position === null ? undefined : { position }),
    };
    return { node: node === null ? null : world.nodes[node]!.spec.id, process: null, input, effects: [] };
  }

  #linkChanged(process: number, index: number): Handled {
    const world = this.#world;
    const record = world.processes[process]!;
    const link = world.links[index]!;
    const end = link.ends[0] === record.node ? 0 : 1;
    const up = record.entry.protocol.seesMap
      ? isDirectionUsable(world, link, 0) && isDirectionUsable(world, link, 1)
      : link.told[end];
    const input: Input = { kind: 'link', link: link.spec.id, up, cost: link.spec.directions[end].cost };
    return this.#call(process, input);
  }
}

/** Calls the protocol's handler for an input. Without such a handler the state stays the same. */
function stateAfter(protocol: AnyProtocol, self: ProcessSelf, state: Json, input: Input): Json {
  switch (input.kind) {
    case 'receive':
      return protocol.receive(self, state, input.from, input.message, input.link);
    case 'timer':
      return protocol.expire?.(self, state, input.timer) ?? state;
    case 'request':
      return protocol.request?.(self, state, input.request) ?? state;
    case 'stop':
      return protocol.stop!(self, state);
    case 'told':
      return protocol.told?.(self, state, input.layer, input.data) ?? state;
    case 'link':
      return protocol.linkChanged?.(self, state, input.link, input.up) ?? state;
    default:
      return state;
  }
}
