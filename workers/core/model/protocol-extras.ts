/** The members of `Protocol` that few protocols need. */
import type { Json } from '../util/json.ts';
import type { CarriedMessage, DropReason } from './packet.ts';
import type { DrawKey, Self } from './protocol.ts';
import type { Nanoseconds } from './time.ts';
import type { NodeId } from './topology.ts';

/** For a transport, such as TCP or QUIC. */
export interface Transport<Config, State> {
  /**
   * Makes this protocol a transport, like TCP, and names the protocols on the same node whose messages it carries. Each
   * message that they send goes to the transport's `told` handler, and the transport on the receiving node passes it up
   * with `self.deliver`. The carried protocols need no change. A message that is sent over an explicit link bypasses
   * the transport.
   */
  readonly carriedProtocols?: (config: Config) => readonly string[];
  /** The protocol is part of the operating system, like TCP, so it runs on while its node is paused. */
  readonly isOperatingSystem?: true;
  /** The higher protocols' messages in the transport's send and receive buffers. */
  readonly buffered?: (state: State) => readonly CarriedMessage[];
  /** Each stream of a connection is ordered independently. */
  readonly hasStreams?: true;
}

/** For a protocol that runs over a transport, or approximates one. */
export interface OverTransport<Message> {
  /** Which connection a message uses, if there are several to the same node. Default: 0. */
  readonly connection?: (message: Message) => number;
  /** Which stream a message uses, where the transport has streams. */
  readonly stream?: (message: Message) => number;
  /** The protocol's `told` handler is called when one of its connections ends. */
  readonly followsConnections?: true;
  /**
   * The protocol can use the built-in reliable transport (`transport: 'messages'`), because its `receive` handles the
   * `RESET` message that signals a broken connection.
   */
  readonly takesResets?: true;
  /**
   * For a protocol that only approximates TCP between neighbours, without acknowledgements: how long the sender takes
   * to notice that a message was lost (null: never). The kernel then notifies the sender by calling `Protocol.told`
   * with the layer name `connection` and a `Loss`.
   */
  readonly noticesLossAfter?: (message: Message, reason: DropReason, roundTrip: Nanoseconds) => Nanoseconds | null;
}

/** For a protocol that changes how the network treats its messages, or what its processes learn of the network. */
export interface NetworkRules<Config, Message> {
  /**
   * The protocol is centralised: `linkChanged` is called at once for every link that changes, anywhere in the network.
   */
  readonly seesMap?: true;
  /**
   * A stable key for a message, such as (client, request, attempt, leg of the route), which seeds the network's random
   * decisions about it, such as loss. Those decisions then do not depend on how many other messages used the link
   * before. Default: the packet's sequence number from this sender to this receiver.
   */
  readonly identity?: (message: Message) => DrawKey | null;
  /** For scripted losses: whether the sender's settings say that this message is to be dropped on its first link. */
  readonly shouldDrop?: (message: Message, config: Config, sender: NodeId) => boolean;
  /**
   * Draws a latency for one packet, which replaces the link's latency. Such packets can overtake each other.
   * @param mean the link's latency
   * @param fraction draws uniformly from [0, 1)
   * @returns null for the link's own latency
   */
  readonly latencyOf?: (config: Config, mean: Nanoseconds, fraction: () => number) => Nanoseconds | null;
}

/** For a protocol that does something when its process is stopped or crashes. */
export interface Shutdown<Config, State, Message, Timer extends string> {
  /**
   * Begins a graceful stop, as SIGTERM does. The process runs on, with the layers below it, until it calls `self.exit`
   * or is killed after `gracePeriod`. Without this handler the process exits at once.
   */
  readonly stop?: (self: Self<Config, Message, Timer>, state: State) => State;
  /**
   * Whether the running processes can do without a dismissed node, which is then stopped. A protocol with this test
   * hears of each change of `Self.roster` as of changed settings.
   */
  readonly mayLeave?: (states: readonly State[], node: NodeId) => boolean;
  /** The time from SIGTERM to SIGKILL, if this is the node's highest layer. Default: 30 s. */
  readonly gracePeriod?: (config: Config) => Nanoseconds;
  /**
   * Whether a graceful stop needs the `stop` handler in this state. If not, the process exits at once. Default: true.
   */
  readonly needsStop?: (state: State, config: Config) => boolean;
  /**
   * Sends what the operating system still sends after a process crash while the machine keeps running (`DiskAfterCrash`
   * 'kept'), such as TCP resets.
   * @param state the process's last state
   */
  readonly onCrash?: (self: Self<Config, Message, Timer>, state: State) => void;
  /**
   * Answers a message for a crashed process as its operating system would, such as with a TCP reset, until the node
   * restarts.
   */
  readonly receiveAfterCrash?: (self: Self<Config, Message, Timer>, from: NodeId, message: Message) => void;
  /**
   * Selects the data that survives even when a node loses its disk. Meant for the simulation's own bookkeeping, such as
   * a workload's message counter. Default: nothing survives.
   */
  readonly afterDiskLoss?: (disk: Json) => Json | undefined;
}
