import { atPlaces } from './placed.ts';
import type { Placed, Plain } from './text.en.ts';

/** 给进来的东西哪里不对。`{name}` 是空位；英文句子在 `text.en.ts`。 */

const placed: Placed = {
  'graph.duplicate-node': '有两个节点的 id 都是 {id}，每个节点要有自己的 id',
  'graph.long-id': 'id {id} 超过了 {maximum} 个字符',
  'graph.unknown-end': '从 {source} 到 {target} 的边指向节点 {id}，文件里没有这个节点',
  'graph.unknown-end-nearest':
    '从 {source} 到 {target} 的边指向节点 {id}，文件里没有这个节点（你是想写 {nearest} 吗？）',
  'graph.cost-missing': '边 {link} 没有 {attribute}；用作代价的属性，每条边都必须有',
  'graph.cost-bad': '边 {link} 的 {attribute} 是 {value}；代价必须是不小于 0 的数',
  'graph.cost-whole':
    '边 {link} 的 {attribute} 是 {value}；这个协议的代价是 1 到 65535 的整数，可用 --cost-divide N 相除并取整',
  'graph.cost-large': '边 {link} 的 {attribute} 是 {value}；这个协议的代价最大为 65535，可用 --cost-divide N 把它变小',
  'graphml.root': '最外层的元素是 {tag}，应当是 <graphml>',
  'graphml.no-graph': '<graphml> 里没有 <graph>',
  'graphml.two-graphs': '这里出现了第二个 <graph>；一个文件只读一个图',
  'graphml.hyperedge': '<hyperedge> 连接了两个以上的节点；请改用 <edge>',
  'graphml.attribute-missing': '<{tag}> 缺少 {attribute}',
  'node-link.id': '这里是 {found}，应当是一个 id：文本或数字',
  'gml.two-graphs': '这里出现了第二个图；一个文件只读一个图',
};

