/** Warnings about a scenario's settings, and about how a file was read. The worker only names them, and does not load this. */
export const texts = {
  'warning.parts-idle':
    '{part} gets no requests: the system has no clients. Add a part such as “users: { is: clients, rate: 100/s, calls: {part} }”.',
  'warning.parts-unused': '{part} gets no requests: no part calls it or publishes to it.',
  'warning.parts-nothing': '{part} neither calls nor publishes, so its requests go nowhere.',
  'warning.parts-workers':
    'Each instance of {part} can use only {slots} of its {workers} workers: it handles one message at a time of a Kafka partition or an MQTT subscription, and no more than RabbitMQ’s prefetch.',
  'warning.parts-fan-out': '{part} has a fan-out of {fanOut}, but can call only {instances} instances at once.',
  'warning.parts-shares':
    '{part} has {shares} callShares for {calls} calls. They are matched in their order, and a call without one is always made.',
  'warning.parts-own-keys':
    '{part} has other keys or another skew than the clients, so it draws a key of its own for each call.',
  'warning.parts-message-endpoint': '{part} has several endpoints; its messages are handled by the first, {name}.',
  'warning.parts-trace-work':
    'The column “work” of {part}.trace is not used: the services have their own times of work.',
  'warning.late-load': 'The load is described up to {end}, but the run ends at {until}; raise “until”.',
  'warning.parts-unread': '{part} consumes the topic {topic}, to which nobody publishes.',
  'warning.trace-replaced': '{name} has no effect: the rate that is set after it replaces it.',
  'warning.parts-setting': '{part}.{name} has no effect without “{needs}”.',
  'warning.imported':
    'The {from} file says nothing about traffic: the clients, their rate, the time of work and the links are assumed.',
  'warning.import-limit': 'The {from} file is beyond a limit: “{name}” can be at most {maximum}.',
  'warning.model-misses':
    'This model misses its own recording by more than 20% at {names}. Do not rely on its predictions there.',
  'warning.unanswered':
    '{count} of {of} calls to {name} failed with no sign that it handled them: it may have been down or out of reach. The model spreads these failures over the whole run. To predict a healthy system, record a healthy period.',
  'warning.overloaded-recording':
    'At {names}, nearly all recorded requests waited in a queue. That shows the throughput, but the number of workers and the times of work only roughly. To predict a lower load, record one.',
  'warning.compared-endpoint': '{name}, recorded | simulated: p50 {p50}, p99 {p99}, requests {count}, failed {failed}.',
  'warning.assumed-workers':
    'The recording shows no limit for these, so they are assumed: {assumed}. They decide how much load the system takes: set the real numbers. A worker is taken to wait for its calls (“blocking”).',
  'warning.too-few-workers':
    '{name} is {value}, but an instance had {atLeast} in use at once in the recording. If it has several processes, give their sum. Workers that are free during calls, as in Node.js or Go, need “blocking” off.',
  'warning.inferred-workers': 'The recording shows these limits: {inferred}. Waiting for them is not counted as work.',
  'warning.unknown-limits':
    'The recording shows no limit for these, so the model has none: {names}. The real system may give way there first.',
  'warning.sampled':
    'The traces say that one request in {sampled} was recorded. For the real load, set “scale” to {sampled}.',
  'warning.guessed-hold':
    'Guessed: whether a service keeps its database connection while it calls another. No span says so. Check “hold” beside its queries.',
  'warning.guessed-parents':
    'Guessed: spans whose parent is missing are requests of clients. Spans arrive some seconds late, so download a period that ended a minute ago.',
  'warning.guessed-retries':
    'Guessed: a call that follows a failed one is its retry. “retries” is high enough to keep failures as rare as recorded, and may be above the real number.',
  'warning.guessed-background':
    'Guessed: a service’s calls without a parent span grow with its load, as “async” calls of its requests. If they keep a pace of their own, the real system takes more load than the model.',
  'warning.guessed-sampling': 'The load is that of the recorded traces. If one in ten was sampled, set “scale” to 10.',
  'warning.compared':
    '{from} → {to}: recorded {rate} and {latency}; first simulated {simulatedRate} and {simulatedLatency}.',
  'warning.not-simulated': 'Recorded but not simulated: {names}.',
  'warning.skipped-files': 'These files were skipped: {names}.',
  'warning.left-out': 'Left out of the {from} file, {count} in all: {names}.',
  'warning.many-nodes':
    '{what} runs well on up to {maximum} nodes, and here it runs on {count}: the run may take minutes and much memory.',
  'warning.many-links':
    '{what} on {nodes} nodes runs well with up to {maximum} links, and here it has {count}: the run may take minutes and much memory.',
  'warning.tcp-buffer-memory':
    'The receive buffer holds {receiveBuffer} bytes of data. Linux counts the memory that segments take, so while data waits in the buffer it offers a different window.',
  'warning.tcp-large-segments':
    'With segments of {segmentBytes} bytes, the first receive window limits the sender. Linux opens that window faster, and may finish a round trip earlier.',
  'warning.too-few-replicas':
    'Viewstamped Replication needs three replicas to survive a crash, and has {count}: a replica that crashes waits for ever for a majority of the others, and nothing is committed any more.',
  'warning.no-servers': '{what} has no server, so no request is ever answered. The setting "servers" names them.',
  'warning.named-but-absent': 'The settings give {nodes} a part in {what}, but {what} does not run there.',
  'warning.server-not-linked':
    '{node} cannot reach the server {server}: they have no link, and no routing protocol runs.',
  'warning.gossip-probe-timeout':
    'probeTimeout ({timeout}) is not below probeInterval ({interval}), so a probe fails before indirect pings or the TCP ping can answer.',
  'warning.setting-ineffective': '{name} has no effect without “{needs}”.',
  'warning.setting-overruled': '{name} ({value}) has no effect, because {other} is {otherValue}.',
  'warning.setting-completed': '{name} is taken as {value}, because {other} is {otherValue}.',
  'warning.setting-too-large': '{name} ({value}) is too large for {other} ({otherValue}).',
  'warning.timeout-too-short':
    '{name} ({value}) is not above {other} ({otherValue}), so it can expire while nothing has failed.',
  'warning.range-empty': '{name} ({value}) is not above {other} ({otherValue}), so the time is not random.',
  'warning.weights-missing': '{name} is shorter than {other}: a server without a weight gets no requests.',
  'warning.roles-overlap': '{name} and {other} name the same node.',
  'warning.reads-wait': 'Without {name}, reads wait after each election until a write is committed.',
  'warning.etcd-refuses':
    'etcd would refuse an election timeout of {value} with a heartbeat of {otherValue}: it takes from 5 heartbeats to 50s.',
  'warning.timers-differ':
    '{a} and {b} form no adjacency: their helloInterval or deadInterval differs (RFC 2328, 10.5).',
  'warning.link-in-no-area':
    'OSPF does not use the link between {a} and {b}, because no area has both ends (such links: {count}). A router or a segment’s switch that "areas" does not name is in area 0.',
  'warning.terms-fall':
    'The log of {node} cannot arise in Raft: its terms fall at index {index}, from {before} to {term}.',
  'warning.term-below-log': 'The log of {node} has an entry of term {term}, so its currentTerm is taken as {term}.',
  'warning.paxos-quorum':
    '"quorum" is {quorum}, more than there are acceptors ({count}). The run needs all of them instead.',
  'warning.impossible-acceptor':
    'The state of {node} cannot arise in Paxos: "accepted" and "value" go together, a ballot has one value, and "promised" is not below "accepted".',
  'warning.no-neighbour':
    '{node} has no link to {neighbour}, so its route or update that names {neighbour} is left out.',
  'warning.pair-twice':
    'The link between {from} and {to} is given twice, and only the later one counts. For a cost in each direction, write { ends: [a, b], cost: 2, back: { cost: 9 } }.',
  'warning.unlinked-node': 'No link has the node “{node}”. Check its spelling, or list all nodes under “nodes”.',
  'warning.similar-node':
    '“{node}” and “{meant}” are two nodes. Check their spelling, or list all nodes under “nodes”.',
  'warning.joined-node':
    '“{node}” is read as the name of one node. Separate names and costs with a plain comma: [B, C, 1].',
  'warning.above-infinity':
    'A distance of {infinity} or more counts as unreachable, and the scenario has {cost}. The setting "infinity" raises the limit.',
  'warning.late-round': 'A loss in round {round} has no effect, because "rounds" is {rounds}.',
  'warning.beyond-infinity':
    'RIP treats a cost of {infinity} or more as unreachable, so such routes are missing: from {from} to {to}, for example, the cost is {cost}. The setting "infinity" raises the limit.',
  'warning.link-costs-ignored':
    'BGP ignores the costs of links: it prefers the shortest AS path, and the cost of a route is the length of that path. The setting "aigp" makes it add up link costs (RFC 7311).',
  'warning.unfinished': 'The system has errors, so nothing runs yet.',
  'warning.no-roles':
    'No node was given a role in {protocol}, so little may happen. These settings name nodes: {roles}.',
  'warning.transport-without-parts': '"transport" has no effect: it concerns the calls between "parts".',
  'warning.haproxy-queue':
    'If a server fails while requests wait for room, the real HAProxy may give out the free places in another order. Single requests then wait longer or shorter.',
  'warning.messages-with-loss':
    'Links lose packets. Calls are sent again, but without the shrinking window of TCP, so delays come out too short, p99 most. "transport: tcp" simulates it.',
  'warning.messages-too-large':
    'Responses of {bytes} bytes are sent at once, where TCP would begin with slow start and send segments. "transport: tcp" simulates that.',
  'warning.one-region': '"links.between" has no effect: all nodes are in one region.',
  'warning.sliders': 'These sliders name no setting that is a number, and are left out: {names}.',
  'warning.positions': 'These "positions" belong to no part, and are ignored: {names}.',
  'warning.key-step':
    'The named key steps are not used, because this one does not occur: {step}. Each step needs a later event than the one before.',
  'warning.target': 'The target {target} of event {id} is ignored: it does not include what "do" names.',
  'warning.suggestion': 'The suggestion does not fit the scenario, and has no button. {why}',
  'warning.late-events': 'The scenario ends at {until} ("until"), before {count} of its interventions.',
  'warning.guessed-workers':
    'Guessed: each server has enough workers for the recorded load. The load at which it saturates is not known.',
  'warning.guessed-drawing':
    'What each box is was guessed from its name and shape, and each arrow is taken for a call that every request makes. Correct them at the cards on the page, or under “is” and “calls”.',
  'warning.guessed-roles':
    'What each container is, whom it calls, and whether it publishes or consumes was guessed from images, commands, names, ports, addresses and dependencies. Calls may be missing or too many: correct them on the page, or under “calls”. To correct a role, give the container the label “netsplit.role”: service, balancer, cache, database, kafka, rabbitmq, mqtt or none.',
  'warning.selector':
    '“{name}” stands for a Kubernetes Service, or for an upstream inside a proxy. It can fail here, but is no weak spot of the real system.',
  'warning.guessed-routes':
    'Guessed: the programs behind “{name}” differ, so none answers for another, and each gets an equal share of the requests (“callShares”). If they are replicas, give it the label “netsplit.role: balancer”.',
  'warning.guessed-deliveries':
    'Guessed: a client gets the messages to which it subscribed, although the capture shows no delivery to it.',
  'warning.guessed-proxy':
    'Guessed: calls over loopback that lie within the requests to another program are that program’s calls.',
  'warning.guessed-causes':
    'Guessed: which request has caused which call. Packets do not say so, and the times decide only while few requests overlap.',
  'warning.deployed': 'Numbers of instances are those of the manifests: {names}.',
  'warning.not-deployed': 'The manifests have no workload for {names}, which keep the recorded number of instances.',
  'warning.guessed-work': 'Guessed: 1 ms of work where no answer or acknowledgement was recorded.',
  'warning.guessed-rate': 'Guessed: one request a second from a client that was seen at one instant only.',
  'warning.guessed-groups':
    'Guessed from the deliveries: what consumers subscribed to, and which of them share a queue or group.',
  'warning.guessed-producer':
    'Guessed: the part "producer", for messages that were delivered and whose publisher was not recorded.',
  'warning.program-absent': 'The settings of {protocol} name {nodes}, where {protocol} does not run.',
  'warning.program-without-tcp':
    'On {nodes}, no "tcp" process carries {protocol}, so its messages travel as datagrams: nothing is sent again, and nobody notices a broken connection.',
  'warning.no-producer': 'Nobody publishes over {protocol}: "producers" names no client.',
  'warning.rabbitmq-refused':
    'RabbitMQ would refuse {what} (in {where}). The run goes on, and cannot show what RabbitMQ would do.',
  'warning.rabbitmq-needs': 'RabbitMQ would refuse to declare {where}: one argument needs another ({what}).',
  'warning.rabbitmq-unsimulated': 'RabbitMQ: {what} (in {where}) is not simulated, and the run goes on without it.',
  'warning.rabbitmq-pattern':
    'The {what} of the RabbitMQ policy {where} is invalid or too costly to match, so the policy holds for nothing.',
  'warning.rabbitmq-policy-skipped':
    'RabbitMQ skips the whole policy {what} for {where}: that type of queue does not support the key.',
  'warning.rabbitmq-overflow': 'Quorum queues do not support {what}: {where} drops from the head instead.',
  'warning.rabbitmq-no-such-exchange': 'RabbitMQ has no exchange {what}, which {where} names.',
  'warning.rabbitmq-no-such-queue': 'RabbitMQ has no queue {what}, which {where} names.',
  'warning.rabbitmq-no-such-vhost': 'RabbitMQ has no vhost {what}, so {where} cannot connect.',
  'warning.rabbitmq-no-such-broker': '{where} names the node {what}, which is not among the "brokers" of RabbitMQ.',
  'warning.rabbitmq-vhost-guessed':
    'The vhost / has no queue, so {where} uses {what}. The setting "vhost" chooses another.',
  'warning.rabbitmq-no-broker':
    '{where} has no RabbitMQ to connect to: the setting "{what}" names no node that runs one.',
  'warning.rabbitmq-not-running':
    '{where} is named as a broker, producer or consumer, but does not run the protocol {what}.',
  'warning.rabbitmq-broker-as-program':
    '{where} is among the "{what}" of RabbitMQ, so it neither publishes nor consumes. Give the program a node of its own.',
  'warning.rabbitmq-no-tcp':
    'On {where}, no {what} process carries rabbitmq: nothing that is lost is sent again, and no connection ends.',
  'warning.paxos-no-proposer':
    'Only {proposers} may propose, so the value of {nodes} is handed on. To let a node propose itself, list it in "proposers".',
  'warning.rabbitmq-no-raft':
    'The quorum queues of a cluster need a {what} process with "stateMachine": "rabbitmq" on {where}. Without a majority of these, they store and deliver nothing.',
  'warning.rabbitmq-unread': 'No program reads the queue {what}, for which {where} publishes.',
  'warning.rabbitmq-unroutable': 'The messages of {where} with the routing key {what} reach no queue, and are dropped.',
  'warning.rabbitmq-too-large':
    'The messages of {where} are larger than max_message_size ({what} bytes): RabbitMQ closes the channel instead of storing them.',
  'warning.rabbitmq-priority-ignored':
    'The queue {where} ignores the {what} of messages: a classic queue needs x-max-priority, and a quorum queue RabbitMQ 4.',
  'warning.rabbitmq-priority-clamped': 'The queue {where} treats priorities above its x-max-priority as {what}.',
  'warning.rabbitmq-no-effect': 'RabbitMQ: “{what}” has no effect on {where}, because of “{other}”.',
  'warning.rabbitmq-whole-seconds':
    'AMQP agrees on the {what} in whole seconds, so a real client could not use the value of {where}.',
  'warning.rabbitmq-consumer-timeout':
    'RabbitMQ checks consumer_timeout once a minute, so it would close a channel later than {where} does with {what} ms.',
  'warning.kafka-too-low':
    'Kafka refuses {name} = {value}: it must be at least {limit} ({because}). The run uses the value all the same.',
  'warning.kafka-too-high':
    'Kafka refuses {name} = {value}: it must be at most {limit} ({because}). The run uses the value all the same.',
  'warning.kafka-topic-name':
    'Kafka refuses the topic name "{topic}": a name has 1 to 249 ASCII letters, digits, dots, underscores and hyphens.',
  'warning.kafka-topic-twice': '"topics" lists {topic} twice; the run uses the first entry.',
  'warning.kafka-replication-factor':
    'Kafka cannot create {topic} with {name} = {replicas} when the number of brokers is {brokers} (INVALID_REPLICATION_FACTOR). The run puts one replica on each broker.',
  'warning.kafka-min-insync-replicas':
    '{topic} is set to need {needed} in-sync replicas, but its number of replicas is {replicas}. Like Kafka 4.0, the run needs only that many; older versions refuse every write with acks=all.',
  'warning.kafka-idempotence':
    'Kafka refuses enable.idempotence = true together with {setting}. The run goes on without idempotence.',
  'warning.kafka-transactions-need-idempotence':
    'Kafka refuses a transactional.id on a producer that is not idempotent. In the run its records are written outside its transactions.',
  'warning.kafka-delivery-timeout-raised':
    'delivery.timeout.ms is raised from its default to {limit} (linger.ms + request.timeout.ms), as in Kafka.',
  'warning.kafka-backoff-capped':
    'A producer waits 1000 ms between retries (retry.backoff.max.ms), not the {value} ms of retry.backoff.ms.',
  'warning.kafka-record-too-large':
    'A record for {topic} takes {bytes} bytes, more than {name} = {limit}: it fails with RecordTooLargeException.',
  'warning.kafka-record-over-segment':
    'A record for {topic} takes {bytes} bytes, more than a segment of {limit}. Kafka refuses it (RECORD_LIST_TOO_LARGE); the run accepts it.',
  'warning.kafka-no-key': '{topic} is compacted and refuses messages without a key. Set "messageKeys".',
  'warning.kafka-other-protocol': 'Kafka refuses {name} with group.protocol = {protocol}. The run ignores the setting.',
  'warning.kafka-no-broker': 'No node runs a Kafka broker, so nothing is delivered. List the brokers in "brokers".',
  'warning.kafka-no-raft':
    'Kafka has no controller: no node runs raft with "stateMachine": "kafka". No leader is ever replaced, and a broker that restarts never serves again.',
  'warning.kafka-outside-raft':
    'Kafka’s metadata log does not reach {nodes}. Run raft on every broker and controller, and list each in its "voters" or "learners".',
  'warning.kafka-voter-no-controller':
    'Kafka has no controller while its Raft is led by {nodes}. Run kafka on every voter, and list it in "controllers" or "brokers".',
  'warning.kafka-controller-no-voter':
    'Listed in "controllers" but not in raft’s "voters", and so never active: {nodes}.',
  'warning.kafka-not-running':
    'Named in a role of Kafka, but without a kafka process whose own settings name that role: {nodes}.',
  'warning.kafka-broker-and-client':
    'A node that is a Kafka broker or controller neither produces nor consumes: {nodes}. Give the client a node of its own.',
  'warning.kafka-no-bootstrap': '"brokers" is empty in the settings of {nodes}: such a client finds no cluster.',
  'warning.kafka-unread-topic': 'No consumer reads the topic {topic}: its messages are stored and never handled.',
  'warning.kafka-unwritten-topic': 'No program writes to the topic {topic}: its consumers get nothing.',
  'warning.kafka-unknown-topic':
    'The topic {topic} does not exist, and auto.create.topics.enable is false. Add it to the brokers’ "topics".',
  'warning.kafka-reads-own-output':
    '"output" is a topic that the same program reads, so every message causes another without end: {nodes}.',
  'warning.kafka-shared-id':
    '{nodes} have the same {name} "{value}" and fence each other. Give each its own; {placeholder} in the value stands for the node.',
  'warning.kafka-no-group':
    'Kafka refuses to subscribe with an empty group.id. The run treats it as the name of a group.',
  'warning.kafka-mixed-protocols':
    'The group {group} mixes both values of group.protocol. Kafka migrates such a group online; that is not simulated, and members of the protocol that comes second fail.',
  'warning.kafka-mixed-strategies':
    'The members of {group} differ in partition.assignment.strategy. Kafka refuses those that come later (INCONSISTENT_GROUP_PROTOCOL); the run uses the strategy of the group’s leader.',
  'warning.kafka-unused-transactional-id':
    'transactional.id has no effect: transactions are simulated only for consumers with an "output".',
  'warning.kafka-not-on-broker':
    '{name} is a setting of Kafka’s brokers: the value that only clients are given has no effect.',
  'warning.kafka-not-on-producer':
    '{name} is a setting of Kafka’s producers: the value that only other nodes are given has no effect.',
  'warning.kafka-not-on-consumer':
    '{name} is a setting of Kafka’s consumers: the value that only other nodes are given has no effect.',
  'warning.kafka-servers-differ':
    'Kafka’s brokers and controllers differ in {name}, so they disagree about the cluster and the run’s results mean nothing. Give all the same value.',
  'warning.zookeeper-server-twice':
    'ZooKeeper refuses an ensemble that lists a server twice, as "servers" and "observers" do with {nodes}.',
  'warning.zookeeper-no-server':
    '"connectTo" names {nodes}, which is neither a server nor an observer: that attempt to connect fails.',
  'warning.zookeeper-timeout-bounds':
    'ZooKeeper refuses a minSessionTimeout ({minimum}) above maxSessionTimeout ({maximum}). Here every session gets {maximum}.',
  'warning.zookeeper-session-timeout':
    'Clients ask for a session timeout of {asked} and get {granted}: ZooKeeper keeps it between minSessionTimeout ({minimum}) and maxSessionTimeout ({maximum}), by default 2 and 20 ticks.',
  'warning.zookeeper-path':
    'ZooKeeper refuses the path "{path}", so the recipe never begins. A path looks like /locks/export.',
  'warning.zookeeper-storage': 'Nobody writes to the storage {storage}: only the recipes "lock" and "leader" use it.',
  'warning.zookeeper-request-ignored': 'Requests to {nodes} are ignored: only a ZooKeeper client takes requests.',
  'warning.zookeeper-system-nodes':
    'Reconfiguration and quotas are not simulated: /zookeeper/config and /zookeeper/quota are plain nodes here.',
  'warning.zookeeper-without-tcp':
    'On {nodes} no "tcp" process carries "zookeeper", so lost messages are not resent and closed connections go unnoticed.',
  'warning.zookeeper-no-clients':
    'No client runs the recipe "{recipe}": ZooKeeper runs only on servers and the storage.',
  'warning.consul-session-ttl':
    'Consul refuses a session TTL of {ttl}, unless the servers lower session_ttl_min from 10 s. The run assumes that they do.',
  'warning.consul-check-interval':
    'Consul raises a check interval of {interval} to its minimum of 1 s, and so does the run.',
  'warning.consul-key':
    'Consul’s client refuses the key "{key}", because it begins with a slash. The run uses it as it is.',
  'warning.consul-server-reads':
    '{nodes} is listed as a server and as a reader. It is only a server here, and looks nothing up.',
  'warning.consul-without-raft':
    'Consul needs "raft" with the stateMachine "consul" on each server. {nodes} has none, and can answer only stale reads, from an empty catalogue.',
  'warning.consul-raft-elsewhere':
    '{nodes} runs Consul’s Raft but is not among Consul’s "servers": while it leads, no request is answered.',
  'warning.consul-without-gossip':
    'Consul needs "gossip" with "above" set to "consul" on each node. {nodes} has none, so failed machines can stay in the catalogue as healthy.',
  'warning.consul-no-instances':
    'Every node of Consul is a server or a reader, so no service is registered and nobody takes the lock.',
  'warning.consul-request-ignored':
    'Requests to {nodes} are ignored: only an instance has a service that can fail or recover.',
  'warning.mqtt-no-broker': '{nodes} can never connect: "broker" names no node that runs an MQTT broker.',
  'warning.mqtt-broker-as-client':
    '{node} is the MQTT broker, so it neither publishes nor subscribes. A client needs a node of its own.',
  'warning.mqtt-needs-5': '"{setting}" is ignored, because it needs "protocolVersion" 5.',
  'warning.mqtt-whole-seconds':
    'MQTT and mosquitto take "{setting}" only in whole seconds. The run uses the fraction as it is.',
  'warning.mqtt-session-ends': 'In MQTT 5, "clean": false keeps no session while "sessionExpiryInterval" is 0.',
  'warning.mqtt-will-delay':
    'The last will is published when the session expires, which is before "willDelayInterval" is over.',
  'warning.mqtt-will-unused': '"willTopic" is ignored, because only producers have a last will.',
  'warning.mqtt-autosave': '"autosave_interval" is ignored, because "persistence" is off.',
  'warning.mqtt-filter':
    '"{filter}" is no valid topic filter, so nothing is subscribed to: + and # must fill a level, # the last one, and a shared one is $share/GROUP/FILTER.',
  'warning.mqtt-topic':
    '"{topic}" is no valid topic: it is empty or has a wildcard. A broker closes the connection of a client that uses it.',
  'warning.mqtt-reserved-topic':
    'mosquitto drops what clients publish on "{topic}", since it reserves $SYS and $share. The run delivers it.',
  'warning.mqtt-unread': 'No subscription matches the topic "{topic}", so nobody gets its messages.',
  'warning.mqtt-same-client-id':
    '{nodes} have the same clientId "{id}", so each one that connects disconnects the one before.',
  'warning.mqtt-loop':
    '{node} subscribes to its own results on "{topic}", so every message causes another one without end.',
  'warning.mqtt-backlog':
    '{node} falls some {count} messages behind, and keeps them all in memory. If a real client stops reading meanwhile, mosquitto drops what fits neither into TCP’s buffers nor under "max_queued_messages".',
  'warning.mqtt-shared-not-saved':
    'mosquitto 2.0.20 does not save shared subscriptions: after its restart a session is resumed without them. The run keeps them, as the standard says; "mosquittoQuirks" follows mosquitto.',
  'warning.mqtt-will-on-takeover':
    'mosquitto 2.0.20 publishes no last will when a new connection takes over a session that goes on. The run publishes it, as the standard says; "mosquittoQuirks" follows mosquitto.',
  'warning.zeromq-option': '"{setting}" is ignored: libzmq accepts it only with the pattern {pattern}.',
  'warning.zeromq-uncorrelated':
    'With REQ_RELAXED and without REQ_CORRELATE, a late answer is taken for the answer to the latest request. The metric answersMismatched counts them.',
  'warning.zeromq-rep-race':
    'With SNDHWM 1, a REP drops its answer to a request that it reads before its last answer has left. In the run that always happens to a waiting request; in libzmq it is a race.',
  'warning.zeromq-sndbuf-small':
    'Linux raises SNDBUF to {least} bytes, and so does the run. With -1, Linux sizes the buffer itself.',
  'warning.zeromq-sndbuf-large':
    'Linux cuts SNDBUF down to net.core.wmem_max, on most systems {most} bytes. The run assumes that this limit was raised.',
  'warning.zeromq-workers':
    '"workers" is ignored: with {pattern}, a program between producers and consumers is not simulated.',
  'warning.zeromq-both':
    'Named as producer and as consumer, {nodes} will only send. Name a program that reads and then sends in "workers".',
  'warning.zeromq-alone':
    'No ZeroMQ socket connects to {nodes}, or the other way round. Check "producers", "consumers", "workers" and "binds".',
  'warning.zeromq-unnamed':
    'ZeroMQ also runs on {nodes}, which "producers" and "consumers" do not name. Such a node acts as a consumer.',
  'warning.zeromq-unmatched':
    'No key in "messageKeys" begins with the prefix that SUBSCRIBE gives {nodes}, so nothing arrives there.',
  'warning.zeromq-request':
    'The request "{request}" to {node} is ignored: only producers send, and only SUB sockets subscribe.',
  'warning.zeromq-sockets':
    'The sockets of {nodes} ({sockets}) belong to no common pattern. Such a pair is not simulated correctly, and libzmq refuses most.',
  'warning.zeromq-backlog':
    '{node} falls some {count} messages behind, and the simulated TCP buffers 32 MiB of them. Linux gives a slow reader far less, so a real sender drops or blocks sooner. Set "receiveBuffer" of "tcp", for example to 131072.',

  'warning.drawio-pages': 'Only the first page, {page}, is read. Other pages: {count}.',
  'warning.drawio-unconnected': 'Lines that do not join two shapes are left out ({count}).',
  'warning.drawio-loose': 'Ends of lines that are not attached count for the shape that they touch ({count}).',
  'warning.drawio-numbers':
    'Numbers that stand beside a line are taken as the label of the nearest one ({count}); check them.',
  'warning.graph-alike':
    '{one} and {other} are read as two nodes, although only case or spaces tell them apart. Such pairs: {count}.',
  'warning.graph-lines': 'Lines that are no part of the graph are left out: {count}, the first is line {line}.',
  'warning.matrix-unnamed': 'Read as an adjacency matrix; its nodes are numbered from 0.',
  'warning.matrix-or-list':
    'Read as an adjacency matrix of the nodes 0, 1 and 2. If the rows are three edges, write source,target,weight above them.',
  'warning.matrix-large': 'The entry {value} is taken for “no link”.',
  'warning.matrix-zero':
    'The matrix has another sign for “no link”, so a 0 outside the diagonal is a link that costs nothing.',
  'warning.edge-list-ends':
    'The first row is read as names of columns, with {source} and {target} as the ends of an edge.',
  'warning.edge-list-wide':
    'The {count} columns have no names: the first two are read as the ends of an edge, and the third as its weight.',
  'warning.edge-list-counts':
    'The numbers from line {line} on ({counts}) are read as the size of the graph; edges that follow: {edges}.',
  'warning.cost-unused': 'Each link costs 1, and the numbers in {names} are not used; --cost {option} uses them.',
  'warning.cost-incomplete': '{attribute} cannot be the cost: the edge {link} has no plain number there.',
  'warning.cost-negative':
    '{attribute} cannot be the cost: the edge {link} has {value}. Negative costs need Bellman–Ford, which the scenario algorithm-bellman-ford shows; links here cost zero or more.',
  'warning.no-directions': 'The file says that its edges are undirected, so --directed changes nothing.',
  'warning.read-directed':
    'Edges without an opposite lead one way only ({count}); --undirected uses them in both directions.',
  'warning.both-ways':
    'Edges without an opposite are used in both directions ({count}); with --directed they lead one way only.',
  'warning.one-way-ignored':
    'One-way links ({count}) are used in both directions by {names}; only Dijkstra follows their arrows.',
  'warning.trace-columns':
    'Columns of the trace that are not used: {names}. Only time, key and work are; rename a column to use it.',
  'warning.drawio-stray': 'Numbers that belong to no line are not used ({count}).',
  'warning.matrix-numbered': 'The first row and the first column are read as the numbers of the nodes.',
  'warning.history-lines':
    'Lines of the log that were read as operations of clients: {read}. Other lines, which were left out: {count}, from line {line} on.',
  'warning.har-read':
    'Requests read from the HTTP archive: {requests}; WebSocket messages: {messages}. All HTTP is shown as HTTP/1.1. A delay is estimated as half of the fastest connect.',
  'warning.har-masked': 'Queries, cookies, most headers and all bodies are masked.',
  'warning.har-no-traffic': 'Entries that came from a cache or have no host are left out ({count}).',
  'warning.har-no-delay': 'Hosts to which no connection was opened have a delay of 0 ({count}).',
  'warning.har-sizes': 'Responses without a transferred size count with the size of their content ({count}).',
  'warning.log-read': 'Events read from the log: {events}; messages inferred from their clocks: {messages}.',
  'warning.log-executions': 'The log has {count} executions, which are shown one after the other.',
  'warning.log-lines': 'Lines that belong to no event are left out ({count}).',
  'warning.log-missing': 'Clocks count events that the log lacks ({count}), so messages may be missing.',
  'warning.spans-read':
    'Read from the {format} file: spans {spans}, traces {traces}, calls and messages between services {calls}. Sampled traces show only a part of the load.',
  'warning.spans-latest':
    'At most {maximum} spans are read: these are the latest traces that fit. Earlier ones are left out ({count}).',
  'warning.spans-left-out':
    'Spans that repeat another, have no time or are their own ancestors are left out ({count}).',
  'warning.spans-masked':
    'Strings, long numbers and tokens in the names of spans are masked ({count}); spans that differ only in those count as one endpoint. A secret that looks like a word stays: read the names before you share the run.',
  'warning.spans-unended': 'Traces whose first span has no valid end count as taking no time ({count}).',
  'warning.spans-no-status':
    'Some lines have no status of HTTP ({count}), so the log does not say how many requests fail, and has no reliability.',
  'warning.spans-unit':
    'The log does not give the unit of {name}, which is read as milliseconds. A name such as duration_ms or duration_s does.',
  'warning.spans-orphans': 'Spans whose parent is not in the file begin a trace of their own ({count}).',
  'warning.spans-skewed': 'Spans that lay outside their caller’s were moved, as their clocks must differ ({count}).',
  'warning.pauses': 'Pauses of more than a day are shortened to a minute ({count}).',
  'warning.log-steps':
    'A log with vector clocks records only the causal order of events, so the times shown here are step numbers.',
  'warning.capture-cut-off': 'The file ends in the middle of a packet, and was read up to there.',
  'warning.capture-read': 'Messages read: {names}.',
  'warning.capture-data':
    'Bytes left as data: {count} ({names}); “Decode as” or --decode-as names the protocol of a port.',
  'warning.capture-guessed': 'Connections began before the capture, so their protocols are inferred: {names}.',
  'warning.capture-gaps': 'Bytes of TCP streams that the capture missed: {count}.',
  'warning.capture-truncated': 'Packets that are cut short, because only their beginning was captured: {count}.',
  'warning.capture-incomplete':
    'Messages of which only the beginning could be read, because bytes are missing: {count}.',
  'warning.capture-malformed':
    'Messages that are malformed or of a form that is not supported, and were read only in part: {count} ({names}).',
  'warning.capture-unfinished': 'Connections that were not accepted, and responses without an end: {count}.',
  'warning.capture-unused-ports': '“Decode as” or --decode-as has no effect on ports without packets: {names}.',
  'warning.capture-fragments': 'IP datagrams that lack a fragment, and were not read: {count}.',
  'warning.capture-tunnels': 'Packets in tunnels ({names}) are shown between their inner addresses.',
  'warning.capture-duplicates': 'Packets that were captured in several places count once ({count}).',
  'warning.capture-not-ip': 'Packets that are not IP are not shown ({count}).',
  'warning.capture-pauses': 'Pauses of more than a day are shortened to a minute ({count}).',
  'warning.capture-selected': 'Of the {all} packets of the file, {count} were selected.',
  'warning.capture-estimated': 'Delays and losses are estimated from the answers.',
  'warning.capture-saved-whole': 'Saved, this run holds the whole file, with the packets that were not selected.',
  'warning.one-way-edge': '1 edge is one-way in the file; it is used in both directions, unless --directed is given',
  'warning.one-way-edges':
    '{count} edges are one-way in the file; they are used in both directions, unless --directed is given',
  'warning.code-impure':
    'The algorithm does something else when the same run is repeated: it keeps a variable outside its state. Stepping back, hunting and links will not show the same run.',
  'warning.code-unknown-bug':
    'self.bug reads “{what}”, which is not declared under bugs, and so is always off. Declared: {declared}.',
  'warning.code-unportable':
    'Line {line} calls {what}, whose result differs between JavaScript engines: a module and the sandbox may give different digests.',
} as const;
