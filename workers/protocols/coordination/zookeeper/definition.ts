import { defineProtocol } from '../../../core/model/protocol.ts';
import { zookeeperBytes } from './bytes.ts';
import { zookeeperCharts } from './charts.ts';
import { zookeeperBugs, zookeeperInvariants } from './checks.ts';
import { zookeeperView } from './panels.ts';
import { zookeeper } from './protocol.ts';
import { zookeeperRequests, zookeeperSettings, zookeeperUnsimulated } from './settings.ts';
import { zookeeperWarnings } from './warnings.ts';

export const zookeeperDefinition = defineProtocol({
  protocol: zookeeper,
  bytes: zookeeperBytes,
  view: zookeeperView,
  settings: zookeeperSettings,
  unsimulated: zookeeperUnsimulated,
  warnings: zookeeperWarnings,
  requests: zookeeperRequests,
  invariants: zookeeperInvariants,
  metrics: [],
  charts: zookeeperCharts,
  bugs: zookeeperBugs,
  limit: { nodes: 200 },
});