const plain: Plain = {
  'file.too-large': '文件有 {bytes} 字节，最多可以读取 {maximum} 字节。',
  'file.too-large-to-write': '文件会超过 {maximum} 字节。',
  'parts.name': '名称 {part} 含有 / # + * 之一，这些字符用于主题和箭头；请换一个名称',
  'parts.unknown': '{part} 指向 {name}，但没有这个组件；现有组件：{known}',
  'parts.arrow': '{part} 不能写“{arrow}: {name}”，因为 {name} 的类型是 {kind}；可用的类型：{kinds}',
  'parts.no-topic': '{part} 写的是 {text}；这里应是组件名，publishes 和 consumes 之后也可以写“组件/主题”',
  'parts.cycle': '{part} 直接或间接地调用了自己，请求永远不会结束',
  'parts.one-broker': '{part} 是 {first} 之外的第二个消息代理；一个系统只能有一个，主题数不限（{first}/主题）',
  'parts.one-raft': '{part} 和 {first} 都要运行 Raft，而一个系统只能有一个 Raft 集群',
  'parts.one-replicated': '{part} 和 {first} 都有副本，而一个系统只能有一个带副本的数据库',
  'parts.one-queue': '{part} 只能消费一个队列或主题过滤器；请用通配符，或再加一个服务',
  'parts.two-routers': '{part} 连到了路由器 {routers}；一个组件只能连一台路由器',
  'parts.no-servers': '负载均衡器 {part} 没有后端；请写“calls: 服务名”',
  'parts.weights': '{part} 有 {servers} 台后端，却写了 {weights} 个权重',
  'parts.node-twice': '{part} 的节点 {node} 与另一个组件的节点重名；请给其中一个改名',
  'warning.parts-idle': '{part} 收不到请求：系统里没有客户端。',
  'warning.parts-unused': '{part} 收不到请求：没有组件调用它或向它发布消息。',
  'warning.parts-nothing': '{part} 既不调用也不发布，它的请求没有去处。',
  'warning.parts-workers':
    '{part} 的每个实例只用得上 {workers} 个工作线程中的 {slots} 个：每个 Kafka 分区或 MQTT 订阅同时只处理一条消息，RabbitMQ 则不超过 prefetch。',
  'warning.parts-fan-out': '{part} 的扇出是 {fanOut}，但最多只能同时调用 {instances} 个实例。',
  'warning.parts-unread': '{part} 消费主题 {topic}，但没有组件向它发布消息。',
  'warning.parts-setting': '没有“{needs}”，{part}.{name} 不起作用。',
  'file.empty': '文件是空的。',
  'file.encoding-unknown': '文件声明的编码是 {encoding}，不支持这种编码；请另存为 UTF-8。',
  'file.encoding-broken':
    '第 {line} 行第 {column} 列：这些字节不符合 {encoding} 编码，文件使用的是其他编码；请另存为 UTF-8。',
  'file.packed': '这个文件是压缩文件（{format}）；请先解压，或者另存为文本，表格请存为 CSV。',
  'file.graphviz': '这是 Graphviz 文件，无法直接读取；请用 Graphviz 把它转换成 GML：gv2gml FILE。',
  'file.unknown-format':
    '不支持这种文件格式：图可以用 GraphML（.graphml）、GEXF（.gexf）、GML（.gml）或 node-link JSON（.json），场景用 YAML 或 JSON，录像用 JSON。',
  'file.runs': '这个文件包含从场景总览导出的全部运行；请在页面里打开它，再单独保存需要的那一次。',
  'file.no-graph': '这个文件的类型是 {kind}，这里需要的是图文件：GraphML、GML 或 node-link JSON。',
  'file.no-scenario': '这个文件的类型是 {kind}，这里需要的是场景。',
  'file.no-recording': '这个文件的类型是 {kind}，这里需要的是录像。',
  'file.unknown-document':
    '这份 JSON 既不是图（"nodes" 加 "links" 或 "edges"），也不是场景（"version"、"topology" 等），也不是录像（"netsplit"）。',

  'har.entry': 'HTTP 归档的第 {number} 条记录缺少 "startedDateTime"，或者请求缺少 "url"。',
  'har.empty': 'HTTP 归档里没有记录，没有可以显示的内容。',
  'shiviz.clock': '第 {line} 行：{host} 的时钟是 {found}；其中应当有 {host} 自己的事件计数。',
  'capture.no-setting': '抓包文件里没有成对的请求和响应，没有可以模拟的内容。',
  'capture.damaged': '抓包文件在第 {packet} 个包处损坏（文件的第 {offset} 字节）：该位置不是有效数据包的开头。',
  'capture.unpacked': '文件解压后超过了 {maximum} 字节的上限；可以用 editcap -r 保存抓包的一部分。',
  'capture.too-many': '抓包文件里的数据包超过 {maximum} 个；可以用 Wireshark 或 editcap -r 只保存其中一部分。',
  'capture.too-long':
    '抓包文件的首尾两个包相隔 {days} 天，最多只能显示 {maximum} 天；可以用 Wireshark 或 editcap -A 去掉时间有误的包。',
  'capture.no-packets': '抓包文件里没有 IP 数据包，没有可以显示的内容。',
  'capture.link': '不支持这种链路类型（{link}）；支持以太网、Linux cooked、环回和原始 IP。',
  'capture.hosts':
    '抓包文件里有 {count} 台主机、{links} 对通信双方；最多显示 {maximum} 台和 {maximumLinks} 对。可以在 Wireshark 中过滤后只保存一部分。',
  'capture.fixed': '这是抓包记录，已经发生的事件无法修改。',

  'xml.broken': '第 {line} 行第 {column} 列：XML 格式错误。解析器报告：{detail}',
  'xml.ends-early': 'XML 在 </{tag}> 之前就结束了，文件不完整。',
  'xml.refused': '无法读取这份 XML：{detail}。',
  'xml.no-element': 'XML 里没有任何元素，应当有 <graphml>。',
  'xml.two-roots': '第 {line} 行第 {column} 列：出现了第二个最外层元素 <{tag}>；一份 XML 只能有一个。',

  'gexf.no-graph': '<gexf> 里没有 <graph>。',
  'gml.key': '第 {line} 行第 {column} 列：这里是 {found}，应当是一个名字或右方括号。',
  'gml.value': '第 {line} 行第 {column} 列：这里是 {found}，应当是数字、带引号的文本或左方括号。',
  'gml.text': '第 {line} 行第 {column} 列：从这里开始的文本没有右引号。',
  'gml.ends-early': '第 {line} 行第 {column} 列：GML 提前结束了。',
  'gml.no-graph': '这个 GML 里没有图；应当有 graph [ … ]。',

  'json.expected-value': '第 {line} 行第 {column} 列：这里是 {found}，应当是一个值。',
  'json.expected-key': '第 {line} 行第 {column} 列：这里是 {found}，应当是双引号里的名字。',
  'json.expected-colon': '第 {line} 行第 {column} 列：这里是 {found}，应当是冒号。',
  'json.expected-comma-or-brace': '第 {line} 行第 {column} 列：这里是 {found}，应当是逗号或右花括号。',
  'json.expected-comma-or-bracket': '第 {line} 行第 {column} 列：这里是 {found}，应当是逗号或右方括号。',
  'json.expected-end': '第 {line} 行第 {column} 列：这里是 {found}，文件到此应当结束。',
  'json.in-text': '第 {line} 行第 {column} 列：文本里出现了 {found}；换行要写成 \\n，制表符写成 \\t，反斜杠写成 \\\\。',
  'json.ends-early': '第 {line} 行第 {column} 列：JSON 不完整，提前结束了。',
  'json.too-deep': '第 {line} 行第 {column} 列：括号嵌套超过了 {maximum} 层。',

  'warning.many-nodes': '{what} 在 {maximum} 个节点以内运行流畅，这里有 {count} 个，可能要算好几分钟，并占用大量内存。',
  'warning.many-links':
    '{what} 在 {nodes} 个节点上，链路不超过 {maximum} 条时运行流畅，这里有 {count} 条，可能要算好几分钟，并占用大量内存。',
  'warning.tcp-buffer-memory':
    '接收缓冲区按数据量计算，可容纳 {receiveBuffer} 字节。Linux 按报文段占用的内存计算，所以缓冲区里积压数据时，它通告的窗口会有所不同。',
  'warning.tcp-large-segments':
    '报文段长 {segmentBytes} 字节时，发送方会受初始接收窗口的限制。Linux 扩大这个窗口更快，可能提前一个往返传完。',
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
  'warning.rabbitmq-no-raft':
    '集群中的仲裁队列需要在 {where} 上运行 {what} 进程，并设置 "stateMachine": "rabbitmq"。这样的节点不过半，队列就无法存储和投递消息。',
  'warning.rabbitmq-unread': '{where} 的消息会进入队列 {what}，但没有程序读取它。',
  'warning.rabbitmq-unroutable': '{where} 发布的、路由键为 {what} 的消息到不了任何队列，会被丢弃。',
  'warning.rabbitmq-too-large':
    '{where} 的消息超过了 max_message_size（{what} 字节）：RabbitMQ 不会存储它们，而是关闭信道。',
  'warning.rabbitmq-priority-ignored':
    '队列 {where} 忽略消息的 {what}：经典队列需要设置 x-max-priority，仲裁队列需要 RabbitMQ 4。',
  'warning.rabbitmq-priority-clamped': '队列 {where} 把高于 x-max-priority 的优先级都当作 {what}。',
  'warning.rabbitmq-no-effect': 'RabbitMQ：{what} 同时使用时，前一项不起作用（位于 {where}）。',
  'warning.rabbitmq-whole-seconds': 'AMQP 以整秒协商 {what}，真实的客户端无法使用 {where} 的取值。',
  'warning.rabbitmq-consumer-timeout':
    'RabbitMQ 每分钟才检查一次 consumer_timeout，因此关闭信道会比 {where} 按 {what} ms 模拟的更晚。',
  'warning.too-few-replicas':
    'Viewstamped Replication 至少要三个副本才能承受一次崩溃，这里只有 {count} 个：崩溃的副本永远等不到多数副本的答复，此后再也无法提交。',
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
  'warning.no-servers': '{what} 没有服务器，任何请求都得不到答复。请在设置 "servers" 中指定。',
  'warning.named-but-absent': '设置中为 {nodes} 安排了 {what} 的角色，但那里没有运行 {what}。',
  'warning.server-not-linked': '{node} 到不了服务器 {server}：两者之间没有链路，也没有运行路由协议。',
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
  'warning.gossip-probe-timeout':
    'probeTimeout（{timeout}）不小于 probeInterval（{interval}），间接探测和 TCP 探测来不及回应，探测就已判为失败。',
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
  'warning.link-in-no-area':
    '{a} 和 {b} 不同属任何区域，OSPF 不会使用它们之间的链路（这样的链路共 {count} 条）。没有写进“areas”的路由器或网段交换机属于区域 0。',
  'warning.beyond-infinity':
    'RIP 把不小于 {infinity} 的代价视为不可达，因此缺少这些路由，例如从 {from} 到 {to} 的代价是 {cost}。可以用设置“infinity”提高上限。',
  'warning.program-absent': '{protocol} 的设置提到了 {nodes}，但那里没有运行 {protocol}。',
  'warning.program-without-tcp':
    '{nodes} 上没有承载 {protocol} 的 "tcp" 进程，消息按数据报发送：不会重传，连接断开也无人察觉。',
  'warning.no-producer': '没有人通过 {protocol} 发布消息："producers" 里没有任何客户端。',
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
  'warning.link-costs-ignored':
    'BGP 不看链路代价，而是优先选择最短的 AS 路径，路由的代价就是该路径的长度。打开设置“aigp”后才会累加链路代价（RFC 7311）。',
  'warning.one-way-edge': '文件里有 1 条单向边，这里按双向使用',
  'warning.one-way-edges': '文件里有 {count} 条单向边，这里都按双向使用',
  'size.memory':
    '{what} 在这 {count} 个节点上所需的内存超过了一次运行可用的 {gigabytes} GB；这样的网络可以用 Dijkstra 求最短路径。',
  'size.grown': '这个设置会生成 {nodes} 个节点、{links} 条新链路，内存放不下。',

  'graph.empty': '图里没有节点，至少要有一个。',
  'graph.too-many-for': '{what} 最多在 {maximum} 个节点上运行，这个网络有 {count} 个；Dijkstra 可以算出同样的路由。',
  'graph.too-many-nodes': '图有 {count} 个节点，最多可以读取 {maximum} 个。',
  'graph.too-many-links': '图有 {count} 条链路，最多可以读取 {maximum} 条。',
  'graph.no-cost': '没有任何边带有属性 {attribute}，也没有可以用作代价的数值属性。',
  'graph.no-cost-known': '没有任何边带有属性 {attribute}；可以用作代价的有：{known}。',
  'graph.no-cost-nearest': '没有任何边带有属性 {attribute}（你是想写 {nearest} 吗？）。',
  'graph.no-node': '没有节点 {name}。',
  'graph.no-node-nearest': '没有节点 {name}（你是想写 {nearest} 吗？）。',
  'graph.label-twice': '有多个节点的标签都是 {name}：{ids}。请用 id 指明是哪一个。',
  'graph.divide': '除数是 {value}，应当是大于 0 的数。',
  'node-link.no-document': '这份 JSON 不是对象；node-link JSON 是带有 "nodes" 和 "links"（或 "edges"）的对象。',
  'node-link.missing-list': '缺少 "{path}"；node-link JSON 要有 "nodes" 和 "links"（或 "edges"）。',
  'node-link.no-list': '"{path}" 不是列表，应当是由对象组成的列表。',

  'value.unknown-key': '{path} 不是已知的字段；可用的有：{known}。',
  'value.unknown-key-nearest': '{path} 不是已知的字段（你是想写 "{nearest}" 吗？）。',
  'value.missing': '缺少 {path}。',
  'value.type': '{path} 是 {found}，应当是 {expected}。',
  'value.one-of': '{path} 是 {found}，应当是以下之一：{expected}。',
  'value.one-of-nearest': '{path} 是 {found}（你是想写 "{nearest}" 吗？），应当是以下之一：{expected}。',
  'value.time': '{path} 是 {found}，应当是 0 到 9007199254740991 之间的整数，单位纳秒（最长 104 天）。',
  'value.whole': '{path} 是 {found}，应当是不小于 0 的整数。',
  'value.clock-offset':
    '{path} 是 {found}，应当是 −4503599627370496 到 4503599627370496 之间的整数，单位纳秒（52 天）。',
  'value.clock-drift': '{path} 是 {found}，应当是 −1000000（时钟停住）到 1000000（快一倍）之间的整数，单位百万分之一。',
  'value.ttl': '{path} 是 {found}，应当是 1 到 255 之间的整数。',
  'value.finite': '{path} 是 {found}，应当是不小于 0 的数。',
  'value.probability': '{path} 是 {found}，应当是 0 到 1 之间的概率。',
  'value.place': '{path} 是 {found}，应当是链路上 0 到 1 之间的位置。',
  'value.degrees': '{path} 是 {found}，应当是度数：经度 −180 到 180，纬度 −90 到 90。',
  'value.id': '{path} 是 {found}，应当是 1 到 {maximum} 个字符的文本。',
  'value.hex': '{path} 是 {found}，应当是成对的十六进制数字，最多 64 对，例如 00ff。',
  'value.scenario-id': '{path} 是 {found}，应当由字母、数字、点和连字符组成，例如 routing-abilene。',
  'value.json': '{path} 中含有无法用普通 JSON 表示的值。',
  'value.digest': '{path} 是 {found}，应当是 64 个十六进制数字。',
  'value.playhead': '{path} 是 {found}，应当是一个事件的编号，或者 −1，表示第一个事件之前。',
  'value.speed': '{path} 是 {found}，应当是 "even"，或者每秒播放的虚拟时间（秒，大于 0）。',
  'value.too-many': '{path} 有 {count} 项，最多可以读取 {maximum} 项。',
  'value.too-few': '{path} 是空的，至少要有一项。',
  'value.when': '{path} 是 {found}，应当是 "10s" 这样的时长，或者带有 "time"（纳秒）的对象。',

  'short.at': '第 {line} 行第 {column} 列：{error}',
  'short.errors': '共 {count} 处错误。{errors}',
  'short.syntax': 'YAML 语法有误（{message}）。',
  'short.too-long': '简写形式的场景最多 {maximum} 个字符，更大的场景请用完整形式。',
  'short.object': '{path} 是 {found}，这里应写键值对。',
  'short.no-unit': '{path} 是 {found}，缺少单位，请写成 {found}ms 或 {found}s。',
  'short.duration': '{path} 是 {found}，应为时长，例如 80ms、10s 或 2min。',
  'short.milliseconds': '{path} 是 {found}，应为毫秒数，或 10s 这样的时长。',
  'short.share': '{path} 是 {found}，应为比例，例如 1% 或 0.01。',
  'short.drift': '{path} 是 {found}，应为时钟漂移，例如 200ppm 或 -5%。',
  'short.rate': '{path} 是 {found}，应为速率，例如 200/s 或 30/min。',
  'short.bandwidth': '{path} 是 {found}，应为带宽，例如 10Mbit/s 或 1Gbit/s。',
  'short.bytes': '{path} 是 {found}，应为大小，例如 500B、64kB 或 1MiB。',
  'short.count': '{path} 是 {found}，应为节点数，范围是 1 到 {maximum}。',
  'short.few-nodes': '{path} 至少需要 {minimum} 个节点，现在只有 {count} 个。',
  'short.two-regions': '{path}：{node} 已经属于区域 {region}。',
  'short.many-links': '{path} 会生成 {count} 条链路，而最多只能模拟 {maximum} 条；请改用 ring 或 star 等形状。',
  'short.ends': '{path} 是 {found}，应为链路的两端，例如 [a, b]。',
  'short.no-link': '{path} 是 {found}，但那里没有链路。',
  'short.structured': '{name} 由多个值组成，只能在文件里设置。',
  'short.no-kind': '{path} 没有说明发生什么，应有下列键之一：{known}。',
  'warning.one-region': '所有节点都在同一个区域，"links.between" 不起作用。',
  'warning.late-events': '运行在 {until} 结束（"until"），有 {count} 项干预排在这之后。',

  'scenario.unknown': '没有内置场景 {id}。',
  'scenario.version': 'version 字段是 {found}，这个程序只能读取版本 {expected}。',
  'scenario.duplicate': '{path} 是 {found}，它已被使用；每一项都必须不同。',
  'scenario.reference': '{path} 是 {found}，但场景里没有这一项。',
  'scenario.reference-nearest': '{path} 是 {found}，但场景里没有这一项（你是想写 {nearest} 吗？）。',
  'scenario.protocol': '{path} 是 {found}，内置的协议有：{known}。',
  'scenario.not-running': '{path}：{process} 不在 {node} 上运行。',
  'scenario.not-end': '{path} 是 {found}，它不是链路 {link} 的端点。',
  'link.none': '这个地址里没有录像；分享链接的格式是 #/场景?r=…。',
  'link.alphabet': '链接里的录像：第 {position} 个字符是 {found}，分享链接中不会出现这个字符。',
  'link.damaged': '链接里的录像不完整，或者被改动过。',
  'link.too-large': '链接里的录像解压后超过 {maximum} 字节，无法读取。',
  'link.document': '链接里的录像没有说明它属于哪个场景。',
  'link.revision': '这个链接基于场景 {id} 的第 {revision} 版，当前的 Netsplit 没有这一版，请用更新的版本打开。',
  'warning.protocols-changed': '录制之后，{protocols} 有了改动，运行结果可能与录像不同。',
  'warning.second-run-ignored': '录像里有两次并排的运行，这里只运行第一次。',
  'replay.gone': '录像中对 {invariant} 的违反（{seconds} s）已不再出现。',
  'replay.again': '录像中对 {invariant} 的违反仍然出现，位于事件 {event}（{seconds} s）。',
  'replay.violated': '这次运行在事件 {event}（{seconds} s）违反了 {invariant}。',
  'replay.unnamed': '这次运行没有违反任何不变式；如果当初保存的是一次违反，它已不再出现。',
  'replay.scenario-changed': '内置场景 {id} 后来有过改动，这次运行仍使用录制时的定义。',
  'recording.version': 'netsplit 字段是 {found}，这个程序只能读取版本 {expected} 的录像。',
  'recording.events': '{path} 是 {found}，录像最多重新运行到事件 {maximum}。',
  'recording.late': '{path} 是 {found}，分叉点最晚在开始后 {maximum} ns。',
  'recording.parent': '{path} 是 {found}；分叉的来源必须是更早创建的分叉，应当是不大于 {maximum} 的整数。',
  'recording.branch': '{path} 是 {found}，这份录像的分叉编号是 0 到 {maximum}。',

  'table.quote': '第 {line} 行：字段中间出现了引号，或者引号没有闭合；在带引号的字段中，引号要写成 ""。',
  'trace.time':
    '第 {line} 行：时刻是 {found}，应当是秒数（例如 0.25）、时长（例如 250ms）、0:00:01.5，或者日期，例如 2024-01-31T12:00:00.5Z。',
  'trace.mixed': '第 {line} 行：时刻是 {found}，而第一个是 {first}；要么全是日期，要么全从运行开始算起。',
  'trace.late': '第 {line} 行：时刻 {found} 距第一个时刻 {first} 太远；一次运行最长 104 天。',
  'trace.comma': '第 {line} 行：{found} 中的逗号可能是小数点，也可能是千位分隔符；请用“.”作小数点，并去掉千位分隔符。',
  'trace.work': '第 {line} 行：工作量是 {found}，应当是秒数，例如 0.02，或者时长，例如 20ms。',
  'trace.column-nearest': '第 {line} 行：没有叫 {found} 的列（你是想写 {nearest} 吗？）；到达记录的列有：{known}。',
  'trace.header': '第 {line} 行：各列为 {found}；必须有 time 列，且列名不能重复。',
  'trace.no-header':
    '第 {line} 行：{found} 可能是几个时刻，也可能是一个时刻加别的内容；第一行应当写明各列的名字，例如 time,work。',
  'trace.fields': '第 {line} 行：有 {found} 个字段，应当和列数相同，即 {expected} 个。',

  'branch.no-intervention': '这个分叉里没有干预 {id}。',
  'kernel.instant': '运行已自动停止：在 {time} ns 这一时刻发生了 {events} 个事件，说明存在没有时延的循环。',
  'kernel.storm': '运行在 {time} ns 自动停止：同时存在的数据包和定时器超过 {entries} 个，可能发生了数据包风暴。',
  'kernel.fault': '运行在事件 {event} 处自动停止：{node} 上的 {process} 出错。{what}',
  'kernel.misfit': '数据包 {packet} 不能这样修改：{path} 是 {found}，应为 {expected}。',

  'settings.none': '没有参数 {name}：这个场景不带任何参数。',
  'settings.unknown': '场景没有参数 {name}；它有：{known}。',
  'settings.unknown-nearest': '场景没有参数 {name}（你是想写 {nearest} 吗？）。',
  'settings.no-load': '“load”要求服务器的容量已知、客户端有固定的速率，这个场景不满足。请直接设置速率。',
  'settings.overridden': '{by} 也会设置 {name}，两者只能给出一个。',
  'sweep.settings': '请选择一项要改变的设置，或两项不同的设置。',
  'sweep.range': '{name} 是 {found}；应为递增的范围“起点..终点:步长”，例如 10ms..100ms:10ms 或 50%..95%:5%。',
  'sweep.values': '{name} 有 {count} 个取值；应为 1 到 {maximum} 个。',
  'sweep.runs': '这些取值和种子共需运行 {count} 次；最多 {maximum} 次。',
  'sweep.seeds': '种子数是 {found}；应为不小于 1 的整数。',
  'sweep.trace': '{name} 是请求轨迹，不能作为变量。',
  'sweep.warm-up': '预热是 {found}；应为比例（如 10%）或时长（如 2s）。',
  'sweep.until': '运行时长是 {found}；应为时长，例如 60s。',
  'settings.integer': '{name} 是 {found}，应当是整数。',
  'settings.number': '{name} 是 {found}，应当是数字。',
  'settings.boolean': '{name} 是 {found}，应当是 true 或 false。',
  'settings.text': '{name} 是 {found}，应当是文本。',
  'settings.choice': '{name} 是 {found}，应当是以下之一：{known}。',
  'settings.duration': '{name} 是 {found}，应当是时长，例如 500ms 或 10s。',
  'settings.between': '{name} 是 {found}，应当是若干节点名，中间用 {between} 隔开。',
  'settings.node': '{name} 是 {found}，场景里没有这个节点。',
  'settings.node-nearest': '{name} 是 {found}，场景里没有这个节点（你是想写 "{nearest}" 吗？）。',
  'settings.minimum': '{name} 是 {found}，不能小于 {minimum}。',
  'settings.maximum': '{name} 是 {found}，不能大于 {maximum}。',
  'settings.not-simulated': '{name} 是真实系统的设置，但这里没有模拟它，运行结果体现不出它的作用。请去掉。',
  'settings.fixed': '{name} 不能在运行中更改，它属于场景本身。',
  'settings.least': '{name} 是 {found}，应当是 0，或者不小于 {minimum}。',
  'settings.minimum-with': '{name} 是 {found}；{because} = {value} 时，不能小于 {minimum}。',
  'settings.maximum-with': '{name} 是 {found}；{because} = {value} 时，不能大于 {maximum}。',
  'settings.list': '{name} 是 {found}，应当是列表。',
  'settings.several': '有 {count} 个值无效：{wrong}。',
  'settings.trace':
    '{name} 是 {found}，应当是到达记录：以纳秒为单位的时刻列表，或者带有 "time"（以及可选的 "key" 和 "work"）的对象列表。',
  'settings.prime': '{name} 是 {found}，应当是素数，例如 251 或 65537。',
  'settings.seed': '种子是 {found}，应当是 0 到 9007199254740991 之间的整数。',
  'settings.bug': '这个场景的协议没有错误开关 {name}；可用的有：{known}。',
  'settings.bug-none': '没有错误开关 {name}：这个场景的协议都不带错误开关。',
  'filter.expected': '第 {at} 个字符：这里是 {found}，应为 {expected}。',
  'filter.not-yet': '断点不能使用 {name}：消息发出时还不知道它的值。可以使用 {nearest}。',
  'filter.pattern.too-large': '第 {at} 个字符：正则表达式 {found} 太大，请缩短它或减少重复次数。',
  'filter.pattern.unsupported': '第 {at} 个字符：{found} 不是有效的正则表达式，或者用了不支持的反向引用、环视或标志。',
  'filter.too-long': '过滤器最多 {maximum} 个字符。',
  'filter.unfinished': '过滤器没有写完，接下来应为 {expected}。',
  'filter.unknown': '所有数据包里都没有字段 {name}。',
  'filter.unknown-nearest': '所有数据包里都没有字段 {name}（你是想写 {nearest} 吗？）。',
  'settings.bug-nearest': '这个场景的协议没有错误开关 {name}（你是想写 {nearest} 吗？）。',
};

export const texts = { ...atPlaces(placed, '第 {line} 行第 {column} 列：', '{path}：', '。'), ...plain };
