import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Sync vs async', zh: '同步与异步' },
    aliases:
      'synchronous, asynchronous, sync, async, blocking, non-blocking, request-response, stop and wait, 同步, 异步, 阻塞, 非阻塞, asynchronous communication, synchronous communication, 异步通信, 同步通信, 停止等待',
    scenarios: ['message-wait-or-send', 'message-who-waits', 'message-slow-subscriber'],
    listed: true,
  },
  {
    name: { en: 'Point to point', zh: '点对点' },
    aliases: 'point-to-point, unicast, messaging patterns, 单播, 点到点, 点对点通信, 通信模式',
    scenarios: ['message-patterns', 'message-who-waits'],
  },
  {
    name: { en: 'Publish/subscribe', zh: '发布订阅' },
    aliases: 'pub/sub, fan-out, topic, subscriber, publisher, 发布者, 订阅者, 主题, 发布/订阅',
    scenarios: ['message-slow-subscriber', 'message-patterns'],
    listed: true,
  },
  {
    name: { en: 'Broadcast', zh: '广播' },
    aliases:
      'multicast, flooding, spanning tree, STP, broadcast storm, 组播, 多播, 生成树, 广播风暴, group communication, 组通信',
    scenarios: ['message-broadcast', 'message-patterns', 'message-storm'],
    listed: true,
  },
  {
    name: { en: 'TCP', zh: 'TCP' },
    aliases:
      'socket, transmission control protocol, three-way handshake, 套接字, 三次握手, 四次挥手, 传输控制协议, transport layer, connection management, connection-oriented, 传输层, 运输层, 连接管理, 面向连接',
    scenarios: ['message-hello', 'message-slow-start', 'message-socket', 'message-window'],
    listed: true,
  },
  {
    name: { en: 'HTTP', zh: 'HTTP' },
    aliases:
      'HTTP/1.1, HTTP/2, h2, REST, web, browser, page load, 网页, 浏览器, application layer, World Wide Web, WWW, client-server, 应用层, 万维网, 超文本传输协议',
    scenarios: ['message-phases', 'message-page-load', 'message-layers'],
    protocol: 'http',
    listed: true,
  },
  {
    name: { en: 'gRPC', zh: 'gRPC' },
    aliases:
      'RPC, remote procedure call, microservices, 远程过程调用, 微服务, remote invocation, RMI, 远程调用, 远程方法调用',
    scenarios: ['message-deadline', 'message-cancellation', 'message-stream'],
    listed: true,
  },
  {
    name: { en: 'TLS', zh: 'TLS' },
    aliases:
      'SSL, HTTPS, encryption, certificate, 加密, 证书, security, cryptography, confidentiality, authentication, secure channel, 数据加密, 运输层安全, 传输层安全, 网络安全, 密码学, 机密性, 认证',
    scenarios: ['message-eavesdropper', 'message-phases'],
    listed: true,
  },
  {
    name: { en: 'DNS', zh: 'DNS' },
    aliases: 'name resolution, 域名解析, domain name system, 域名系统',
    scenarios: ['message-phases'],
  },
  {
    name: { en: 'QUIC', zh: 'QUIC' },
    aliases: 'HTTP/3, h3, UDP, connectionless, user datagram protocol, 无连接, 用户数据报协议',
    scenarios: ['message-over-udp'],
  },
  {
    name: { en: 'Congestion control', zh: '拥塞控制' },
    aliases:
      'slow start, congestion window, cwnd, AIMD, Reno, CUBIC, 慢启动, 拥塞窗口, 拥塞避免, fast recovery, 慢开始, 快恢复, 快速恢复',
    scenarios: ['message-slow-start', 'message-socket'],
  },
  {
    name: { en: 'Queueing delay', zh: '排队时延' },
    aliases: 'bufferbloat, full buffer, 缓冲膨胀',
    scenarios: ['message-end-to-end', 'message-window'],
  },
  {
    name: { en: 'Packet loss', zh: '丢包' },
    aliases: 'retransmission, fast retransmit, SACK, RTO, 重传, 快速重传, 快重传, 超时重传',
    scenarios: ['message-socket', 'message-delivery', 'message-raft-over-tcp', 'message-page-load'],
  },
  {
    name: { en: 'Flow control', zh: '流量控制' },
    aliases: 'sliding window, receive window, bandwidth-delay product, BDP, 滑动窗口, 带宽时延积, 流控',
    scenarios: ['message-window', 'message-flow-control', 'message-stream'],
  },
  {
    name: { en: "Nagle's algorithm", zh: 'Nagle 算法' },
    aliases: 'TCP_NODELAY, delayed ACK, 延迟确认',
    scenarios: ['message-hello'],
  },
  {
    name: { en: 'Head-of-line blocking', zh: '队头阻塞' },
    aliases: 'HOL blocking, multiplexing, pipelining, 多路复用',
    scenarios: ['message-pipelining', 'message-page-load', 'message-over-udp', 'message-raft-over-tcp'],
  },
  {
    name: { en: 'Backpressure', zh: '背压' },
    aliases: 'slow consumer, 反压',
    scenarios: ['message-slow-subscriber', 'message-stream'],
  },
  {
    name: { en: 'Delivery guarantees', zh: '投递语义' },
    aliases:
      'at least once, at most once, duplicate messages, acknowledgement, ack, 至少一次, 至多一次, 消息重复, 消息确认',
    scenarios: ['message-delivery', 'message-receipt'],
  },
  {
    name: { en: 'Causal order', zh: '因果顺序' },
    aliases: 'happens before, vector clock, message ordering, total order, 因果一致性, 向量时钟, 消息顺序',
    scenarios: ['message-causal-order'],
  },
  {
    name: { en: 'Delay', zh: '延迟' },
    aliases:
      'latency, RTT, bandwidth, propagation delay, transmission delay, 时延, 带宽, performance, 通信延迟, 性能指标, 发送时延, 传播时延',
    scenarios: ['message-end-to-end', 'message-store-and-forward', 'message-phases', 'message-window'],
  },
  {
    name: { en: 'Store and forward', zh: '存储转发' },
    aliases: 'packet switching, message switching, 分组交换, 报文交换',
    scenarios: ['message-store-and-forward'],
  },
  {
    name: { en: 'Throughput', zh: '吞吐量' },
    aliases: 'goodput, 吞吐率',
    scenarios: ['message-throughput', 'message-window'],
  },
  {
    name: { en: 'Formulas', zh: '公式' },
    aliases: 'formula, equation, 计算公式',
    scenarios: ['message-store-and-forward', 'message-throughput', 'message-end-to-end'],
  },
  {
    name: { en: 'Protocol layers', zh: '协议分层' },
    aliases: 'encapsulation, protocol stack, headers, 封装, 协议栈, 首部',
    scenarios: ['message-layers'],
  },
  {
    name: { en: 'Serialisation', zh: '序列化' },
    aliases:
      'serialization, encoding, JSON, Protobuf, Protocol Buffers, CBOR, MessagePack, 编码, marshalling, data representation, 编组, 数据表示, decoding, 消息编码, 解码',
    scenarios: ['message-encodings', 'message-record'],
  },
  {
    name: { en: 'Timeout', zh: '超时' },
    aliases: 'deadline, deadline propagation, cancellation, 截止时间, 取消',
    scenarios: ['message-deadline', 'message-cancellation'],
  },
  {
    name: { en: 'Graceful shutdown', zh: '优雅停机' },
    aliases: 'GOAWAY, connection draining',
    scenarios: ['message-go-away'],
  },
  {
    name: { en: 'Message passing', zh: '消息传递' },
    aliases: 'interprocess communication, IPC, communication, 进程间通信, 消息传输, 通信',
    scenarios: ['message-receipt', 'message-wait-or-send', 'message-slow-subscriber', 'message-delivery'],
  },
  {
    name: { en: 'Reliability', zh: '可靠性' },
    aliases: 'reliable delivery, reliable communication, 可靠传输, 可靠通信',
    scenarios: ['message-throughput', 'message-delivery', 'message-receipt', 'message-socket'],
  },
  {
    name: { en: 'Packet capture', zh: '抓包' },
    aliases: 'Wireshark, tcpdump, Charles, Fiddler, sniffer, protocol analysis, 协议分析',
    scenarios: ['message-post', 'message-eavesdropper', 'message-phases', 'message-hello'],
  },
];

export const variants = [
  ['message-wait-or-send', 'message-who-waits', 'message-receipt'],
  ['message-store-and-forward', 'message-end-to-end', 'message-throughput'],
  ['message-record', 'message-encodings'],
  ['message-slow-subscriber', 'message-delivery', 'message-causal-order'],
  ['message-broadcast', 'message-patterns', 'message-storm'],
  [
    'message-socket',
    'message-hello',
    'message-slow-start',
    'message-window',
    'message-raft-over-tcp',
    'message-refused',
  ],
  ['message-phases', 'message-layers', 'message-post', 'message-chunks', 'message-eavesdropper'],
  ['message-page-load', 'message-over-udp', 'message-pipelining', 'message-flow-control', 'message-go-away'],
  ['message-deadline', 'message-cancellation', 'message-stream'],
];
