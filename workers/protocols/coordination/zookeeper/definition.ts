import { defineProtocol } from '../../../core/model/protocol.ts';
import { zookeeperBytes } from './bytes.ts';
import { zookeeperCharts } from './charts.ts';
import { zookeeperBugs, zookeeperInvariants } from './checks.ts';
import { zookeeperView } from './panels.ts';
import { zookeeper } from './protocol.ts';
import { zookeeperRequests, zookeeperSettings } from './settings.ts';

export const zookeeperDefinition = defineProtocol({
  protocol: zookeeper,
  bytes: zookeeperBytes,
  view: zookeeperView,
  settings: zookeeperSettings,
  requests: zookeeperRequests,
  invariants: zookeeperInvariants,
  metrics: [],
  charts: zookeeperCharts,
  bugs: zookeeperBugs,
  limit: { nodes: 200 },
});
