import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { dnsSettings } from './settings.ts';

export type Config = ConfigOf<typeof dnsSettings>;

export type Query = { readonly kind: 'Query'; readonly id: number; readonly name: string };
/** `node` is null where the name does not exist. */
export type Response = {
  readonly kind: 'Response';
  readonly id: number;
  readonly name: string;
  readonly node: NodeId | null;
};
export type Message = Query | Response;

/** A program's request to `dns` on its node, and the result: null if the name was not found. */
export type Lookup = { readonly name: string };
export type Found = Lookup & { readonly node: NodeId | null };

export type State = {
  /** The lookup in progress, and the program that waits for it. */
  readonly asking: {
    readonly query: Query;
    readonly program: string;
    readonly since: Nanoseconds;
    readonly attempt: number;
  } | null;
  /** For the resolver: the cached names, and the queries that wait for a recursive lookup. */
  readonly cache: readonly string[];
  readonly waiting: readonly { readonly from: NodeId; readonly query: Query }[];
};
