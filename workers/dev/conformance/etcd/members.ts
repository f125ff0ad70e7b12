/** Which changes of membership `like: etcd` refuses, against etcd. Member 0 leads, and the last members fail. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { registry } from '../../../protocols/registry.ts';
import { notes } from '../../testing/run.ts';
import { inLab, type Lab } from '../lab.ts';
import { runBare } from '../run.ts';
import type { Simulated, Suite } from '../suite.ts';
import { range } from './cases.ts';
import { peerUrl, SIGNALS, startCluster } from './real.ts';
import { etcdSuite } from './suite.ts';

const changes = ['remove a sound member', 'remove the last member', 'add a voter', 'add a learner'] as const;

type Case = {
  readonly members: number;
  readonly failed: number;
  readonly fault: 'crash' | 'pause';
  readonly change: (typeof changes)[number];
};
type Result = { readonly isAccepted: boolean };

const clusters: readonly Omit<Case, 'change'>[] = [
  { members: 3, failed: 0, fault: 'crash' },
  { members: 3, failed: 1, fault: 'crash' },
  { members: 3, failed: 1, fault: 'pause' },
  { members: 5, failed: 1, fault: 'crash' },
  { members: 5, failed: 2, fault: 'crash' },
];
const cases = clusters.flatMap((cluster) => changes.map((change) => ({ ...cluster, change })));

/** etcd needs 5 s to notice a silent member, and to trust a new connection. */
const ASKED_AFTER_S = 12;

const removedIn = ({ change, members }: Case): number => (change === 'remove a sound member' ? 1 : members - 1);

async function observe(given: Case, lab: Lab): Promise<Result> {
  const settings = { members: given.members, preVote: true, heartbeat: 200, timeout: 2000, faults: [], cuts: [] };
  const members = await startCluster(lab, settings);
  for (const member of members.slice(given.members - given.failed)) member.child.kill(SIGNALS[given.fault]);
  await sleep(ASKED_AFTER_S * 1000);
  const leader = members[0]!;
  const listed = await leader.call<{ members: { ID: string; name: string }[] }>('cluster/member/list');
  const { ID } = listed!.members.find(({ name }) => name === `m${removedIn(given)}`)!;
  const added = { peerURLs: [peerUrl(given.members)], isLearner: given.change === 'add a learner' };
  const isAdded = given.change.startsWith('add');
  const answer = await (isAdded
    ? leader.call('cluster/member/add', added)
    : leader.call('cluster/member/remove', { ID }));
  return { isAccepted: answer !== null };
}

function requestOf(given: Case): JsonObject {
  if (given.change.startsWith('remove')) return { kind: 'remove-server', server: `s${removedIn(given) + 1}` };
  return { kind: given.change === 'add a voter' ? 'add-server' : 'add-learner', server: `s${given.members + 1}` };
}

function simulate(given: Case): Simulated<Result> {
  const voters = range(given.members).map((member) => `s${member + 1}`);
  const events = [
    { at: '10ms', request: 'campaign', on: 's1' },
    ...voters.slice(given.members - given.failed).map((server) => ({ at: '1s', [given.fault]: server })),
    { at: `${1 + ASKED_AFTER_S}s`, request: requestOf(given), on: 's1' },
  ];
  const run = { raft: { like: 'etcd', voters } };
  const document = { nodes: { s: given.members + 1 }, run, events, until: `${2 + ASKED_AFTER_S}s` };
  const { scenario } = expandShort(document, registry);
  const isAccepted = notes(runBare(scenario, scenario.horizon), 'raft.configuration').length > 0;
  return { result: { isAccepted }, warnings: [] };
}

export const membersSuite: Suite<Case, Result> = {
  name: 'etcd-members',
  compares:
    'whether `like: etcd` removes a healthy or a failed member, and adds a voter or a learner, exactly: of 3 or 5 members, up to two have been killed or frozen for 12 s',
  departures: {},
  parallel: 5,
  prepare: () => etcdSuite.prepare(),
  countCases: () => cases.length,
  generate: (_random, seed) => cases[seed % cases.length]!,
  runReal: (given, slot) => inLab(`members-${slot}`, given.members + 1, (lab) => observe(given, lab)),
  simulate,
  differences: (_given, real, simulated) =>
    real.isAccepted === simulated.isAccepted
      ? []
      : [`only ${real.isAccepted ? 'Netsplit' : 'etcd'} refuses the change`],
};
