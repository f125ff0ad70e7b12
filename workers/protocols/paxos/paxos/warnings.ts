import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { requestsTo } from '../../shared/scenarios/givens.ts';
import type { Config, Request } from './state.ts';

/** Warns that a node which is not a proposer forwards its value, and waits in vain if the proposer is down. */
function handedOn(scenario: Scenario, { proposers = [], clients = [] }: Partial<Config>): ProtocolWarning[] {
  const proposals = requestsTo('paxos', scenario).filter(({ request }) => (request as Request).kind === 'propose');
  const asked = new Set(proposals.map(({ node }) => node));
  const nodes = [...asked].filter((node) => !proposers.includes(node) && !clients.includes(node));
  if (proposers.length === 0 || nodes.length === 0) return [];
  return [{ key: 'warning.paxos-no-proposer', args: { nodes, proposers } }];
}

function impossibleAcceptors({ initial = [] }: Partial<Config>): ProtocolWarning[] {
  return initial
    .filter(
      ({ accepted, promised = Infinity, value }) =>
        (accepted === undefined) !== (value === undefined) ||
        promised < (accepted ?? 0) ||
        initial.some((other) => other.accepted === accepted && other.value !== value),
    )
    .map(({ acceptor }) => ({ key: 'warning.impossible-acceptor', args: { node: acceptor } }));
}

function oversizedQuorum(
  scenario: Scenario,
  { quorum = 0, acceptors = [], clients = [] }: Partial<Config>,
): ProtocolWarning[] {
  const count = acceptors.length || scenario.topology.nodes.length - clients.length;
  return quorum > count ? [{ key: 'warning.paxos-quorum', args: { quorum, count } }] : [];
}

export function paxosWarnings(scenario: Scenario): ProtocolWarning[] {
  const config = scenario.processes.find(({ protocol }) => protocol === 'paxos')!.config as Partial<Config>;
  return [...handedOn(scenario, config), ...impossibleAcceptors(config), ...oversizedQuorum(scenario, config)];
}
