/** docs/fidelity.md, written from the suites and their fixtures. */
import type { Suite, Verdict } from './suite.ts';
import { unrecorded } from './unrecorded.ts';

type Result = { readonly suite: Suite; readonly system: string; readonly verdicts: readonly Verdict[] };

function countsOf({ suite, verdicts }: Result): string {
  const { cases = 0, differing = 0, isLowerBound = false } = unrecorded[suite.name] ?? {};
  const agreeing = verdicts.filter(({ differences }) => differences.length === 0).length + cases - differing;
  return `${verdicts.length + cases} | ${isLowerBound ? 'at most ' : ''}${agreeing} | ${verdicts.length}`;
}

const rowOf = (result: Result): string => `| \`${result.suite.name}\` | ${result.system} | ${countsOf(result)} |`;

const comparedOf = ({ suite }: Result): string => `| \`${suite.name}\` | ${suite.compares} |`;

function differencesOf({ suite }: Result): readonly string[] {
  const warned = Object.entries(suite.departures).map(([warning, text]) => [text, `\`${warning}\``]);
  const silent = (unrecorded[suite.name]?.differences ?? []).map((text) => [text, 'none']);
  return [...warned, ...silent].map((cells) => `| \`${suite.name}\` | ${cells.join(' | ')} |`);
}

function summaryOf(results: readonly Result[], name: string): string {
  const { suite, verdicts } = results.find((result) => result.suite.name === name)!;
  return suite.summarize!(verdicts);
}

