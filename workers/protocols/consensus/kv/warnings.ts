import type { ProtocolWarning } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { findConflicts } from '../../shared/scenarios/conflicts.ts';
import { raftSettings } from '../raft/settings.ts';
import { kvSettings } from './settings.ts';
import type { Config } from './state.ts';

function ineffective(protocol: string, setting: string, needs: string): ProtocolWarning[] {
  return [{ key: 'warning.setting-ineffective', args: { name: `${protocol}.${setting}`, needs } }];
}

/** The store's `reads` decides which message clients send, and Raft's `reads` how the leader serves it. */
function readWarnings(scenario: Scenario, { reads, log, servers: [server = ''] }: Config): ProtocolWarning[] {
  const ofRaft = configsOf(scenario, 'raft', raftSettings).get(server)?.reads;
  if (reads === 'lease' && ofRaft !== 'lease') {
    return ineffective('kv', 'reads', log === 'raft' ? 'raft.reads: lease' : 'log: raft');
  }
  const isIgnored =
    ofRaft === 'log' ? reads !== 'log' : ofRaft === 'lease' && (reads === 'log' || reads === 'serializable');
  return isIgnored ? ineffective('raft', 'reads', `kv.reads: ${ofRaft}`) : [];
}

function serversWithoutLog({ processes }: Scenario, { servers, log, servedBy }: Config): ProtocolWarning[] {
  if (servedBy !== '') return [];
  const logs = processes.filter(({ protocol }) => protocol === log);
  const nodes = servers.filter((server) => !logs.some((spec) => spec.nodes === 'all' || spec.nodes.includes(server)));
  if (nodes.length > 0) return [{ key: 'warning.named-but-absent', args: { what: log, nodes } }];
  const isJoined = servers.length === 0 || logs.some(({ config }) => config['stateMachine'] === 'kv');
  return isJoined ? [] : ineffective('kv', 'servers', `${log}.stateMachine: kv`);
}

export function kvWarnings(scenario: Scenario): ProtocolWarning[] {
  return findConflicts(scenario, 'kv', kvSettings, (config, conflicts) => [
    readWarnings(scenario, config),
    serversWithoutLog(scenario, config),
    conflicts.needs(['loop', 'count'], 'gets', config.gets + config.puts + config.compareAndSets > 0),
    conflicts.needs(['loop', 'count'], 'keys', config.keys.length > 0),
  ]);
}
