import { haproxySuite } from './balancing/haproxy.ts';
import { nginxSuite } from './balancing/nginx.ts';
import { composeSuite } from './compose/suite.ts';
import { consulSuite } from './consul/suite.ts';
import { membersSuite } from './etcd/members.ts';
import { etcdSuite } from './etcd/suite.ts';
import { orders } from './faults/orders.ts';
import { shop } from './faults/shop.ts';
import { faultsSuite } from './faults/suite.ts';
import { flowControlSuite } from './http2/flow-control.ts';
import { tlsErrorsSuite } from './http2/tls-errors.ts';
import { answersSuite } from './kafka/answers.ts';
import { captureSuite } from './kafka/capture.ts';
import { experimentsSuite, kafkaSuite, newestSuite } from './kafka/suite.ts';
import { mqttSuite } from './mqtt/suite.ts';
import { patroniSuite } from './patroni/suite.ts';
import { shopSuite } from './prediction/shop/suite.ts';
import { predictionSuite } from './prediction/suite.ts';
import { rabbitmqSuite } from './rabbitmq/suite.ts';
import { convergenceSuite } from './routing/convergence/suite.ts';
import { routingSuite } from './routing/suite.ts';
import type { Suite } from './suite.ts';
import { tcpSuite } from './tcp/suite.ts';
import { tsharkSuite } from './tshark/suite.ts';
import { zeromqSuite } from './zeromq/suite.ts';
import { zookeeperSuite } from './zookeeper/suite.ts';

/** In the order of docs/fidelity.md. */
export const suites: readonly Suite[] = [
  tcpSuite,
  routingSuite,
  convergenceSuite,
  etcdSuite,
  membersSuite,
  patroniSuite,
  nginxSuite,
  haproxySuite,
  flowControlSuite,
  tlsErrorsSuite,
  mqttSuite,
  zeromqSuite,
  rabbitmqSuite,
  kafkaSuite,
  experimentsSuite,
  answersSuite,
  captureSuite,
  newestSuite,
  zookeeperSuite,
  consulSuite,
  tsharkSuite,
  composeSuite,
  faultsSuite(shop),
  faultsSuite(orders),
  predictionSuite,
  shopSuite,
];
