/** Reads a run's packets from its tape, to list, inspect or export them. */
import { isHttp } from '../captures/exchanges.ts';
import { headerOf } from '../captures/headers.ts';
import { Streams } from '../captures/streams.ts';
import type { Result, PacketDetail, PacketList, PacketRow, Problem } from '../../core/contract/types.ts';
import { InputError } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { PAUSE_EVENTS, type Pausable } from '../../core/tape/tape.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { Filter } from '../../core/model/filter.ts';
import { isObject } from '../../core/util/json.ts';
import type { NodeId, NodeSpec } from '../../core/model/topology.ts';
import type { PacketId } from '../../core/model/packet.ts';
import { spellingOf } from '../../wire/spellings.ts';
import { Framer } from './framer.ts';
import type { Frame } from './link-frame.ts';
import {
  layersIn,
  lookupOf,
  LOST,
  namesInBytes,
  namesInMessages,
  saidIn,
  usualNames,
  valuesUnder,
  type Seen,
} from './lookup.ts';
import { unlistedPacket } from './unlisted.ts';
import { attachmentOf } from '../../core/model/attachment.ts';
import { IndexedCapture } from '../../protocols/messaging/capture/contents.ts';
import { ETHERNET } from './pcapng.ts';

const PACKETS_MAX = 100_000;
/** The maximum number of rows in one answer. */
const ROWS_MAX = 500;

/** The filter's matches among the first `looked` packets: as the tape grows, only new packets are tested. */
type Found = { readonly text: string; readonly places: number[]; looked: number };

/** The frame at a list index, before and after the event at which the user altered it. */
type Revision = { readonly event: number; readonly place: number; readonly before: Frame; readonly after: Frame };

export class TrafficReader {
  readonly #kernel: Kernel;
  readonly #framer: Framer;
  readonly #streams = new Streams();
  readonly #frames: Seen[] = [];
  /** Packets in flight, each with the index of its last frame. */
  readonly #flying = new Map<PacketId, number>();
  readonly #revisions: Revision[] = [];
  #found: Found = { text: '', places: [], looked: 0 };
  /** Nodes that were captured. */
  readonly #own: ReadonlyMap<NodeId, NodeSpec>;
  /** The sequences of message kinds whose field names have already been collected. */
  readonly #learnt = new Set<string>();
  readonly #names = new Set<string>(usualNames);
  /** The kinds of messages, by the field that holds them: `raft.kind`. */
  readonly #kinds = new Map<string, Set<string>>();

  constructor(setup: Setup) {
    // No folds: the tape has already evaluated the checks.
    this.#kernel = new Kernel({ ...setup, folds: 'none' });
    this.#kernel.detail = { views: false, states: true };
    const captured = protocolsOf(setup.scenario, setup.registry).some(({ presenter }) => presenter.recorded);
    this.#own = new Map(captured ? setup.scenario.topology.nodes.map((node) => [node.id, node]) : []);
    this.#framer = new Framer(setup.scenario, setup.registry, true);
  }

  *#follow(end: number): Pausable<void> {
    while (this.#kernel.world.event < end && this.#frames.length < PACKETS_MAX) {
      const event = this.#kernel.step();
      if (!event) break;
      for (const frame of this.#framer.take(event)) this.#add(frame);
      const altered = this.#framer.alteredBy(event);
      if (altered) this.#revise(altered, event.event);
      if (event.input.kind === 'receive') this.#flying.delete(event.input.packet);
      for (const part of [event.input, ...event.effects]) {
        if (part.kind === 'drop' || part.kind === 'lost') this.#lose(part.packet);
      }
      if (event.event % PAUSE_EVENTS === 0) yield;
    }
  }

