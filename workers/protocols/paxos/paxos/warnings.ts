import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** A node that is no proposer hands its value on, and waits in vain if the proposer is down. */
export function paxosWarnings({ processes, workload, interventions }: Scenario): ProtocolWarning[] {
  const { config } = processes.find(({ protocol }) => protocol === 'paxos')!;
  const { proposers = [], clients = [] } = config as { readonly [role: string]: readonly NodeId[] | undefined };
  const requests = [
    ...workload,
    ...interventions.flatMap(({ do: action }) => (action.kind === 'request' ? action : [])),
  ];
  const asked = new Set(requests.flatMap(({ process, node }) => (process === 'paxos' ? node : [])));
  const nodes = [...asked].filter((node) => !proposers.includes(node) && !clients.includes(node));
  if (proposers.length === 0 || nodes.length === 0) return [];
  return [{ key: 'warning.paxos-no-proposer', args: { nodes, proposers } }];
}
