import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { zeromqRequests, zeromqSettings } from './settings.ts';

export type Config = ConfigOf<typeof zeromqSettings>;
export type Request = RequestOf<typeof zeromqRequests>;

/** The `number`-th message of the program `origin`; `key` is its prefix. A reply names its request. */
export type Content = {
  readonly origin: NodeId;
  readonly number: number;
  readonly bytes: number;
  readonly key: string;
};

export type SocketType = 'PUB' | 'SUB' | 'PUSH' | 'PULL' | 'REQ' | 'REP' | 'DEALER' | 'ROUTER';

type Line = { readonly connection: number };
/**
 * ZMTP 3.1. A message of REQ, REP, DEALER or ROUTER is preceded by an empty frame (`envelope`), and with REQ_CORRELATE
 * by the request's number before that.
 */
export type Message =
  | ({ readonly kind: 'Greeting' } & Line)
  | ({ readonly kind: 'READY'; readonly socket: string } & Line)
  | ({ readonly kind: 'SUBSCRIBE'; readonly prefix: string } & Line)
  | ({ readonly kind: 'CANCEL'; readonly prefix: string } & Line)
  | Carried;
/** `group`: the receivers that it is for, which is not on the wire. */
export type Outgoing = ({ readonly kind: 'Message' } | { readonly kind: 'Answer' }) &
  Content & { readonly group: string };
export type Carried = Outgoing & Line & { readonly envelope: boolean; readonly correlated?: true };

/** A socket's state for one peer. */
export type Pipe = {
  /** The connection with which the pipe began. */
  readonly id: number;
  /** The socket at this end. A worker has two. */
  readonly socket: SocketType;
  readonly peer: NodeId;
  readonly connection: number;
  /** Whether this side connects: then the pipe outlives its connection. */
  readonly connects: boolean;
  readonly isOpen: boolean;
  /** The id by which a ROUTER's program addresses this peer, in hexadecimal. */
  readonly routingId?: string;
  /** The prefixes that the peer, a SUB, has subscribed to. */
  readonly filters: readonly string[];
  /** Whether the peer has unsubscribed, so that a missed message is no loss. */
  readonly hasUnsubscribed?: true;
  /**
   * Messages that wait for TCP, by their number in this pipe; how many were ever put into it, and how many were taken
   * out.
   */
  readonly queue: Table<Outgoing>;
  readonly written: number;
  readonly read: number;
  /** The size of TCP's send buffer. */
  readonly buffer: number;
  /** The bytes that TCP still accepts, and whether a notification of more room was requested. */
  readonly credit: number;
  readonly asked: boolean;
  /** The number of messages that the program has read since TCP was last granted credit. */
  readonly taken: number;
};

/** A message that a program has not read yet, or works on. */
export type Task = Carried & {
  readonly from: NodeId;
  readonly pipe: number;
  /** A REP checks for room for the reply when it reads the request, and found none. */
  readonly isMute?: true;
};

/** The pipes that take turns, by their ids, and the place of the next one. */
export type Rotation = { readonly pipes: readonly number[]; readonly turn: number };

export type State = {
  readonly role: 'producer' | 'worker' | 'consumer';
  /** For a worker: the socket from which it reads. */
  readonly socket: SocketType;
  /**
   * Before its program has opened the socket (`starting`) and once it has closed it (`lingering`), nobody can connect.
   * A program that is `stopping` finishes the message at hand first.
   */
  readonly phase: 'starting' | 'open' | 'stopping' | 'lingering';
  /** In the order of their creation. */
  readonly pipes: readonly Pipe[];
  /** This SUB's subscription prefixes. */
  readonly subscriptions: readonly string[];
  /** The pipes that are thought to have room, and those that are thought to have a message. */
  readonly sending: Rotation;
  readonly reading: Rotation;
  /** The number of routing ids that a ROUTER has generated. */
  readonly routed?: number;
  readonly made: number;
  /** The program's blocked sends, oldest first. */
  readonly blocked: readonly Content[];
  /** The request for whose answer a REQ waits. */
  readonly awaits: {
    readonly number: number;
    readonly from: NodeId;
    readonly pipe: number;
    readonly since: Nanoseconds;
  } | null;
  readonly answered: number;
  /** The received messages. The program works on the first. */
  readonly line: readonly Task[];
};

export type Timer = string;
export type Process = Self<Config, Message, Timer>;