  /** A packet is listed and filtered with the user's changes. */
  #revise(after: Frame, event: number): void {
    const place = this.#flying.get(after.packet);
    if (place === undefined) return;
    const before = this.#frames[place]!;
    this.#frames[place] = { ...after, stream: before.stream };
    this.#revisions.push({ event, place, before, after });
    this.#forgetFound();
  }

  #forgetFound(): void {
    this.#found = { text: '', places: [], looked: 0 };
  }

  #add(frame: Frame): void {
    const header = headerOf(frame.captured ?? ETHERNET, frame.bytes);
    const seen = { ...frame, stream: header && this.#streams.numberOf(header) };
    this.#flying.set(seen.packet, this.#frames.length);
    this.#frames.push(seen);
    this.#learn(seen);
  }

  #lose(packet: PacketId): void {
    const place = this.#flying.get(packet);
    if (place === undefined) return;
    this.#frames[place]!.lost = true;
    this.#flying.delete(packet);
    // The filter may have tested the packet while it was still in flight.
    if (this.#found.text.includes(LOST)) this.#forgetFound();
  }

  /** Collects a packet's filter fields. Messages of one kind have the same field names. */
  #learn(frame: Frame): void {
    const kinds = saidIn(frame).flatMap(({ process, message }) =>
      isObject(message) && typeof message['kind'] === 'string' ? [[`${process}.kind`, message['kind']] as const] : [],
    );
    for (const name of namesInMessages(frame)) this.#names.add(name);
    const key = kinds.join();
    if (this.#learnt.has(key)) return;
    this.#learnt.add(key);
    for (const name of namesInBytes(frame)) this.#names.add(name);
    for (const [name, kind] of kinds) this.#kinds.set(name, (this.#kinds.get(name) ?? new Set<string>()).add(kind));
  }

  *#find(filter: Filter | null): Pausable<readonly number[]> {
    const text = filter?.text ?? '';
    if (this.#found.text !== text) this.#found = { text, places: [], looked: 0 };
    const found = this.#found;
    while (found.looked < this.#frames.length) {
      const at = found.looked;
      if (!filter || filter.matches(lookupOf(this.#frames[at]!, at + 1))) found.places.push(at);
      found.looked = at + 1;
      if (at % PAUSE_EVENTS === 0) yield;
    }
    return found.places;
  }

  /**
   * @param end the first event that is not read
   * @param first the first row that is wanted, among the filter's matches
   * @param fields names of the filter language, whose values the rows have
   */
  *list(end: number, filter: Filter | null, first: number, fields: readonly string[]): Pausable<Result<PacketList>> {
    yield* this.#follow(end);
    const found = yield* this.#find(filter);
    const problem = filter && found.length === 0 ? this.#misspelled(filter.names) : null;
    if (problem) return { ok: false, problem };
    const value: PacketList = {
      first,
      rows: found.slice(first, first + ROWS_MAX).map((at) => ({
        ...rowOf(this.#frames[at]!, at + 1),
        ...(fields.length > 0 && { values: valuesUnder(fields, this.#frames[at]!, at + 1) }),
      })),
      events: Int32Array.from(found, (at) => this.#frames[at]!.event),
      all: this.#frames.length,
      ...(this.#frames.length >= PACKETS_MAX && this.#kernel.world.event < end && { isCut: true }),
      ...(this.#framer.hasLeftOut && { hasLeftOut: true }),
      packets: filter ? [...new Set(found.map((at) => this.#frames[at]!.packet))] : null,
      forms: [
        'pcapng',
        ...(this.#frames.some(({ payload }) => isHttp(payload.format)) ? ['har' as const] : []),
        'shiviz',
      ],
      names: [...this.#names].toSorted(),
      values: [...this.#kinds].map(([name, kinds]) => ({ name, values: [...kinds].toSorted() })),
      addresses: this.#framer.addresses.all.map((node) => ({ node, ip: this.#ipOf(node) })),
    };
    return { ok: true, value };
  }

  /** A captured host has its own address, which is not repeated if it is also the host's only name. */
  #ipOf(node: NodeId): string {
    const spec = this.#own.get(node);
    return spec === undefined ? this.#framer.addresses.ipOf(node) : (spec.name ?? '');
  }

  /** A name that no packet has is misspelled. */
  #misspelled(names: readonly string[]): Problem | null {
    const unknown = names.find(
      (name) => !this.#names.has(name) && !this.#frames.some((frame, at) => lookupOf(frame, at + 1)(name).length > 0),
    );
    if (unknown === undefined) return null;
    const meant = nearest(unknown, this.#names.values());
    return new InputError(meant === null ? 'filter.unknown' : 'filter.unknown-nearest', {
      name: unknown,
      nearest: meant,
    }).problem;
  }

  *detail(end: number, packet: PacketId, until: number): Pausable<PacketDetail | null> {
    yield* this.#follow(end);
    const at = this.#frames.findIndex((frame) => frame.packet === packet && frame.message !== null);
    const frame = this.#frames[at];
    if (!frame) return yield* this.#unlisted(packet);
    const between = (one: Frame): boolean =>
      (one.from === frame.from && one.to === frame.to) || (one.from === frame.to && one.to === frame.from);
    const conversation = this.#frames.flatMap((one, index) =>
      one.process === frame.process && one.message !== null && between(one) ? [rowOf(one, index + 1)] : [],
    );
    const revisions = this.#revisions.filter(({ after }) => after.packet === packet);
    const done = revisions.findLast(({ event }) => event <= until);
    const shown = done?.after ?? revisions.find(({ place }) => place === at)?.before ?? frame;
    return {
      number: (done?.place ?? at) + 1,
      bytes: shown.bytes,
      layers: spelledLayers(shown),
      conversation,
    };
  }

  *#unlisted(packet: PacketId): Pausable<PacketDetail | null> {
    const capture = attachmentOf(this.#kernel.setup.scenario);
    const found = capture instanceof IndexedCapture ? yield* unlistedPacket(capture, packet) : null;
    return found && { number: found.number, bytes: found.bytes, layers: spelledLayers(found), conversation: [] };
  }
}

function spelledLayers(frame: Parameters<typeof layersIn>[0]): PacketDetail['layers'] {
  return layersIn(frame).map((layer) => ({ ...layer, spelling: spellingOf(layer.name) }));
}

function rowOf(
  {
    event,
    time,
    packet,
    process,
    message,
    from,
    to,
    link,
    length,
    captured,
    lost,
    changed,
    damages,
    carried = [],
  }: Seen,
  number: number,
): PacketRow {
  const said = captured !== null && isObject(message) ? message['protocol'] : undefined;
  const protocol = typeof said === 'string' ? said : (carried[0]?.process ?? process);
  const sent = { number, event, time, packet, process, protocol, message, from, to, link, length };
  return {
    ...sent,
    ...(typeof said === 'string' && { spelling: spellingOf(said) }),
    ...(lost && { lost }),
    ...(changed && { changed }),
    ...(damages && { damaged: true }),
  };
}