export const fidelityPage = (results: readonly Result[]): string => `# Fidelity

To decide how far to trust a result, look up its protocol here. For example, Raft behaved like a real etcd in most cases, and each exception is listed. Each suite generates cases, runs them on a real system and on Netsplit, and compares what a user would see.
A protocol or a setting that is not named here has not been compared in this way; [Inside the families](families.md) says what each model leaves out.

## How well it agrees

The table counts all cases that were run. Some were recorded: they are in \`workers/dev/conformance/fixtures/\`, and \`npx vitest run fidelity\` replays them without any server.
Of the others, only counts remain, so later changes are not checked against them. The tables of times and errors further down cover the recorded cases.

| Suite | System | Cases | Agree | Recorded |
| --- | --- | --- | --- | --- |
${results.map(rowOf).join('\n')}

\`tcp\` has “at most” because an unrecorded case counted as differing only if Netsplit gave no warning.

## Known differences

Where the last column names a warning, Netsplit gives it in runs that may be affected. The differing cases of [\`patroni\`](#a-databases-failover), [\`kafka\`](#kafka), [\`faults\`](#single-failures) and [\`prediction\`](#predictions-from-a-trace) are listed below.

| Suite | Difference | Warning |
| --- | --- | --- |
${results.flatMap(differencesOf).join('\n')}

## What is compared

| Suite | Compared, and within which tolerance |
| --- | --- |
${results.map(comparedOf).join('\n')}

## Compare it yourself

\`\`\`sh
npm run conformance                             # 20 new cases of each suite
npm run conformance -- nginx --cases 100 --seed 1
npm run conformance -- faults --seed 0          # the recorded failures again
\`\`\`

This needs Linux and root: it installs missing systems from Debian, from Maven Central, or from conda-forge with \`micromamba\`, and starts and stops them on Unix sockets, on loopback or in network
namespaces of its own. The exit status is 1 if a case differs and its run gives none of the warnings above. Use an idle machine, because Linux's CUBIC and etcd's elections react to the delays that other load causes. On a busy one, run \`etcd\` and \`patroni\` with a raised priority (\`nice -n -10\`).

## etcd

Each member runs in a network namespace, with an \`election-timeout\` of 2 or 3 s. Up to three faults strike at once: SIGKILL, SIGTERM, SIGSTOP, or a router that drops packets
(one link or all links of a member, in one or both directions, or a partition). A leader's SIGTERM is sent last. Elections are random, so a case agrees if etcd's outcome is among Netsplit's with 24 seeds:

- **Who serves** a write, a linearizable and a serializable read after 7 election timeouts, and whether all do after the repair: exactly.
- **The term** of each member: exactly if it stays, and otherwise within 1.
- **The time to a new leader**: from a quarter of an election timeout below Netsplit's shortest to half a timeout above its longest, plus two timeouts for each split vote in etcd.

${summaryOf(results, 'etcd')}

Not compared: the time of recovery and the terms after a repair, which depend on when TCP connects again; the latency of requests; snapshots; faults that follow each other.
Debian and conda-forge have only etcd 3.4, so PreVote, the default since 3.5, is turned on by its flag. A case is run again if the machine takes over a quarter of an election timeout to make its cuts.

\`etcd-members\` tries each change of membership once. Not compared: a change within 5 s of a silent failure or of a repair. For that long after a repair etcd still refuses changes, unlike Netsplit.

## A database's failover

Three PostgreSQL servers run under Patroni, with one etcd. Two clients write a numbered row every 250 ms, and turn to the next server after an error or 1 s. When the primary is cut from all, the near client stays on its side, and the far client does not.
The primary's processes get SIGKILL or SIGSTOP, its Patroni gets SIGTERM, or a router drops its packets, for 4 s or until well after the cluster has reacted.
\`ttl\` is 21 to 30 s, and \`loop_wait\` and \`retry_timeout\` are a third of it, as by default. “Synchronous” means \`synchronous_mode\` with both standbys, not strict.

The model is a [\`database\` part](systems.md#failover). Its \`failover\` is the time from the fault until Patroni's leader lock expires, and its \`fallback\` is PostgreSQL's \`wal_sender_timeout\` of 60 s.
The model is not tuned to the last 20 cases, which all agree. The first 50 ran on an overloaded machine. The table gives the outage of the client that fared worse.

${summaryOf(results, 'patroni')}

Remaining differences:

- **A frozen primary can take the lock back.** Over etcd's v3 API, Patroni 3.0.2 renews its lock without checking who holds it. In one of two long freezes, the primary woke and displaced its successor, and 134 synchronous writes were lost. Netsplit never does this. Patroni 4.1.6's source checks the holder, as does 3.0.2 for the v2 API, which the suite therefore uses.
- **A real failover** takes up to 4 s longer. The standbys spend 2 s of that trying to reach a silent primary.
- **The pause of 3.4 s** in an asynchronous cut from the standbys has no cause in the servers' logs. The machine was overloaded, and two other such cases had no pause.
- **Not compared:** faults of standbys and of etcd, several faults, restarts, reads, \`failsafe_mode\`, the watchdog, and \`semi-synchronous\`, which follows MySQL's manual. A former primary that restarts in Netsplit takes writes until it hears of its successor or steps down.

## Routing while it converges

A ping runs five times a second over the shorter of two paths. A link of that path is cut, or its router loses power or gets SIGTERM; the neighbours lose the carrier, or notice nothing (“silent”).
In some BGP cases the withdrawal meets a link that loses all packets for 0.5 s, and in some OSPF cases a router has other timers than its neighbours.
Netsplit runs with its defaults, and FRR is given the same timers. A case agrees if the path has the same length before and after, and FRR loses traffic for as long as Netsplit
does in one of 31 runs with differently phased timers, within 2 s (RIP, whose updates come at random times: 10 s).

${summaryOf(results, 'convergence')}

Not compared: differences below the tolerance, such as the time that FRR takes to compute and install a route; FRR's own timers (its BGP has no advertisement interval by default);
areas, shared segments and policies; pauses, restarts and repairs; BFD and graceful restart, which Netsplit does not have.

## nginx, HAProxy and Envoy

A case is a generated configuration of up to five servers, which the real program runs and Netsplit imports. Only the load and the faults are added. For 10 s, servers are
killed, lose power, hang, answer 500 or are slow, and return; a quarter of the requests write. The configurations vary weights, backups, limits, timeouts, retries and health checks.

- **Request by request**, for 50 requests, with times within 100 ms: nginx's round-robin, \`least_conn\` and \`hash\`; HAProxy's \`roundrobin\`, \`static-rr\`, \`leastconn\`, \`first\` and
  \`source\`. For \`source\`, each client's address is the hash that Netsplit has for its key.
- **By shares**, for 400 requests, where the program draws at random or hashes unlike Netsplit: \`ip_hash\`, \`hash … consistent\`, \`random\` and \`random two\`; \`url_param\` with both
  hash types, \`random(1)\` and \`random\`. The number of answers per server and status must agree within 3.5 standard deviations (6 for hashes). Both must also agree on the seconds in which
  a server is in use (for nginx, only servers without faults), and on whether keys move between servers without faults. This finds wrong rules, but not small errors in shares.
- **Not compared:** cases whose result in Netsplit changes when times shift by up to 15 ms, which are replaced; the checks of a \`disabled\` server; sticky sessions, slow start, connections
  that are kept alive, and more than one worker or thread. The suites run with real-time priority, and play a case again if the machine has delayed it.

Envoy is not run, because neither Debian nor conda-forge has it. \`like: envoy\` follows its documentation; [Balancers](balancers.md) lists the rules and what they leave out.

## Brokers

- **\`mqtt\`** covers MQTT 3.1.1 and 5, shared subscriptions, retained messages, wills, expiry, queue limits, pipelines and persistence; clients and the broker are killed and stopped.
  Netsplit runs with [\`mosquittoQuirks\`](families.md#brokers). Not compared: keep-alive, and steps that overlap in time.
- **\`rabbitmq\`** covers one node with classic and quorum queues, policies and vhosts. The suite kills consumers. It kills or stops the broker only when a single consumer is left. Not compared: clusters, the memory alarm,
  the order of two copies that reach a queue on different paths, \`redelivered\` after a graceful restart, and which of several differing arguments an error names.

## Single failures

A case is one failure that [\`weak-spots\`](weak-spots.md) lists, played for 5 s on real programs with the model's own arrival times and keys. Each node has a network namespace, and each user's request its own connection.
A crash is SIGKILL and a new start, a pause is SIGSTOP, slow work sleeps ten times as long, and for a cut a router drops the packets. Real recovery ends with the first good answer after the last bad request.
The models are in \`workers/dev/conformance/faults/\`. Each real figure is one run.

In \`faults-shop\`, nginx balances three gunicorn instances. Each asks Redis, then PostgreSQL if the cache misses, and then an optional service. Redis is not slowed. Netsplit's rules are tuned to this shop, so it is no independent test.

${summaryOf(results, 'faults-shop')}

- **A paused nginx with timeouts.** On waking, it times out a request whose answer has arrived, and takes that server out. Its backlog then causes timeouts at the other two, which it takes out for the 10 s of \`fail_timeout\`.
- **A cut before the database.** The real pool was not full, and its new connections opened right after the repair. In Netsplit a pool's queries share one TCP connection, and all wait for its next retransmission.

In \`faults-orders\`, HAProxy checks two or three Node instances, which publish to one RabbitMQ with amqplib, with or without confirms. One or two consumers query PostgreSQL, and their messages are judged too.
Neither the models nor the rules are tuned to its measurements. Its load is light, and it has no cluster of brokers.

${summaryOf(results, 'faults-orders')}

A restart takes no time in these models. The real consumer needs 0.2 s, which makes more of its backlog late. The real RabbitMQ needs about 4 s; with slow name look-ups it needs 14 s, and the case ends before it recovers.
Real recovery varies: after the cut billing–bus it took 4.2 s when recorded, which agrees, but has also taken 4.6 s, too far from Netsplit's 3.0 s.

## Availability

[\`availability\`](availability.md) is compared with Netsplit's own plain runs, not with a real system. Tests hold it against the formulas for series, parallel and two of three.

A case is a generated system of one of twelve shapes, such as a failover, a cache or two zones, with 2 or 4 requests a second. Its failures last 5 to 400 s. One plain run of two hours has each of them exactly 3 to 40 times, at random moments that are chosen so that they overlap as long as expected.
In 12 systems, two such runs differed by 5% in the median, and by at most 13%. A case agrees if the bad minutes of its clients and its consumer are within 20% of that run's. Each case is counted as it came out when it was new.

| Seeds | Cases | Agree | The interval holds the run's figure |
| --- | --- | --- | --- |
| 1 to 24, to which the method is tuned | 24 | 23 | 18 |
| 101 to 124, which \`npm run bench -- availability\` runs | 24 | 21 | 21 |
| 201 to 209, after uncertain trials got more repeats | 9 | 9 | 7 |

The interval covers only the chance in the trials, so it holds less often than 19 times in 20. These cases differ:

- **One failure changes the next** (seeds 13 and 109, about half too low). A balancer may eject only one server, and has not yet taken back the last one. Each trial begins with a healthy system, so failures must be further apart than such memory lasts.
- **An overload that only sometimes tips over** (seed 111, 22% too high, within its interval).
- **Three instances down at once** (seed 121) was expected for 2 s, and did not happen in the run.

In a trial, failures that overlap begin together. That is too low where they are only a few times as long as the reaction: by 15% for a failover of 60 s and failures of 400 s.

## Predictions from a trace

A case is a generated system of two to four Node services with up to three instances each, behind nginx. Their endpoints do work and call each other, in sequence or
in parallel. Some use Redis or a pool of connections to PostgreSQL. The work is a sleep whose length has a uniform, exponential, log-normal or two-peaked distribution. Each instance has a
bounded pool of workers, and one pool is sized to saturate (“give way”) at some tens of requests a second.

The suite measures the load at which the real system saturates. OpenTelemetry's SDK then traces 1,500 requests at 30% of that load, and \`--simulate\` fits a model to the trace.
The real system and the model get the same Poisson arrivals at the other loads. At 30% the model knows only the trace; at other loads, also the pools' sizes.

${summaryOf(results, 'prediction')}

The fitting is tuned to these ten systems, so a new system may be predicted less well. Each real figure is one run of 1,000 to 3,000 requests with random
work times, so it varies by chance too. Near saturation, an error of a few percent in a measured time becomes one of tens of percent in the delay. The real systems run with real-time priority.
The largest miss comes from a service whose workers are free during its calls. A trace does not show that, so the model keeps them busy. Set \`blocking: false\` for such a service.

A model from a trace cannot know what the recorded load does not show:

- **Contention for the processor.** Work takes as long at every load. The suite's services sleep, so it does not test this; a service that computes slows down earlier than its model.
- **Locks** and hot rows, which make requests wait for each other only when many run at once.
- **Garbage collection**, and caches that miss more often, when more requests are in memory.
- **Limits that were never reached**: pools, queues, rate limits, timeouts and retries. The model has none of them until you give them, and says what each pool would need.

### A shop with auto-instrumentation

k6 sends requests to a shop of three services and PostgreSQL. OpenTelemetry's auto-instrumentation reports to Jaeger through its Zipkin port,
and the model is fitted to Jaeger's download of at most 500 traces. The service \`orders\` saturates first (“gives way”): it keeps a connection while another service charges a card.
Percentages after “at” are of the saturating load, and “the size” means that the model is told the pool's size. A model's rate is where it predicts saturation. Figures beyond the tolerance are bold.

${summaryOf(results, 'prediction-shop')}

Each real figure is one run of 80 s on a busy machine, so its delays are rough. The fitting is tuned to these downloads.
At a low load, SQLAlchemy's spans do not show that a connection is kept during a call. The model keeps it to the end of the request, and warns that this is a guess.

The Python shops need \`opentelemetry-instrument\` and its \`python3\` on the \`PATH\`, with \`gunicorn\`, \`flask\`, \`requests\`, \`psycopg2\`, \`sqlalchemy<2.1\`, \`opentelemetry-distro\`,
\`opentelemetry-exporter-zipkin-json\` and the instrumentations of these libraries.

### Other traces

Tests replay only HotROD's traces. The real limit is known only for the first three systems.

| Traces | Result |
| --- | --- |
| A larger shop in Node, with Redis and two pools; it saturates at 16.3 requests a second | The right pool. 16.3 from 1,509 traces at a low load and the sizes of the pools; 14.5 (−11%) from 280 traces at a high load alone, with a p99 of its busiest query more than twice the recorded one |
| A lending library of four gunicorn services, to which the fitting is not tuned, in two deployments that saturate at 13.2 and 12.5 requests a second | The right pool and the right threads, and p99 at 75% within 18%. Saturation is 13% to 21% too high: the mix of requests and the speed of the machine differed between the runs. From traces of the saturated runs it is 2% too high |
| Jaeger's HotROD 1.31, to which the fitting is tuned | The right limits (below). The entry point's p50 is within 6% and its p99 within 20% |
| DeathStarBench's hotel reservation, 1,000 files of the TraceWeaver project | All 6 endpoints match. No limit shows |
| DeathStarBench's media service, from the same project | The entry point matches. 10 of 12 endpoints miss, some by about 1 ms in 2 to 4 ms; the model warns |
| The OpenTelemetry demo: an excerpt with 17 requests, from the tests of otlp2parquet | 5 of 15 endpoints miss, with a warning. It is too short to show a true limit |
| Ten files of Zipkin's \`zipkin-lens/testdata\`, of one to five requests | Six models match. Four are too slow at half of their endpoints or more, and warn |

| HotROD's limit, in requests a second | Real | From traces at about 30% | At about 70% |
| --- | --- | --- | --- |
| the database's lock | 3.30 | 3.34 | 3.37 |
| the pool for \`route\`, with \`-M\` | 5.82 | 5.78 | 6.02 |
| the same, with \`-D 100ms\` | 5.78 | 5.83 | 5.91 |

Five of these six models warn that an inner endpoint is off, by up to 35%. In HotROD, exactly every fifth call to Redis fails, and requests take turns at the pool.

## Kafka

\`npm run conformance -- kafka\` plays scenarios on Apache's own brokers, controllers and Java clients, each in a JVM and a network namespace. A fault is SIGKILL, SIGSTOP, Kafka's own shutdown, or a router that drops packets.
Three cases run at once on two cores. Load changes the times, so run nothing else.

A case agrees if one of 12 runs of Netsplit matches all its figures. The runs differ in seed, in the phase of the timers, and in the order in which the consumers start. Where there are faults, they also delay each link by up to 6 ms.
Netsplit is given each broker's real start-up time, without its wait for the controller. A killed broker is a plain \`crash\`.

- **Exactly:** whether any record is lost after its confirmation, fails at the producer with an error, or is never read, read twice or out of order; the exception that ends a consumer; its partitions at the end (only their number, unless the assignor is \`range\`).
- **Within a fifth or 1.5 s:** the number of such records (1.5 s of publishing), the longest waits until confirmation and reading, and the time in which records wait over 2 s (the outage). Without faults also the median wait, within a fifth or 0.1 s.

### Generated cases

Three brokers and a controller serve the producer \`shop\` and the group \`billing\` of c1 and c2; \`audit\` reads what their transactions write. Sessions and requests time out after 5 to 12 s.
A \`partition\` cuts a node from all others, and a \`cut\` separates a broker from all but its clients.

The model is tuned to 259 runs that are not recorded, most of them on an overloaded machine. The first table counts the 180 of them whose verdicts were kept.
The recorded cases are four sets of 60, of which 54, 55, 58 and 57 agreed when they were new. The model is tuned to the first three sets.

${summaryOf(results, 'kafka')}

### Experiments

Each experiment tests one mechanism, and the model is tuned to them. The first table also counts a run of each on an overloaded machine, but not one in cold JVMs.

${summaryOf(results, 'kafka-experiments')}

On Kafka 4.4.0, ${summaryOf(results, 'kafka-newest')}

Two rules of Kafka 4.4 explain this. When the followers return, it elects one of them, where 4.0 and Netsplit wait for the last leader (KIP-966). And after a controlled shutdown it lets a broker back in at once.

### The scenarios' answers

${summaryOf(results, 'kafka-answers')}

An arrow leads from the figure without the scenario's suggested change to the one with it. All but \`broker-consumer-protocol\` ran on an overloaded machine.

### What the model lacks

- **A frozen consumer that wakes** reads one fetch or its whole backlog before it learns that it is fenced. Real runs of one case vary in this; Netsplit's might never.
- **Transactions** follow the protocol before KIP-890, which has different requests, and their coordinator does not wait for its own log. They are shorter than real ones, so a fault leaves one open less often. An open one holds up its readers until \`transaction.timeout.ms\`.
- **A killed broker's connections** close at once. Real ones took up to 0.2 s, in which a record with \`acks=0\` is lost. That happened in 1 of the 10 recorded kills with \`acks=0\`. To lose such a record in Netsplit, \`pause\` the broker shortly before its \`crash\`.
- **A producer may reconnect to a former leader** before it hears of the new one, and with \`acks=0\` lose its backlog there. Kafka did so in 4 of 14 runs of one case, and Netsplit does in 33 of 60.
- **A group whose coordinator cannot write** loses members in an order that depends on races. Who ends with which partition or exception, and what is read twice, may differ: four real runs of one case read 3, 3, 12 and 47 records twice.
- **Segments** under 1 MiB are allowed for a broker, where Kafka 4.0 allows them only for a topic.
- **Not compared:** errors that a client retries by itself, retention, high load, and Kafka as a part of a system.
`;
