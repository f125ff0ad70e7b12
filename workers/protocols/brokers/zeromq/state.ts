import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf, RequestOf } from '../../../core/model/setting.ts';
import type { Table } from '../../../core/util/table.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { zeromqRequests, zeromqSettings } from './settings.ts';

export type Config = ConfigOf<typeof zeromqSettings>;
export type Request = RequestOf<typeof zeromqRequests>;

/**
 * The `number`-th message of the program `origin`; `key` is how it begins. An answer names the request that it answers.
 */
export type Content = {
  readonly origin: NodeId;
  readonly number: number;
  readonly bytes: number;
  readonly key: string;
};

type Line = { readonly connection: number };
/** ZMTP 3.1. Before a message of REQ, REP, DEALER and ROUTER stands an empty frame (`envelope`). */
export type Message =
  | ({ readonly kind: 'Greeting' } & Line)
  | ({ readonly kind: 'READY'; readonly socket: string } & Line)
  | ({ readonly kind: 'SUBSCRIBE'; readonly prefix: string } & Line)
  | ({ readonly kind: 'CANCEL'; readonly prefix: string } & Line)
  | Carried;
export type Carried = ({ readonly kind: 'Message' } | { readonly kind: 'Answer' }) & {
  readonly envelope: boolean;
} & Content &
  Line;
export type Outgoing = Content & { readonly kind: 'Message' | 'Answer' };

/** What a socket has of one peer. */
export type Pipe = {
  readonly peer: NodeId;
  readonly connection: number;
  /** Whether this side connects: then the pipe outlives its connection. */
  readonly connects: boolean;
  readonly isOpen: boolean;
  /** By what a ROUTER's program knows this peer, in hexadecimal. */
  readonly routingId?: string;
  /** What a SUB has subscribed to. */
  readonly filters: readonly string[];
  /**
   * Messages that wait for TCP, by their number in this pipe; how many were ever put into it, and how many were taken
   * out.
   */
  readonly queue: Table<Outgoing>;
  readonly written: number;
  readonly read: number;
  /** Bytes that TCP still takes; whether it was asked to tell when it takes more. */
  readonly credit: number;
  readonly asked: boolean;
  /** Messages that came and were read by the program since TCP was told to pass on more. */
  readonly taken: number;
};

/** A message that a program has not read yet, or works on. */
export type Task = Carried & { readonly from: NodeId };

export type State = {
  readonly role: 'producer' | 'consumer';
  readonly socket: 'PUB' | 'SUB' | 'PUSH' | 'PULL' | 'REQ' | 'REP' | 'DEALER' | 'ROUTER';
  /** Until its program has opened the socket, nobody can connect to it. */
  readonly isOpen: boolean;
  /** In the order in which they came to be. */
  readonly pipes: readonly Pipe[];
  /** What this SUB has subscribed to. */
  readonly subscriptions: readonly string[];
  /** Whose turn it is. */
  readonly turn: number;
  /** How many routing ids a ROUTER has made up. */
  readonly routed?: number;
  readonly made: number;
  /** Messages that the program wants to send and cannot yet, the first one first. */
  readonly blocked: readonly Content[];
  /** The request for whose answer a REQ waits. */
  readonly awaits: { readonly number: number; readonly from: NodeId; readonly since: Nanoseconds } | null;
  readonly answered: number;
  readonly line: readonly Task[];
};

export type Timer = string;
export type Process = Self<Config, Message, Timer>;
