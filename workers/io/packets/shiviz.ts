/** Exports messages with vector clocks in ShiViz's format: host and clock, then the event on the next line. */
import type { TapeEvent } from '../../core/model/event.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { encodeUtf8 } from '../../wire/kinds/utf8.ts';
import type { FileWriter } from './file-writer.ts';
import { HostNames } from './host-names.ts';

type Clock = ReadonlyMap<string, number>;

/** A message's name: its kind, or else its protocol. */
const nameOf = (message: Json, process: string | null): string =>
  isObject(message) && typeof message['kind'] === 'string' ? message['kind'] : (process ?? 'message');

export class ClockLog implements FileWriter {
  readonly #clocks = new Map<NodeId, Clock>();
  /** The sender's vector clock for each packet. */
  readonly #sent = new Map<PacketId, Clock>();
  readonly #names: HostNames;

  constructor({ topology }: Scenario) {
    // A space would end the name of a host.
    this.#names = new HostNames(topology.nodes, (name) => name.replaceAll(/\s+/g, '_'));
  }

  get isEmpty(): boolean {
    return this.#clocks.size === 0;
  }

  begin(): Iterable<Uint8Array> {
    return [];
  }

  take({ node, process, input, effects }: TapeEvent): Iterable<Uint8Array> {
    const received = input.kind === 'receive' ? this.#sent.get(input.packet) : undefined;
    if (input.kind === 'receive' || input.kind === 'drop') this.#sent.delete(input.packet);
    // A forwarding node does not merge the packet's clock.
    const sent =
      input.kind === 'hop'
        ? []
        : effects.flatMap((effect) => (effect.kind === 'send' && effect.to !== node ? [effect] : []));
    if (node === null || (!received && sent.length === 0)) return [];
    const host = this.#names.of(node);
    const clock = new Map(this.#clocks.get(node));
    for (const [other, count] of received ?? []) clock.set(other, Math.max(count, clock.get(other) ?? 0));
    clock.set(host, (clock.get(host) ?? 0) + 1);
    this.#clocks.set(node, clock);
    for (const { packet } of sent) this.#sent.set(packet, clock);
    const says =
      sent.length > 0
        ? told(sent.map(({ message, to }) => [nameOf(message, process), this.#names.of(to)]))
        : input.kind === 'receive'
          ? `receives ${nameOf(input.message, process)} from ${this.#names.of(input.from)}`
          : '';
    return [encodeUtf8(`${host} ${JSON.stringify(Object.fromEntries(clock))}\n${says}\n`)];
  }

  end(): Iterable<Uint8Array> {
    return [];
  }
}

/** `AppendEntries to S2, S3`. */
function told(sent: readonly (readonly [name: string, to: string])[]): string {
  const names = [...new Set(sent.map(([name]) => name))];
  return names
    .map((name) => `${name} to ${sent.flatMap(([other, to]) => (other === name ? [to] : [])).join(', ')}`)
    .join('; ');
}
