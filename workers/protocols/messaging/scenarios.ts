import type { Family } from '../../model/family.ts';
import { cancellation, deadline } from './scenarios/calls.ts';
import { chunks } from './scenarios/chunks.ts';
import { eavesdropper } from './scenarios/eavesdropper.ts';
import { flowControl } from './scenarios/flow-control.ts';
import { goAway } from './scenarios/go-away.ts';
import { hello } from './scenarios/hello.ts';
import { overUdp } from './scenarios/over-udp.ts';
import { pageLoad } from './scenarios/page-load.ts';
import { patternsScenarios } from './scenarios/patterns.ts';
import { phases } from './scenarios/phases.ts';
import { pipelining } from './scenarios/pipelining.ts';
import { post } from './scenarios/post.ts';
import { raftOverTcp } from './scenarios/raft-over-tcp.ts';
import { refused } from './scenarios/refused.ts';
import { slowStart } from './scenarios/slow-start.ts';
import { socket } from './scenarios/socket.ts';
import { stream } from './scenarios/stream.ts';
import { fittingWindow } from './scenarios/window.ts';

export const family: Family = {
  id: 'message',
  order: 5,
  name: { en: 'Messaging', zh: '消息' },
  question: { en: 'Did it arrive? Only once?', zh: '消息到了吗？只到了一次吗？' },
  scenarios: [
    ...patternsScenarios,
    hello,
    slowStart,
    socket,
    fittingWindow,
    post,
    phases,
    pageLoad,
    overUdp,
    pipelining,
    chunks,
    flowControl,
    goAway,
    deadline,
    cancellation,
    stream,
    raftOverTcp,
    refused,
    eavesdropper,
  ],
};
