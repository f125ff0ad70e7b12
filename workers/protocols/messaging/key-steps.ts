import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, completeSteps, inA, inB, labelled, step, withAndWithout } from '../shared/scenarios/key-steps.ts';
import { patternsTracer } from './patterns/tracer.ts';

const allArrived = step(
  'tcp.finish',
  { node: 'S' },
  'All data has arrived, and S closes the connection.',
  '数据全部到达，S 关闭连接。',
);

const resends = say(
  '{node} has no acknowledgement from {peer} yet, and TCP sends again.',
  '{node} 还没收到 {peer} 的确认，TCP 再次发送。',
);

export const keySteps: FamilySteps = {
  tracers: { patterns: patternsTracer },
  labels: {
    'patterns.again': ['no ack for {waited} ms', '{waited} ms 未收到确认'],
    'patterns.known': ['{message} seen before: discarded', '{message} 已收过：丢弃'],
    'patterns.full': ['queue full: {waiting} of {room}', '队列已满：{waiting}/{room}'],
    'patterns.blocked': ['must wait for an answer', '必须先等应答'],
    'patterns.hold': ['waits for {missing} of {of}', '等 {of} 的消息 {missing}'],
    'tcp.timeout': ['no ack for {waited} ms: resends', '{waited} ms 未收到确认：重传'],
    'tcp.send': ['window {window}, in flight {flying}', '窗口 {window}，在途 {flying}'],
    'tcp.gap': ['all waits for byte {missing}', '都在等字节 {missing}'],
    'tcp.small': ['Nagle: waits for an ack', 'Nagle 算法：先等确认'],
    'tcp.refused': ['{peer} refuses the connection', '{peer} 拒绝连接'],
    'quic.gap': ['only stream {stream} waits', '只有流 {stream} 在等'],
    'dns.recurse': ['not in the cache', '缓存未命中'],
    'http.answer_refused': ['cannot take the body: {status}', '无法接受请求体：{status}'],
    'http.made': ['{path} took {took} ms', '{path} 耗时 {took} ms'],
    'http.stop': ['stream window: {stream}', '流窗口：{stream}'],
    'http.stop_connection': ['connection window: {connection}', '连接窗口：{connection}'],
    'http.ignore': ['stream {stream} > {last}: ignored', '流 {stream} > {last}：忽略'],
    'grpc.blocked': ['window full: {number} waits', '窗口已满：{number} 等待'],
    'calls.pass': ['deadline: {was} − {elapsed} = {timeout} ms', '时限：{was} − {elapsed} = {timeout} ms'],
    'calls.pass_patient': ['passes on no deadline', '不传递时限'],
    'calls.unheeded': ['cancelled, but works on', '已取消，仍在处理'],
    'calls.stop': ['cancelled: stops', '已取消：停止'],
    'calls.vain': ['{took} ms wasted', '白做了 {took} ms'],
    'patterns.send': ['{bytes} B'],
  },
  sentences: {
    'patterns.pass': say('{node} passes message {message} on to {to}.', '{node} 把消息 {message} 转发给 {to}。'),
    'patterns.handle': say(
      'Message {message} of {origin} reaches {node+}.',
      '{origin} 的消息 {message} 到达 {node+}。',
    ),
    'tcp.tail-probe': resends,
    'tcp.tail-probe_new': resends,
    'tcp.timeout': {
      ...resends,
      why: {
        en: 'Its window falls to one segment, and each further try waits twice as long.',
        zh: '窗口降到一个报文段，之后每次重试的间隔加倍。',
      },
    },
    'calls.stop': say('{node+} {node+:stops|stop} working on a cancelled call.', '调用已取消，{node+} 停止处理。'),
    lost_tcp: say(
      'TCP resends data until it is acknowledged or the connection ends. Meanwhile the application only waits.',
      'TCP 会一直重传，直到收到确认或连接结束；这期间应用只能等待。',
    ),
    lost_calls: say(
      'To the caller, a lost message looks like a slow callee: it waits until its deadline, if it has one.',
      '调用方分不清消息丢了还是对方太慢，只能等到截止时间，没设就一直等。',
    ),
    lost_udp: say('UDP sends nothing again.', 'UDP 不会重传。'),
    lost_patterns: say(
      'A sender can notice a loss only if it waits for a reply or an acknowledgement.',
      '只有等待回复或确认的发送方，才可能发现消息丢了。',
    ),
  },
  named: completeSteps({
    'message-receipt': {
      stepsBefore: ['patterns.send', 'patterns.handle', 'patterns.acknowledged'],
      steps: [
        step('action.drop', 'Ben’s receipt is lost.', 'Ben 的回执丢了。'),
        'patterns.handled',
        'patterns.again',
        'patterns.known',
        'patterns.acknowledged',
      ],
    },
    'message-end-to-end': withAndWithout([
      'patterns.send',
      because(
        'patterns.handle',
        'Its delay is transmission plus propagation, and bandwidth shortens only the first.',
        '时延等于发送时延加传播时延，带宽只能缩短前者。',
      ),
      'patterns.handled',
      step('patterns.answered', 'The answer is back, {took} ms after sending.', '发出 {took} ms 后，应答返回。'),
    ]),
    'message-store-and-forward': withAndWithout([
      step(
        'store-and-forward.forward',
        { node: 'R1' },
        'R1 has the whole message, and only now forwards it.',
        'R1 收完整条消息，这才开始转发。',
      ),
      step(
        'store-and-forward.complete',
        'B has the message, after three whole transmissions.',
        '经过三次完整的发送，B 收到了消息。',
      ),
      'store-and-forward.begin',
      step('store-and-forward.forward', { node: 'R1' }),
      'store-and-forward.complete',
    ]),
    'message-record': withAndWithout([
      step('patterns.handle', { message: '1' }, 'B decodes the record from JSON.', 'B 从 JSON 解码出记录。'),
      step('patterns.handle', { message: '2' }, 'As CBOR, its numbers are binary.', '编码为 CBOR 时，数字是二进制的。'),
      step('patterns.handle', { message: '3' }, 'As Protobuf, it has no names.', '编码为 Protobuf 时，不再带字段名。'),
    ]),
    'message-throughput': withAndWithout([
      step('patterns.handle', { node: 'B' }),
      'patterns.again',
      step(
        'patterns.handle',
        { node: 'B', since: 3.5 },
        'B has got only what the link could carry, and has not lost.',
        'B 收到的，只是链路传得下而且没有丢的那些消息。',
      ),
    ]),
    'message-patterns': {
      stepsBefore: [
        step('patterns.handle', { node: 'A' }),
        step('patterns.pass', { node: 'M' }),
        step('patterns.pass', { node: 'X' }),
        'patterns.known',
      ],
      steps: ['action.cut', step('patterns.send', { node: 'T' }), step('patterns.handle', { node: 'X' })],
    },
    'message-who-waits': {
      stepsBefore: ['S', 'T', 'P'].map((node) => step('patterns.answered', { node })),
      steps: [
        step('patterns.send', { node: 'P' }),
        step('patterns.wait', { node: 'H' }),
        step('patterns.full', { node: 'H' }),
      ],
    },
    'message-layers': {
      stepsBefore: ['http.answer', 'tcp.gap', 'tcp.gap-closed', 'http.complete'],
      steps: ['http.answer', step('tcp.tail-probe', { node: 'S' }), 'http.complete'],
    },
    'message-wait-or-send': {
      steps: [
        inA(
          'patterns.send',
          { since: 0 },
          'The truck sends message 1, and waits for the answer.',
          'truck 发出消息 1，然后等待应答。',
          'That is synchronous: the other four have to wait.',
          '这就是同步：其余四条只能等着。',
        ),
        inB(
          'patterns.send',
          { since: 0, notes: 5 },
          'The truck sends all five, without waiting.',
          'truck 不等应答，接连发出五条消息。',
          'That is asynchronous: the link stays busy.',
          '这就是异步：链路一直在工作。',
        ),
        inA('patterns.answered', 'The answer is back: only now does message 2 leave.', '应答回来了，消息 2 这才发出。'),
        inB('patterns.handled', { notes: 5 }, 'All five have reached the depot.', '五条消息都已到达 depot。'),
        inA(
          'patterns.handled',
          { message: '3' },
          'Only message 3 arrives: each costs a round trip.',
          '这时才送到第 3 条：每条都要花一个往返。',
        ),
        inA(
          'patterns.handled',
          { message: '5' },
          'The last message arrives, after more than twice the time.',
          '最后一条终于到达，用时是异步的两倍多。',
        ),
      ],
    },
    'message-slow-subscriber': {
      steps: [
        inB(
          'patterns.send',
          'The shop publishes order {message} to a topic, and does not wait.',
          'shop 把订单 {message} 发布到主题，不等结果。',
        ),
        inB('patterns.pass', 'The topic copies it to its subscribers: {to}.', '主题把它复制给各订阅者：{to}。'),
        inB(
          'patterns.full',
          'The slow {node} has a full queue, and loses order {message}.',
          '{node} 太慢，队列已满，丢掉了订单 {message}。',
        ),
        inA(
          'patterns.blocked',
          { since: 0.275 },
          'This shop waits for all subscribers, so new orders pile up.',
          '这边的 shop 要等所有订阅者，新订单只能积压。',
        ),
        inA(
          'patterns.handled',
          { node: 'print' },
          'The slow {node} finishes order {message} at last.',
          '最慢的 {node} 终于处理完订单 {message}。',
        ),
        inA(
          'patterns.send',
          'Only now does order {message} leave: the slowest sets the pace.',
          '订单 {message} 这才发出：最慢的订阅者决定了速度。',
        ),
      ],
    },
    'message-broadcast': {
      steps: [
        inA('patterns.send'),
        step('patterns.pass', { since: 0.104 }),
        inA('patterns.known', { since: 0.11 }),
        inB(
          'patterns.handle',
          { since: 0.15, notes: 7 },
          'The next message reaches all seven others, once each.',
          '下一条消息到达其余七个节点，各收到一份。',
        ),
      ],
    },
    'message-storm': {
      steps: [
        inA(
          'patterns.pass',
          '{node} still passes on the old message {message}: copies circle.',
          '{node} 还在转发旧消息 {message}，副本在环路里打转。',
        ),
        inA('lost.queue'),
        inB('patterns.send'),
        inB(
          'patterns.handle',
          { message: '14', notes: 7 },
          'Along the tree, it reaches each node once.',
          '消息沿生成树传播，每个节点只收到一份。',
        ),
        inA('patterns.pass', { since: 0.5 }, 'Message {message} is still circling.', '消息 {message} 还在打转。'),
      ],
    },
    'message-delivery': {
      steps: [
        step('patterns.again', { message: '3' }),
        inA(
          'patterns.handle',
          { message: '3' },
          'The bank books payment {message} once more.',
          '银行把付款 {message} 又记了一次账。',
        ),
        inB(
          'patterns.known',
          'The bank knows the number {message}, and drops the repeat.',
          '银行认出编号 {message}，丢弃了重复的付款。',
        ),
        'lost.loss',
        step('patterns.again', { message: '5' }, 'shop resends the lost message 5.', 'shop 重发丢失的消息 5。'),
        step('patterns.handle', { message: '5' }),
      ],
    },
    'message-causal-order': {
      steps: [
        step('patterns.send', 'Ann sends a question to Ben and Cid.', 'Ann 向 Ben 和 Cid 提问。'),
        'patterns.reply',
        inA(
          'patterns.handle',
          { node: 'Cid' },
          'Cid reads Ben’s answer before the question.',
          'Cid 还没看到问题，就先读到了 Ben 的回答。',
        ),
        inB('patterns.hold', { since: 0.125 }),
        inB(
          'patterns.handle',
          { node: 'Cid' },
          'Ann’s question arrives, and Cid reads it first.',
          'Ann 的问题到了，Cid 先读问题。',
        ),
        inB('patterns.next', 'Now Cid reads the answer.', '然后 Cid 才读回答。'),
      ],
    },
    'message-encodings': {
      steps: [
        inA('patterns.send', 'As JSON, the message has {bytes} bytes.', '用 JSON 编码，消息有 {bytes} 字节。'),
        inB('patterns.send', 'As CBOR, it has {bytes} bytes.', '用 CBOR 编码，只有 {bytes} 字节。'),
        inA('patterns.handle'),
        inB('patterns.handle'),
      ],
    },
    'message-hello': {
      answerAt: 'last-step',
      stepsBefore: ['tcp.send', 'tcp.small', 'tcp.read', 'tcp.send', 'tcp.read', 'tcp.closed'],
      steps: [
        'tcp.send',
        labelled(
          ['byte 2 leaves without an ACK', '字节 2 不等 ACK 就发'],
          because(
            step('tcp.send', 'The second byte follows at once.', '第二个字节紧接着发出。'),
            'Nagle’s algorithm would hold it until byte 1 is acknowledged.',
            '开着 Nagle 算法的话，它要等第 1 个字节被确认才发。',
          ),
        ),
        'tcp.read',
        'tcp.read',
        step('tcp.send', { from: 5 }, 'The last byte is the fifth segment.', '最后一个字节是第五个报文段。'),
        'tcp.closed',
      ],
    },
    'message-slow-start': {
      stepsBefore: [
        step(
          'tcp.acknowledged',
          'The first ACK comes back: each ACK lets the window grow.',
          '第一个 ACK 返回：每个 ACK 都让窗口增大。',
        ),
        step(
          'tcp.acknowledged',
          { since: 0.15 },
          'A round trip later, twice as much is under way.',
          '一个往返之后，在途的数据翻了一倍。',
        ),
        step(
          'tcp.acknowledged',
          { since: 0.2 },
          'After another round trip, the window has doubled again.',
          '再过一个往返，窗口又翻了一倍。',
        ),
        allArrived,
      ],
      steps: [
        step(
          'tcp.acknowledged',
          'Before the first ACK is back, C has sent all that S has room for.',
          '第一个 ACK 还没回来，C 就把 S 能收下的数据全发了。',
          'The usual small window would first have to double several times, once a round trip.',
          '换成通常的小窗口，得每个往返翻一倍，翻好几次才行。',
        ),
        step('tcp.send', 'The second round trip goes on at full speed.', '第二个往返继续全速发送。'),
        allArrived,
      ],
    },
    'message-socket': {
      stepsBefore: ['tcp.duplicate', 'tcp.fast-retransmit', 'tcp.gap', 'tcp.gap-closed', 'tcp.mended'],
      steps: [
        'tcp.send',
        step(
          'lost.loss',
          'The last segment is lost, and none follows to reveal it.',
          '最后一个报文段丢了，后面没有报文段能暴露这个缺口。',
        ),
        'tcp.timeout',
        allArrived,
      ],
    },
    'message-window': {
      answerAt: 'last-step',
      ...withAndWithout([
        because(
          'tcp.acknowledged',
          'C may send one receive window in each round trip, so a larger buffer is faster.',
          '每个往返最多发一个接收窗口的数据，所以缓冲区越大越快。',
        ),
        'tcp.send',
        allArrived,
      ]),
    },
    'message-raft-over-tcp': {
      stepsBefore: ['lost.loss', 'tcp.late-is-lost', 'tcp.gap-closed', 'raft.commit'],
      steps: ['tcp.small', 'lost.loss', 'raft.election', 'raft.step-down', 'raft.leader'],
    },
    'message-refused': {
      stepsBefore: [
        step('balance.pick', { target: 'S2' }),
        'tcp.refuse',
        'tcp.refused',
        'balance.fail',
        'balance.down',
      ],
      steps: [
        'action.crash',
        'tcp.reset',
        'balance.down',
        'balance.panic',
        'tcp.refused',
        step('balance.fail', { since: 1.7 }),
      ],
    },
    'message-post': { steps: [inA('http.answer'), inB('http.answer'), inA('http.done'), inB('http.done')] },
    'message-phases': {
      stepsBefore: ['dns.recurse', 'dns.found', 'tcp.open', 'tls.open', 'http.answer', 'http.done', 'http.complete'],
      steps: [
        'dns.recurse',
        'dns.found',
        'tcp.open',
        because(
          'http.answer',
          'With TLS, a round trip for the keys would come first.',
          '用 TLS 的话，这之前还要花一个往返协商密钥。',
        ),
        'http.done',
        'http.complete',
      ],
    },
    'message-page-load': {
      steps: [
        inA('lost.loss'),
        inA('http.done', { since: 0.27 }),
        inA('tcp.gap-closed'),
        inB('lost.loss'),
        inB(
          'tcp.gap',
          'All files share this connection, and wait behind the gap.',
          '所有文件共用这条连接，都被缺口挡住。',
        ),
        inB('tcp.gap-closed'),
        inB('http.complete'),
      ],
    },
    'message-over-udp': {
      steps: [
        inA('lost.loss'),
        inA('tcp.gap'),
        inA('tcp.gap-closed'),
        inB('lost.loss'),
        inB('quic.gap'),
        inB('http.done'),
      ],
    },
    'message-pipelining': {
      steps: [
        step('http.get', { notes: 4 }, '{node} asks for four files at once.', '{node} 一次请求四个文件。'),
        inB('http.done', { since: 0.11 }),
        'http.made',
        inA('http.done'),
        inA('http.done'),
      ],
    },
    'message-chunks': {
      steps: [inA('http.chunk'), inA('http.read'), inA('http.last-chunk'), inB('http.made'), inB('http.done')],
    },
    'message-flow-control': {
      steps: [
        labelled(['film fills the connection window', '影片占满连接窗口'], inA('http.stop')),
        labelled(['only the film {path} waits', '只有影片 {path} 在等'], inB('http.stop')),
        inB('http.done'),
        labelled(['reads the film {path}', '开始读影片 {path}'], inA('http.take')),
        inA('http.room'),
        inA('http.done'),
      ],
    },
    'message-go-away': {
      steps: [
        inB('http.go-away'),
        inB('http.told-away'),
        inA('http.go-away'),
        inA('http.ignore'),
        inA('http.told-away'),
        inB('http.complete'),
        inA('http.complete'),
      ],
    },
    'message-eavesdropper': {
      stepsBefore: ['tcp.open', 'tls.answer', 'tls.open', 'http.answer', 'http.complete'],
      steps: [
        'tcp.open',
        labelled(
          ['not encrypted', '未加密'],
          step(
            'http.answer',
            'The request for {path} arrives, readable for anybody on the link.',
            '对 {path} 的请求以明文到达，链路上谁都能看到。',
          ),
        ),
        step(
          'http.done',
          'The response comes back, just as readable.',
          '响应同样以明文返回。',
          'No round trip was spent on keys.',
          '省去了协商密钥的往返。',
        ),
        'http.complete',
      ],
    },
    'message-deadline': {
      steps: [
        'calls.pass',
        'calls.begin',
        'calls.end',
        inA('calls.stop'),
        inB('calls.unheeded'),
        inB('calls.vain', { node: 'stock' }),
      ],
    },
    'message-cancellation': {
      steps: [
        'calls.pass',
        'calls.end',
        inA('calls.stop'),
        inB('calls.unheeded'),
        inB('calls.answer'),
        inB('calls.vain'),
      ],
    },
    'message-stream': {
      steps: [inA('grpc.blocked'), inA('grpc.update'), inA('grpc.room'), inB('grpc.finish'), inA('grpc.end')],
    },
  }),
};
