import type { texts as english } from './text.en.ts';

export const texts: { readonly [key in keyof typeof english]: string } = {
  'warning.parts-idle':
    '{part} 收不到请求：系统里没有客户端。可以加上“users: { is: clients, rate: 100/s, calls: {part} }”。',
  'warning.parts-unused': '{part} 收不到请求：没有组件调用它或向它发布消息。',
  'warning.parts-nothing': '{part} 既不调用也不发布，它的请求没有去处。',
  'warning.parts-workers':
    '{part} 的每个实例只用得上 {workers} 个工作线程中的 {slots} 个：每个 Kafka 分区或 MQTT 订阅同时只处理一条消息，RabbitMQ 则不超过 prefetch。',
  'warning.parts-fan-out': '{part} 的扇出是 {fanOut}，但最多只能同时调用 {instances} 个实例。',
  'warning.parts-shares':
    '{part} 有 {calls} 个调用，callShares 却有 {shares} 项。两者按顺序对应，没有对应项的调用每次都会发出。',
  'warning.parts-own-keys': '{part} 的 keys 或 skew 与客户端不同，因此每次调用都会另抽一个键。',
  'warning.parts-message-endpoint': '{part} 有多个接口，消息由第一个接口 {name} 处理。',
  'warning.parts-trace-work': '{part}.trace 的“work”列未被使用：处理时间由各个服务自己决定。',
  'warning.late-load': '负载一直描述到 {end}，但运行在 {until} 就结束了；请调大“until”。',
  'warning.parts-unread': '{part} 消费主题 {topic}，但没有组件向它发布消息。',
  'warning.trace-replaced': '{name} 被随后设置的速率取代，不起作用。',
  'warning.parts-setting': '没有“{needs}”，{part}.{name} 不起作用。',
  'warning.imported': '{from} 文件不包含流量信息：客户端、速率、处理时间和链路都是假定的。',
  'warning.import-limit': '{from} 文件超出了上限：“{name}”最多为 {maximum}。',
  'warning.model-misses': '这个模型在 {names} 上与它自己的记录相差超过 20%，请不要依赖它对这些接口的预测。',
  'warning.unanswered':
    '对 {name} 的 {of} 次调用中，有 {count} 次失败且没有被它处理的迹象，它当时可能已停机或无法访问。模型把这些失败均摊到整个运行过程。要预测系统正常时的表现，请改用正常时段的记录。',
  'warning.overloaded-recording':
    '记录中发往 {names} 的请求几乎都排过队。由此能看出吞吐量，但线程数和处理时间只是粗略的估计。要预测较低负载下的表现，请改用低负载时段的记录。',
  'warning.compared-endpoint': '{name}（记录 | 模拟）：p50 {p50}，p99 {p99}，请求数 {count}，失败数 {failed}。',
  'warning.assumed-workers':
    '记录中看不出下列上限，只能假设：{assumed}。它们决定系统能承受多大负载，请填入真实数值。模型假定线程在调用期间一直被占用（“blocking”）。',
  'warning.too-few-workers':
    '{name} 是 {value}，但记录中一个实例曾同时占用 {atLeast} 个。如果它有多个进程，请填各进程之和。如果线程在调用期间不被占用（如 Node.js、Go），请关闭“blocking”。',
  'warning.inferred-workers': '记录中能看出这些上限：{inferred}。排队时间不计入处理时间。',
  'warning.unknown-limits': '记录中看不出下列上限，模型中不作限制：{names}。真实系统可能先在这些地方饱和。',
  'warning.sampled': '链路数据表明每 {sampled} 个请求只记录了一个。要得到真实负载，请把“scale”设为 {sampled}。',
  'warning.guessed-hold':
    '推测：服务在调用其他服务期间是否仍占用数据库连接。Span 中没有这一信息，请检查各查询旁的“hold”。',
  'warning.guessed-parents': '推测：缺少父 span 的 span 是客户端的请求。Span 上报有延迟，请下载一分钟前已结束的时段。',
  'warning.guessed-retries':
    '推测：紧跟在失败之后的同一调用是重试。为使失败率与记录相当，“retries”可能比实际配置的大。',
  'warning.guessed-background':
    '推测：服务发出的没有父 span 的调用随负载增长，按请求的异步调用（async）建模。如果它们其实是定时任务，真实系统能承受的负载比模型高。',
  'warning.guessed-sampling': '负载按记录下来的链路计算。如果采样率是十分之一，请把“scale”设为 10。',
  'warning.compared': '{from} → {to}：记录中为 {rate}、{latency}；最初的模拟为 {simulatedRate}、{simulatedLatency}。',
  'warning.not-simulated': '记录中有、但没有模拟的：{names}。',
  'warning.skipped-files': '跳过了这些文件：{names}。',
  'warning.left-out': '{from} 文件里有 {count} 项没有采用：{names}。',
  'warning.many-nodes': '{what} 在 {maximum} 个节点以内运行流畅，这里有 {count} 个，可能要算好几分钟，并占用大量内存。',
  'warning.many-links':
    '{what} 在 {nodes} 个节点上，链路不超过 {maximum} 条时运行流畅，这里有 {count} 条，可能要算好几分钟，并占用大量内存。',
  'warning.tcp-buffer-memory':
    '接收缓冲区按数据量计算，可容纳 {receiveBuffer} 字节。Linux 按报文段占用的内存计算，所以缓冲区里积压数据时，它通告的窗口会有所不同。',
  'warning.tcp-large-segments':
    '报文段长 {segmentBytes} 字节时，发送方会受初始接收窗口的限制。Linux 扩大这个窗口更快，可能提前一个往返传完。',
  'warning.too-few-replicas':
    'Viewstamped Replication 至少要三个副本才能承受一次崩溃，这里只有 {count} 个：崩溃的副本永远等不到多数副本的答复，此后再也无法提交。',
  'warning.no-servers': '{what} 没有服务器，任何请求都得不到答复。请在设置 "servers" 中指定。',
  'warning.named-but-absent': '设置中为 {nodes} 安排了 {what} 的角色，但那里没有运行 {what}。',
  'warning.server-not-linked': '{node} 到不了服务器 {server}：两者之间没有链路，也没有运行路由协议。',
  'warning.gossip-probe-timeout':
    'probeTimeout（{timeout}）不小于 probeInterval（{interval}），间接探测和 TCP 探测来不及回应，探测就已判为失败。',
  'warning.setting-ineffective': '没有“{needs}”时，{name} 不起作用。',
  'warning.setting-overruled': '{other} 是 {otherValue}，所以 {name}（{value}）不起作用。',
  'warning.setting-completed': '{other} 是 {otherValue}，所以 {name} 取 {value}。',
  'warning.setting-too-large': '相对于 {other}（{otherValue}），{name}（{value}）太大了。',
  'warning.timeout-too-short': '{name}（{value}）不大于 {other}（{otherValue}），没有故障也可能超时。',
  'warning.range-empty': '{name}（{value}）不大于 {other}（{otherValue}），这段时间就不再随机了。',
  'warning.weights-missing': '{name} 比 {other} 短：没有权重的服务器收不到请求。',
  'warning.roles-overlap': '{name} 和 {other} 里有同一个节点。',
  'warning.reads-wait': '关掉 {name} 后，每次选举完，读请求都要等到有写入提交才能得到回答。',
  'warning.etcd-refuses':
    '心跳间隔为 {otherValue} 时，etcd 不接受 {value} 的选举超时：它至少是心跳间隔的 5 倍，至多 50s。',
  'warning.timers-differ':
    '{a} 和 {b} 的 helloInterval 或 deadInterval 不一致，建立不了邻接关系（RFC 2328 第 10.5 节）。',
  'warning.link-in-no-area':
    '{a} 和 {b} 不同属任何区域，OSPF 不会使用它们之间的链路（这样的链路共 {count} 条）。没有写进“areas”的路由器或网段交换机属于区域 0。',
  'warning.terms-fall': 'Raft 不会产生 {node} 这样的日志：任期在索引 {index} 处从 {before} 降到了 {term}。',
  'warning.term-below-log': '{node} 的日志里有任期 {term} 的条目，所以它的 currentTerm 按 {term} 计。',
  'warning.paxos-quorum': 'quorum 为 {quorum}，超过了接受者总数 {count}，运行时按需要全部接受者处理。',
  'warning.impossible-acceptor':
    'Paxos 不会产生 {node} 这样的状态：accepted 和 value 要同时给出，一个提案编号只对应一个值，promised 不能小于 accepted。',
  'warning.no-neighbour': '{node} 和 {neighbour} 之间没有链路，涉及 {neighbour} 的路由或更新已略去。',
  'warning.pair-twice':
    '{from} 和 {to} 之间的链路写了两次，以后一次为准。两个方向开销不同时，请写成 { ends: [a, b], cost: 2, back: { cost: 9 } }。',
  'warning.unlinked-node': '没有链路连到节点“{node}”。请检查拼写，或在 nodes 中列出所有节点。',
  'warning.similar-node': '“{node}”和“{meant}”被当成了两个节点。请检查拼写，或在 nodes 中列出所有节点。',
  'warning.joined-node': '“{node}”被当成了一个节点的名字。名字和开销之间请用半角逗号：[B, C, 1]。',
  'warning.above-infinity': '距离达到 {infinity} 就算不可达，而场景里出现了 {cost}。可用设置项 infinity 提高上限。',
  'warning.late-round': 'rounds 是 {rounds}，所以第 {round} 轮的丢包不起作用。',
  'warning.beyond-infinity':
    'RIP 把不小于 {infinity} 的代价视为不可达，因此缺少这些路由，例如从 {from} 到 {to} 的代价是 {cost}。可以用设置“infinity”提高上限。',
  'warning.link-costs-ignored':
    'BGP 不看链路代价，而是优先选择最短的 AS 路径，路由的代价就是该路径的长度。打开设置“aigp”后才会累加链路代价（RFC 7311）。',
  'warning.unfinished': '系统还有错误，暂时无法运行。',
  'warning.no-roles':
    '没有给任何节点指定 {protocol} 中的角色，运行中可能什么都不发生。可以用这些设置指定节点：{roles}。',
  'warning.transport-without-parts': '"transport" 只管 "parts" 之间的调用，在这里不起作用。',
  'warning.haproxy-queue':
    '请求排队期间若有服务器出故障，真实的 HAProxy 分配空位的顺序可能不同，个别请求的等待时间会有出入。',
  'warning.messages-with-loss':
    '链路会丢包。调用会重传，但没有模拟 TCP 窗口的收缩，时延会偏低，p99 尤其明显。用 "transport: tcp" 可以如实模拟。',
  'warning.messages-too-large':
    '{bytes} 字节的响应是一次发出的，而 TCP 要分段发送并经过慢启动。用 "transport: tcp" 可以如实模拟。',
  'warning.one-region': '所有节点都在同一个地域，"links.between" 不起作用。',
  'warning.sliders': '滑块 {names} 没有对应的数值设置，已略去。',
  'warning.positions': '"positions" 中的 {names} 不是组件，已忽略。',
  'warning.key-step': '没有采用场景指定的关键步骤，因为这一步没有发生：{step}。每一步对应的事件都必须晚于上一步。',
  'warning.target': '事件 {id} 的 target {target} 不包含 do 所指的对象，已忽略。',
  'warning.suggestion': '建议的操作与场景不符，因此不显示按钮。{why}',
  'warning.late-events': '场景在 {until} 结束（"until"），有 {count} 项干预排在这之后。',
  'warning.guessed-workers': '推测：每台服务器的工作线程都足以应付记录中的负载；它在多大负载下饱和无从得知。',
  'warning.guessed-drawing':
    '各方框的角色是根据名称和形状推测的，每个箭头都按“每个请求调用一次”处理。如有不对，请在页面的卡片上更正，或修改 is 和 calls。',
  'warning.guessed-roles':
    '各容器的角色、它调用谁、是发布还是消费消息，都是根据镜像、启动命令、名称、端口、地址和依赖推测的。调用可能有遗漏，也可能多余：请在页面上或在 calls 下更正。要更正角色，请给容器加上标签 netsplit.role，取值为 service、balancer、cache、database、kafka、rabbitmq、mqtt 或 none。',
  'warning.selector':
    '“{name}”代表 Kubernetes 的 Service，或代理内部的一组上游。它在这里可以出故障，但不是真实系统的薄弱点。',
  'warning.guessed-routes':
    '推测：“{name}”后面是不同的程序，彼此不能顶替，请求由它们平分（“callShares”）。如果它们互为副本，请给它加上标签 netsplit.role: balancer。',
  'warning.guessed-deliveries': '推测：抓包中没有发给某个订阅者的消息，模型仍按它的订阅向它投递。',
  'warning.guessed-proxy': '推测：发生在另一个程序处理请求期间的回环调用，是由那个程序发出的。',
  'warning.guessed-causes': '推测：每次调用由哪个请求引起。数据包里没有这项信息，只有请求很少重叠时才能凭时间判断。',
  'warning.deployed': '实例数取自部署清单：{names}。',
  'warning.not-deployed': '部署清单中没有 {names} 对应的工作负载，它们沿用记录中的实例数。',
  'warning.guessed-work': '推测：没有记录到响应或确认的地方，处理时间按 1 ms 计。',
  'warning.guessed-rate': '推测：只在一个时刻出现过的客户端，按每秒一个请求计。',
  'warning.guessed-groups': '根据投递情况推测：消费者订阅了什么，以及哪些消费者共用一个队列或消费组。',
  'warning.guessed-producer': '推测：有些消息只记录到投递、没有记录到发布者，因此补上了组件 "producer"。',
  'warning.program-absent': '{protocol} 的设置提到了 {nodes}，但那里没有运行 {protocol}。',
  'warning.program-without-tcp':
    '{nodes} 上没有承载 {protocol} 的 "tcp" 进程，消息按数据报发送：不会重传，连接断开也无人察觉。',
  'warning.no-producer': '没有人通过 {protocol} 发布消息："producers" 里没有任何客户端。',
  'warning.rabbitmq-refused': 'RabbitMQ 会拒绝 {what}（位于 {where}）。模拟继续进行，但结果不代表 RabbitMQ 的行为。',
  'warning.rabbitmq-needs': 'RabbitMQ 会拒绝声明 {where}：一个参数缺少它所依赖的另一个参数（{what}）。',
  'warning.rabbitmq-unsimulated': 'RabbitMQ：{what}（位于 {where}）未被模拟，运行时将忽略它。',
  'warning.rabbitmq-pattern': 'RabbitMQ 策略 {where} 的 {what} 无效或匹配代价过高，这条策略不会生效。',
  'warning.rabbitmq-policy-skipped': '对于 {where}，RabbitMQ 会跳过整条策略 {what}：这种队列不支持其中的键。',
  'warning.rabbitmq-overflow': '仲裁队列不支持 {what}：{where} 改为丢弃队首。',
  'warning.rabbitmq-no-such-exchange': '{where} 引用了交换机 {what}，但它不存在。',
  'warning.rabbitmq-no-such-queue': '{where} 引用了队列 {what}，但它不存在。',
  'warning.rabbitmq-no-such-vhost': '虚拟主机 {what} 不存在，{where} 无法连接。',
  'warning.rabbitmq-no-such-broker': '{where} 引用的节点 {what} 不在 RabbitMQ 的 "brokers" 之中。',
  'warning.rabbitmq-vhost-guessed': '虚拟主机 / 中没有队列，因此 {where} 使用 {what}。可用设置 "vhost" 另行指定。',
  'warning.rabbitmq-no-broker': '{where} 没有可连接的 RabbitMQ：设置 "{what}" 中没有运行它的节点。',
  'warning.rabbitmq-not-running': '{where} 被列为节点、生产者或消费者，却没有运行协议 {what}。',
  'warning.rabbitmq-broker-as-program':
    '{where} 在 RabbitMQ 的 "{what}" 之中，因此既不发布也不消费。请为程序单独安排一个节点。',
  'warning.rabbitmq-no-tcp': '{where} 上没有承载 rabbitmq 的 {what} 进程：丢失的数据不会重传，连接也不会断开。',
  'warning.paxos-no-proposer':
    '只有 {proposers} 可以提议，{nodes} 的值会转交过去。要让节点自己提议，请把它列入 "proposers"。',
  'warning.rabbitmq-no-raft':
    '集群中的仲裁队列需要在 {where} 上运行 {what} 进程，并设置 "stateMachine": "rabbitmq"。这样的节点不过半，队列就无法存储和投递消息。',
  'warning.rabbitmq-unread': '{where} 的消息会进入队列 {what}，但没有程序读取它。',
  'warning.rabbitmq-unroutable': '{where} 发布的、路由键为 {what} 的消息到不了任何队列，会被丢弃。',
  'warning.rabbitmq-too-large':
    '{where} 的消息超过了 max_message_size（{what} 字节）：RabbitMQ 不会存储它们，而是关闭信道。',
  'warning.rabbitmq-priority-ignored':
    '队列 {where} 忽略消息的 {what}：经典队列需要设置 x-max-priority，仲裁队列需要 RabbitMQ 4。',
  'warning.rabbitmq-priority-clamped': '队列 {where} 把高于 x-max-priority 的优先级都当作 {what}。',
  'warning.rabbitmq-no-effect': 'RabbitMQ：{where} 设置了“{other}”，因此“{what}”不起作用。',
  'warning.rabbitmq-whole-seconds': 'AMQP 以整秒协商 {what}，真实的客户端无法使用 {where} 的取值。',
  'warning.rabbitmq-consumer-timeout':
    'RabbitMQ 每分钟才检查一次 consumer_timeout，因此关闭信道会比 {where} 按 {what} ms 模拟的更晚。',
  'warning.kafka-too-low': 'Kafka 不接受 {name} = {value}：最小为 {limit}（{because}）。本次运行仍使用这个值。',
  'warning.kafka-too-high': 'Kafka 不接受 {name} = {value}：最大为 {limit}（{because}）。本次运行仍使用这个值。',
  'warning.kafka-topic-name':
    'Kafka 不接受主题名“{topic}”：名称由 1 到 249 个 ASCII 字母、数字、点、下划线或连字符组成。',
  'warning.kafka-topic-twice': '“topics”里 {topic} 出现了两次，本次运行使用第一项。',
  'warning.kafka-replication-factor':
    '只有 {brokers} 个 broker，Kafka 无法按 {name} = {replicas} 创建 {topic}（INVALID_REPLICATION_FACTOR）。本次运行在每个 broker 上各放一个副本。',
  'warning.kafka-min-insync-replicas':
    '{topic} 要求 {needed} 个同步副本，却只有 {replicas} 个副本。本次运行与 Kafka 4.0 一样按实际副本数计算；更早的版本会拒绝所有 acks=all 的写入。',
  'warning.kafka-idempotence': 'Kafka 不允许 enable.idempotence = true 与 {setting} 同时使用。本次运行不启用幂等。',
  'warning.kafka-transactions-need-idempotence':
    '未启用幂等的生产者不能设置 transactional.id，Kafka 会拒绝。本次运行中，它的记录写在事务之外。',
  'warning.kafka-delivery-timeout-raised':
    '与 Kafka 一样，delivery.timeout.ms 从默认值提高到 {limit}（linger.ms + request.timeout.ms）。',
  'warning.kafka-backoff-capped':
    '生产者的重试间隔上限是 1000 ms（retry.backoff.max.ms），达不到 retry.backoff.ms 设定的 {value} ms。',
  'warning.kafka-record-too-large':
    '发往 {topic} 的记录有 {bytes} 字节，超过 {name} = {limit}，会因 RecordTooLargeException 而失败。',
  'warning.kafka-record-over-segment':
    '发往 {topic} 的记录有 {bytes} 字节，超过日志段的 {limit} 字节。Kafka 会拒绝（RECORD_LIST_TOO_LARGE），本次运行仍然接受。',
  'warning.kafka-no-key': '{topic} 启用了压实，不接受没有键的消息。请设置“messageKeys”。',
  'warning.kafka-other-protocol': 'group.protocol = {protocol} 时，Kafka 不允许设置 {name}。本次运行忽略这项设置。',
  'warning.kafka-no-broker': '没有节点运行 Kafka broker，消息无法投递。请在“brokers”里列出 broker。',
  'warning.kafka-no-raft':
    'Kafka 没有控制器：没有节点运行 "stateMachine": "kafka" 的 raft。领导者永远不会更换，重启的 broker 也无法恢复服务。',
  'warning.kafka-outside-raft':
    '{nodes} 收不到 Kafka 的元数据日志。每个 broker 和控制器都要运行 raft，并列入它的“voters”或“learners”。',
  'warning.kafka-voter-no-controller':
    'Raft 由 {nodes} 领导时，Kafka 没有控制器。每个投票节点都要运行 kafka，并列入“controllers”或“brokers”。',
  'warning.kafka-controller-no-voter':
    '{nodes} 列在“controllers”里，却不在 raft 的“voters”里，永远不会成为活跃控制器。',
  'warning.kafka-not-running': '{nodes} 被指定了 Kafka 角色，但没有运行 kafka，或它自己的设置里没有这个角色。',
  'warning.kafka-broker-and-client': '{nodes} 是 Kafka 的 broker 或控制器，不会生产或消费消息。请给客户端单独的节点。',
  'warning.kafka-no-bootstrap': '{nodes} 的设置里“brokers”为空，客户端找不到集群。',
  'warning.kafka-unread-topic': '没有消费者读取主题 {topic}：消息只会存下来，不会被处理。',
  'warning.kafka-unwritten-topic': '没有程序写入主题 {topic}：它的消费者收不到消息。',
  'warning.kafka-unknown-topic':
    '主题 {topic} 不存在，而 auto.create.topics.enable 为 false。请把它加入 broker 的“topics”。',
  'warning.kafka-reads-own-output': '{nodes} 的“output”正是它自己读取的主题，每条消息都会引出下一条，永不停止。',
  'warning.kafka-shared-id':
    '{nodes} 的 {name} 都是“{value}”，会互相隔离。请各用一个；值里的 {placeholder} 代表所在节点。',
  'warning.kafka-no-group': 'group.id 为空时，Kafka 不允许订阅。本次运行把它当作一个组名。',
  'warning.kafka-mixed-protocols':
    '消费者组 {group} 混用了两种 group.protocol。Kafka 会在线迁移这样的组，这里没有模拟：后加入的那种协议的成员会失败。',
  'warning.kafka-mixed-strategies':
    '{group} 的成员使用不同的 partition.assignment.strategy。Kafka 会拒绝后加入的成员（INCONSISTENT_GROUP_PROTOCOL）；本次运行采用组内领导者的策略。',
  'warning.kafka-unused-transactional-id': 'transactional.id 没有生效：只有设置了“output”的消费者才模拟事务。',
  'warning.kafka-not-on-broker': '{name} 是 Kafka broker 的设置，只设在客户端上的值不会生效。',
  'warning.kafka-not-on-producer': '{name} 是 Kafka 生产者的设置，只设在其他节点上的值不会生效。',
  'warning.kafka-not-on-consumer': '{name} 是 Kafka 消费者的设置，只设在其他节点上的值不会生效。',
  'warning.kafka-servers-differ':
    'Kafka 的各个 broker 和控制器的 {name} 不一致，对集群的认识也就不同，运行结果没有意义。请使用相同的值。',
  'warning.zookeeper-server-twice': '"servers" 和 "observers" 中重复列出了 {nodes}，ZooKeeper 会拒绝这样的配置。',
  'warning.zookeeper-no-server': '"connectTo" 中的 {nodes} 既不是服务器也不是观察者，连接它会失败。',
  'warning.zookeeper-timeout-bounds':
    'minSessionTimeout（{minimum}）大于 maxSessionTimeout（{maximum}），ZooKeeper 会拒绝启动。这里所有会话都取 {maximum}。',
  'warning.zookeeper-session-timeout':
    '客户端请求的会话超时是 {asked}，实际得到 {granted}：ZooKeeper 把它限制在 minSessionTimeout（{minimum}）和 maxSessionTimeout（{maximum}）之间，默认是 2 到 20 个 tick。',
  'warning.zookeeper-path': 'ZooKeeper 不接受路径 "{path}"，程序因此不会开始工作。路径应形如 /locks/export。',
  'warning.zookeeper-storage': '没有程序会写入存储 {storage}：只有 "recipe" 为 "lock" 或 "leader" 时才用到它。',
  'warning.zookeeper-request-ignored': '发给 {nodes} 的请求会被忽略：只有 ZooKeeper 客户端接受请求。',
  'warning.zookeeper-system-nodes':
    '没有模拟动态重配置和配额：/zookeeper/config 和 /zookeeper/quota 在这里只是普通节点。',
  'warning.zookeeper-without-tcp':
    '{nodes} 上没有承载 "zookeeper" 的 "tcp" 进程，丢失的消息不会重传，连接关闭也无从察觉。',
  'warning.zookeeper-no-clients': '没有客户端执行 "{recipe}"：ZooKeeper 只运行在服务器和存储上。',
  'warning.consul-session-ttl':
    '除非服务器把 session_ttl_min 从 10 s 调低，Consul 会拒绝 {ttl} 的会话 TTL。本次运行假定已经调低。',
  'warning.consul-check-interval': 'Consul 会把 {interval} 的检查间隔提高到下限 1 s，本次运行也是如此。',
  'warning.consul-key': '键 "{key}" 以斜杠开头，Consul 的客户端会拒绝它。本次运行照原样使用。',
  'warning.consul-server-reads': '{nodes} 同时列为服务器和查询方。这里它只作为服务器，不发起查询。',
  'warning.consul-without-raft':
    'Consul 的每台服务器都要运行 stateMachine 为 "consul" 的 "raft"。{nodes} 上没有，只能用空目录回答 stale 读。',
  'warning.consul-raft-elsewhere':
    '{nodes} 运行着 Consul 的 Raft，却不在 Consul 的 "servers" 中：它当领导者时，请求得不到答复。',
  'warning.consul-without-gossip':
    'Consul 的每个节点都要运行 "above" 为 "consul" 的 "gossip"。{nodes} 上没有，故障的机器可能一直在目录中显示为健康。',
  'warning.consul-no-instances': 'Consul 的节点全是服务器或查询方，没有服务注册，也没有人争锁。',
  'warning.consul-request-ignored': '发给 {nodes} 的请求会被忽略：只有实例上的服务才会故障或恢复。',
  'warning.mqtt-no-broker': '{nodes} 永远连不上："broker" 指定的节点没有运行 MQTT broker。',
  'warning.mqtt-broker-as-client': '{node} 是 MQTT broker，不会发布或订阅。客户端需要单独的节点。',
  'warning.mqtt-needs-5': '"{setting}" 需要 "protocolVersion" 为 5，这里被忽略。',
  'warning.mqtt-whole-seconds': 'MQTT 和 mosquitto 的 "{setting}" 只能是整秒。本次运行按原值计算。',
  'warning.mqtt-session-ends': '在 MQTT 5 中，只要 "sessionExpiryInterval" 为 0，"clean": false 就保留不了会话。',
  'warning.mqtt-will-delay': '会话一过期遗嘱就会发布，等不到 "willDelayInterval" 结束。',
  'warning.mqtt-will-unused': '只有生产者才有遗嘱，"willTopic" 被忽略。',
  'warning.mqtt-autosave': '"persistence" 未开启，"autosave_interval" 被忽略。',
  'warning.mqtt-filter':
    '"{filter}" 不是合法的主题过滤器，订阅不会生效：+ 和 # 必须独占一级，# 只能在最后，共享订阅写作 $share/组名/过滤器。',
  'warning.mqtt-topic': '"{topic}" 不是合法的主题：不能为空，也不能含通配符。客户端使用它时，broker 会断开连接。',
  'warning.mqtt-reserved-topic':
    'mosquitto 保留了 $SYS 和 $share，会丢弃客户端发布到 "{topic}" 的消息。本次运行仍会投递。',
  'warning.mqtt-unread': '没有订阅与主题 "{topic}" 匹配，这些消息无人接收。',
  'warning.mqtt-same-client-id': '{nodes} 使用同一个 clientId "{id}"，后连上的会把先连上的挤下线。',
  'warning.mqtt-loop': '{node} 订阅了自己发布到 "{topic}" 的结果，每条消息都会引出下一条，永不停止。',
  'warning.mqtt-backlog':
    '{node} 会积压约 {count} 条消息，模拟中全部留在内存里。真实客户端若在此期间停止读取，TCP 缓冲区和 "max_queued_messages" 都容纳不下的消息会被 mosquitto 丢弃。',
  'warning.mqtt-shared-not-saved':
    'mosquitto 2.0.20 不保存共享订阅：重启后会话虽然恢复，共享订阅却没有了。本次运行按标准予以保留；开启 "mosquittoQuirks" 则与 mosquitto 一致。',
  'warning.mqtt-will-on-takeover':
    '新连接接管并延续会话时，mosquitto 2.0.20 不发布遗嘱。本次运行按标准发布；开启 "mosquittoQuirks" 则与 mosquitto 一致。',
  'warning.zeromq-option': '"{setting}" 被忽略：libzmq 只在 {pattern} 模式下接受它。',
  'warning.zeromq-uncorrelated':
    '开启 REQ_RELAXED 而不开启 REQ_CORRELATE 时，迟到的应答会被当成最新请求的应答。指标 answersMismatched 统计这种情况。',
  'warning.zeromq-rep-race':
    'SNDHWM 为 1 时，REP 若在上一个应答发出之前就读到下一个请求，会丢弃对它的应答。模拟中排队的请求总是如此；在 libzmq 中这取决于线程竞争。',
  'warning.zeromq-sndbuf-small':
    'Linux 会把 SNDBUF 提高到 {least} 字节，本次运行也是如此。设为 -1 则由 Linux 自动调整。',
  'warning.zeromq-sndbuf-large':
    'Linux 会把 SNDBUF 限制在 net.core.wmem_max 以内，多数系统上是 {most} 字节。本次运行假定该上限已调高。',
  'warning.zeromq-workers': '"workers" 被忽略：{pattern} 模式下不模拟位于生产者和消费者之间的程序。',
  'warning.zeromq-both': '{nodes} 既是生产者又是消费者，这里只会发送。先接收再发送的程序应写在 "workers" 里。',
  'warning.zeromq-alone':
    '{nodes} 与任何 ZeroMQ 套接字都没有连接。请检查 "producers"、"consumers"、"workers" 和 "binds"。',
  'warning.zeromq-unnamed': '{nodes} 也运行 ZeroMQ，但不在 "producers" 和 "consumers" 之中。这样的节点会充当消费者。',
  'warning.zeromq-unmatched': '"messageKeys" 里没有哪个键以 {nodes} 的 SUBSCRIBE 前缀开头，那里收不到任何消息。',
  'warning.zeromq-request': '发给 {node} 的请求 "{request}" 被忽略：只有生产者能发送，只有 SUB 套接字能订阅。',
  'warning.zeromq-sockets':
    '{nodes} 的套接字（{sockets}）不属于同一种模式。这样的组合无法正确模拟，libzmq 也大多会拒绝。',
  'warning.zeromq-backlog':
    '{node} 会积压约 {count} 条消息，模拟的 TCP 最多缓存 32 MiB。Linux 给慢速接收方的缓冲区小得多，真实的发送方会更早丢弃或阻塞。请设置 "tcp" 的 "receiveBuffer"，例如 131072。',

  'warning.drawio-pages': '只读取了第一页 {page}，另有 {count} 页未读。',
  'warning.drawio-unconnected': '有 {count} 条线没有连接两个图形，已略过。',
  'warning.drawio-loose': '有 {count} 个线端没有吸附到图形上，按它碰到的图形计。',
  'warning.drawio-numbers': '有 {count} 个数字只是写在线旁，已当作最近一条线的标签，请核对。',
  'warning.graph-alike': '{one} 和 {other} 只有大小写或空格不同，但按两个节点读取。这样的名称共 {count} 对。',
  'warning.graph-lines': '有 {count} 行不属于这个图，已略过，最早的是第 {line} 行。',
  'warning.matrix-unnamed': '按邻接矩阵读取，节点从 0 开始编号。',
  'warning.matrix-or-list': '按节点 0、1、2 的邻接矩阵读取。如果这三行是三条边，请在前面加一行 source,target,weight。',
  'warning.matrix-large': '矩阵中的 {value} 按“没有链路”处理。',
  'warning.matrix-zero': '矩阵另有表示“没有链路”的记号，因此对角线以外的 0 是代价为 0 的链路。',
  'warning.edge-list-ends': '第一行按列名读取，{source} 和 {target} 是边的两个端点。',
  'warning.edge-list-wide': '这 {count} 列没有列名：前两列按边的端点读取，第三列按权重读取。',
  'warning.edge-list-counts': '从第 {line} 行起的数字（{counts}）按图的规模读取，其后有 {edges} 条边。',
  'warning.cost-unused': '每条链路的代价都是 1，没有使用 {names} 中的数字；加上 --cost {option} 即可使用。',
  'warning.cost-incomplete': '{attribute} 不能用作代价：边 {link} 的这一项不是数字。',
  'warning.cost-negative':
    '{attribute} 不能用作代价：边 {link} 的值是 {value}。负代价要用 Bellman–Ford 算法，见场景 algorithm-bellman-ford；这里链路的代价不能小于 0。',
  'warning.no-directions': '文件声明它的边是无向的，--directed 不起作用。',
  'warning.read-directed': '有 {count} 条边没有反向边，按单向使用；加上 --undirected 可按双向使用。',
  'warning.both-ways': '有 {count} 条边没有反向边，按双向使用；加上 --directed 则按单向使用。',
  'warning.one-way-ignored': '{names} 会把 {count} 条单向链路按双向使用；只有 Dijkstra 算法遵循箭头方向。',
  'warning.trace-columns':
    '到达记录中没有用到的列：{names}。只读取 time、key 和 work 三列；要使用某一列，请改成这些名字。',
  'warning.drawio-stray': '有 {count} 个数字不属于任何一条线，没有使用。',
  'warning.matrix-numbered': '第一行和第一列按节点编号读取。',
  'warning.history-lines': '日志中有 {read} 行读作客户端的操作。其余 {count} 行已略过，最早的是第 {line} 行。',
  'warning.har-read':
    '从 HTTP 归档读到 {requests} 个请求、{messages} 条 WebSocket 消息。HTTP 一律按 HTTP/1.1 显示；时延按最快一次建连耗时的一半估算。',
  'warning.har-masked': '查询参数、Cookie、大部分头部和全部正文已被遮盖。',
  'warning.har-no-traffic': '来自缓存或没有主机的条目已略去（{count} 个）。',
  'warning.har-no-delay': '没有记录到建连的主机，时延按 0 计（{count} 台）。',
  'warning.har-sizes': '没有传输大小的响应按内容大小计（{count} 个）。',
  'warning.log-read': '从日志读到 {events} 个事件，根据向量时钟推断出 {messages} 条消息。',
  'warning.log-executions': '日志里有 {count} 次执行，依次显示。',
  'warning.log-lines': '不属于任何事件的行已略去（{count} 行）。',
  'warning.log-missing': '时钟里计入了日志中没有的事件（{count} 个），因此可能缺少一些消息。',
  'warning.spans-read':
    '从 {format} 文件读到 {spans} 个 span、{traces} 条 trace，服务之间的调用和消息共 {calls} 次。经过采样的 trace 只反映部分负载。',
  'warning.spans-latest': '最多读取 {maximum} 个 span，因此只保留了最新的 trace，更早的 {count} 条已略去。',
  'warning.spans-left-out': '重复的、没有时间的或以自己为祖先的 span 已略去（{count} 个）。',
  'warning.spans-masked':
    'span 名称里的字符串、长数字和令牌已隐去（{count} 个），只在这些地方不同的 span 算作同一个接口。形似普通单词的机密无法识别，分享前请检查名称。',
  'warning.spans-unended': '有 {count} 条 trace 的首个 span 没有有效的结束时间，耗时按 0 计。',
  'warning.spans-no-status': '有 {count} 行没有 HTTP 状态码，无从知道多少请求失败，因此不给出可靠性。',
  'warning.spans-unit': '日志没有说明 {name} 的单位，这里按毫秒读取。可把字段改名为 duration_ms 或 duration_s 来指明。',
  'warning.spans-orphans': '父 span 不在文件里的 span 各自作为一条 trace 的起点（{count} 个）。',
  'warning.spans-skewed': '落在调用方 span 之外的 span 按时钟偏差做了平移（{count} 个）。',
  'warning.pauses': '超过一天的间隔已缩短为一分钟（{count} 处）。',
  'warning.log-steps': '带向量时钟的日志只记录事件的因果顺序，不记录时刻，所以这里的时间只是步数。',
  'warning.capture-cut-off': '文件在一个数据包中间结束，只读到那里为止。',
  'warning.capture-read': '已解析的消息：{names}。',
  'warning.capture-data': '有 {count} 字节未能解析（{names}）；可以用“解码为”或 --decode-as 指定端口的协议。',
  'warning.capture-guessed': '部分连接在抓包前就已建立，协议是推断出来的：{names}。',
  'warning.capture-gaps': '抓包漏掉了 TCP 流中的 {count} 字节。',
  'warning.capture-truncated': '有 {count} 个数据包被截断，只抓到了开头。',
  'warning.capture-incomplete': '有 {count} 条消息缺少字节，只能解析开头。',
  'warning.capture-malformed': '有 {count} 条消息格式有误或暂不支持，只解析了一部分（{names}）。',
  'warning.capture-unfinished': '未能建立的连接和没有结束的响应共 {count} 个。',
  'warning.capture-unused-ports': '端口 {names} 上没有数据包，“解码为”或 --decode-as 对其不起作用。',
  'warning.capture-fragments': '有 {count} 个 IP 数据报缺少分片，没有解析。',
  'warning.capture-tunnels': '隧道（{names}）里的数据包按内层地址显示。',
  'warning.capture-duplicates': '在多处抓到的同一个包只算一次（{count} 个）。',
  'warning.capture-not-ip': '另有 {count} 个不是 IP 的包没有显示。',
  'warning.capture-pauses': '有 {count} 处超过一天的停顿，已缩短为一分钟。',
  'warning.capture-selected': '文件共有 {all} 个数据包，选取了其中 {count} 个。',
  'warning.capture-estimated': '时延和丢包是根据应答估算的。',
  'warning.capture-saved-whole': '保存这次运行时会带上整个文件，包括没有选中的数据包。',
  'warning.one-way-edge': '文件里有 1 条单向边，这里按双向使用；加上 --directed 则按单向使用',
  'warning.one-way-edges': '文件里有 {count} 条单向边，这里都按双向使用；加上 --directed 则按单向使用',
  'warning.code-impure':
    '同一次运行重复一遍，算法的行为却变了：它在状态之外保存了变量。后退、查找缺陷和分享链接都无法重现同一次运行。',
  'warning.code-unknown-bug': 'self.bug 读取的“{what}”没有在 bugs 里声明，所以总是关闭。已声明：{declared}。',
  'warning.code-unportable':
    '第 {line} 行调用了 {what}，它的结果因 JavaScript 引擎而异：作为模块运行和在沙箱里运行，摘要可能不同。',
};
