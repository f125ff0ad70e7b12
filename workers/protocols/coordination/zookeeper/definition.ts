import { defineEntry } from '../../../core/model/protocol.ts';
import { zookeeperBytes } from './bytes.ts';
import { lockBeliefs, lockChart, valueChart } from './charts.ts';
import { sessionsExpired, zookeeperBugs, zookeeperInvariants } from './checks.ts';
import { zookeeperHeadline } from './headline.ts';
import { lockLine } from './lock-line.ts';
import { zookeeperPresenter } from './panels.ts';
import { zookeeper } from './protocol.ts';
import { zookeeperRequests, zookeeperSettings, zookeeperUnsimulated } from './settings.ts';
import { zookeeperWarnings } from './warnings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';
import { zookeeperResult } from './result.ts';
import { majorityOfServers } from '../../shared/folds/conditions.ts';
import { configOf } from '../../shared/folds/access.ts';

export const zookeeperDefinition = defineEntry({
  protocol: zookeeper,
  bytes: zookeeperBytes,
  presenter: zookeeperPresenter,
  settings: zookeeperSettings,
  unsimulated: zookeeperUnsimulated,
  warnings: zookeeperWarnings,
  requests: zookeeperRequests,
  invariants: zookeeperInvariants,
  metrics: [sessionsExpired],
  charts: [lockChart, lockBeliefs, valueChart, lockLine],
  headline: zookeeperHeadline,
  keyMetric: 'sessionsExpired',
  result: zookeeperResult,
  bugs: zookeeperBugs,
  lowerLayers: (_config, nodes) => [overTcp(nodes, 'zookeeper')],
  conditions: majorityOfServers(
    'zookeeper',
    ([first], worldView) => configOf(zookeeper, worldView, first!)?.servers ?? [],
  ),
  limit: { nodes: 200 },
});
