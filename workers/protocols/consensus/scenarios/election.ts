import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { meshOf, nodesOf, serversOf } from '../../shared/scenarios/topology.ts';
import { raftOn } from '../public.ts';
import { raftParameters, raftScenario, timingParameters } from './build.ts';

const servers = serversOf(5);

/** Five servers that have just been switched on: whoever waits the shortest asks first. */
export const election = raftScenario({
  id: 'raft-election',
  text: {
    en: {
      title: 'Raft: how a leader is elected',
      watch:
        'Five servers start without a leader. The ring around a server is its election timer: the server whose timer runs out first asks for votes.',
      try: 'Step through the election and count the votes. Then crash the leader and see who is elected next.',
    },
    zh: {
      title: 'Raft：领导者是怎样选出来的',
      watch: '五台服务器启动时没有领导者。服务器外的圆环是选举定时器，最先到期的服务器向其他服务器请求投票。',
      try: '单步走完选举，数一数选票。然后让领导者崩溃，看看接下来谁会当选。',
    },
  },
  suggestion: {
    label: { en: 'Crash the leader', zh: '让领导者崩溃' },
    at: { note: 'raft.commit' },
    do: [{ kind: 'crash', node: 'S4' }],
    expect: ['leaderElections >= 2'],
  },
  topology: { nodes: nodesOf(servers), links: meshOf(servers) },
  processes: [raftOn(servers)],
  parameters: [...timingParameters, ...raftParameters('preVote', 'checkQuorum', 'noOp')],
  horizon: 6 * SECOND,
  opening: { time: 169 * MILLISECOND, speed: 0.002, select: 'S4' },
});
