import type { Self } from '../../../core/model/protocol.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId, Topology } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';
import type { Newest } from '../../../core/util/newest.ts';
import { SERVICES, type ServiceName } from '../services.ts';
import type { Operation, Request, WorkloadOptions } from '../workloads/workload.ts';
import type { Message } from './message.ts';
import type { Config } from './settings.ts';
import type { Position } from './transcript.ts';

/** A node that runs the program. */
export type NodeState = {
  readonly role: 'node';
  readonly example: Config['example'];
  /** Null for a real process. */
  readonly position: Position | null;
  /** When the node's timer expires, by its own clock. */
  readonly timer: Nanoseconds | null;
  readonly log: Newest<string>;
  /** While the node is paused, the messages that wait. */
  readonly waiting: readonly Message[] | null;
  readonly hasFailed: boolean;
  /** The `init` and `topology` that it has got, which a restart gives it again. */
  readonly setup: readonly Message[];
};

export type ServiceState = {
  readonly role: 'service';
  readonly name: ServiceName;
  readonly data: Json;
  readonly requests: number;
};

export type OpenRequest = { readonly id: number; readonly phase: Operation['phase']; readonly request: Request };

/** Client i is `c{i}`, and talks to node i modulo the number of nodes. Each node's first client only sends `init`. */
export type Client = { readonly sent: number; readonly open: OpenRequest | null; readonly isDone: boolean };

export type ClientsState = {
  readonly role: 'clients';
  readonly phase: 'init' | 'setup' | 'main' | 'ending' | 'recovery' | 'final' | 'over';
  readonly options: WorkloadOptions;
  readonly clients: readonly Client[];
  /** The workload's state. */
  readonly generator: Json;
  /** The next operation is due, and waits for a client that is free. */
  readonly isDue: boolean;
  readonly finalsUntil: Nanoseconds;
};

export type State = NodeState | ServiceState | ClientsState;

export type Timer = 'node' | 'operation' | 'limit' | 'recovery' | `timeout:${number}` | `final:${number}`;

export type Me = Self<Config, Message, Timer>;

export const serviceNamed = (id: NodeId): ServiceName | undefined => SERVICES.find((name) => name === id);

/** Of all nodes in the network, those that run the program. */
export function programNodes(all: readonly NodeId[], { clients }: Pick<Config, 'clients'>): readonly NodeId[] {
  return all.filter((id) => id !== clients && !serviceNamed(id));
}

/** The part of a network that faults may touch. */
export function programNetwork({ nodes, links }: Topology, config: Pick<Config, 'clients'>): Topology {
  const ids = new Set(
    programNodes(
      nodes.map(({ id }) => id),
      config,
    ),
  );
  return {
    nodes: nodes.filter(({ id }) => ids.has(id)),
    links: links.filter(({ ends }) => ends.every((end) => ids.has(end))),
  };
}
