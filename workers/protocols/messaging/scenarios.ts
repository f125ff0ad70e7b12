import type { Family } from '../../core/model/presentation/family.ts';
import { broadcast } from './scenarios/broadcast.ts';
import { causalOrder } from './scenarios/causal-order.ts';
import { delivery } from './scenarios/delivery.ts';
import { encodings } from './scenarios/encodings.ts';
import { endToEnd } from './scenarios/end-to-end.ts';
import { whoGetsIt, whoWaits } from './scenarios/patterns.ts';
import { record } from './scenarios/record.ts';
import { storeAndForward } from './scenarios/store-and-forward.ts';
import { throughput } from './scenarios/throughput.ts';
import { layers } from './scenarios/web/layers.ts';
import { receipt } from './scenarios/receipt.ts';
import { slowSubscriber } from './scenarios/slow-subscriber.ts';
import { storm } from './scenarios/storm.ts';
import { waitOrSend } from './scenarios/wait-or-send.ts';
import { topics, variants } from './topics.ts';
import { cancellation, deadline } from './scenarios/web/calls.ts';
import { chunks } from './scenarios/web/chunks.ts';
import { eavesdropper } from './scenarios/web/eavesdropper.ts';
import { flowControl } from './scenarios/web/flow-control.ts';
import { goAway } from './scenarios/web/go-away.ts';
import { hello } from './scenarios/tcp/hello.ts';
import { overUdp } from './scenarios/web/over-udp.ts';
import { pageLoad } from './scenarios/web/page-load.ts';
import { phases } from './scenarios/web/phases.ts';
import { pipelining } from './scenarios/web/pipelining.ts';
import { post } from './scenarios/web/post.ts';
import { raftOverTcp } from './scenarios/tcp/raft-over-tcp.ts';
import { refused } from './scenarios/tcp/refused.ts';
import { slowStart } from './scenarios/tcp/slow-start.ts';
import { socket } from './scenarios/tcp/socket.ts';
import { stream } from './scenarios/stream.ts';
import { fittingWindow } from './scenarios/tcp/window.ts';

export const family: Family = {
  id: 'message',
  topics,
  variants,
  order: 5,
  name: { en: 'Messaging', zh: '消息' },
  question: { en: 'Did it arrive? Only once?', zh: '消息到了吗？只到了一次吗？' },
  scenarios: [
    receipt,
    endToEnd,
    storeAndForward,
    record,
    throughput,
    whoGetsIt,
    whoWaits,
    waitOrSend,
    slowSubscriber,
    broadcast,
    storm,
    delivery,
    causalOrder,
    encodings,
    hello,
    slowStart,
    socket,
    fittingWindow,
    post,
    layers,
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
