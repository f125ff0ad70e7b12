/** docs/fidelity.md, written from the suites and their fixtures. */
import type { Suite, Verdict } from './suite.ts';

type Result = { readonly suite: Suite; readonly system: string; readonly verdicts: readonly Verdict[] };

function rowOf({ suite, system, verdicts }: Result): string {
  const agreeing = verdicts.filter(({ differences }) => differences.length === 0).length;
  const departures = Object.entries(suite.departures).map(([warning, text]) => `\`${warning}\`: ${text}`);
  const cells = [
    `\`${suite.name}\``,
    system,
    suite.compares,
    verdicts.length,
    agreeing,
    suite.listsMisses ? 'listed below' : departures.join('<br>'),
  ];
  return `| ${cells.map((cell) => (cell === '' ? 'none found' : cell)).join(' | ')} |`;
}

function summaryOf(results: readonly Result[], name: string): string {
  const { suite, verdicts } = results.find((result) => result.suite.name === name)!;
  return suite.summarize!(verdicts);
}

export const fidelityPage = (results: readonly Result[]): string => `# Fidelity

Each suite generates seeded cases, runs them on a real system and on Netsplit, and compares what a user would see. A protocol or a
setting that the table does not name has not been compared in this way; [families.md](families.md) says what each model leaves out.

| Suite | System | Compared | Cases | Agree | Known departures, by the warning that a run gives |
| --- | --- | --- | --- | --- | --- |
${results.map(rowOf).join('\n')}

The cases of the table are recorded in \`workers/dev/conformance/fixtures/\`, and \`npm run test:full\` replays them without any server. To try fresh ones:

\`\`\`sh
npm run conformance                             # 20 fresh cases of each suite
npm run conformance -- nginx --cases 100 --seed 1
\`\`\`

This needs Linux and root: it installs missing systems from Debian, or from conda-forge with \`micromamba\`, and starts and stops them on Unix sockets, on loopback or in network
namespaces of its own. The exit status is 1 if a case differs and its run gives none of the warnings above.

Run \`tcp\` on an idle machine: Linux's CUBIC reacts to the delays that other load causes. About one TCP case in 300 (3 of seeds 1 to 400 and 50001 to 50500) differs
without a warning. After losses, the window may differ from Linux's by one segment, which can add a round trip. Without SACK, three duplicate ACKs for the first segment
may not cause a fast retransmit on Linux.

In \`rabbitmq\`, 2 of 100 fresh cases (seeds 70001 to 70100) differ without a warning: one in a queue's length after a crash, one in the order of a queue that gets dead letters.
Where a declaration differs from the existing queue in several arguments, the error may name any of them. Before the broker is killed, all consumers but one leave, because the order in which it closes channels varies.

## etcd

Each member runs in a network namespace, with an \`election-timeout\` of 2 or 3 s. Up to three faults strike at once: SIGKILL, SIGTERM, SIGSTOP, or a router that drops packets
(one link or all links of a member, in one or both directions, or a partition). Elections are random, so a case agrees if etcd's outcome is among those of 24 seeds:

- **Who serves** a write, a linearizable and a serializable read after 7 election timeouts, and whether all do after the repair: exactly.
- **The term** of each member: exactly if it stays, and otherwise within 1.
- **The time to a new leader**: from a quarter of an election timeout below the least of the seeds to half of one above the most, and two more for each split vote in etcd.

${summaryOf(results, 'etcd')}

The recorded cases are fresh ones (seeds 7001 to 7050). Of 100 others (seeds 5001 to 5100), four differ without a warning. In two, the leader's handover overtook another fault; the suite
sends that SIGTERM last. In one, etcd elected nobody in time in a partly connected cluster without PreVote. In one, two followers missed requests, perhaps because the machine was busy.
On a busy machine, run this suite with a raised priority (\`nice -n -10\`), as these cases were.

Set aside: the time of recovery and the terms after a repair, which depend on when TCP connects again; the latency of requests; changes of membership and snapshots; faults that follow each other.
Debian and conda-forge have only etcd 3.4, so PreVote, the default since 3.5, is turned on by its flag. A case is run again if the machine takes over a quarter of an election timeout to make its cuts.

## Routing while it converges

A ping runs five times a second over the shorter of two paths. A link of that path is cut, or its router loses power or gets SIGTERM; the neighbours lose the carrier, or notice nothing.
In some BGP cases the withdrawal meets a link that loses all packets for 0.5 s, and in some OSPF cases a router has other timers than its neighbours.
Netsplit runs with its defaults, and FRR is given the same timers. A case agrees if the path has the same length before and after, and FRR loses traffic for as long as Netsplit
does at one of 31 phases of its timers, within 2 s (RIP, whose updates come at random times: 10 s).

${summaryOf(results, 'convergence')}

The recorded cases are fresh ones (seeds 1001 to 1080), run after the model and the tolerances were set.

Set aside: differences below the tolerance, such as the time that FRR takes to compute and install a route; FRR's own timers (its BGP has no advertisement interval by default);
areas, shared segments and policies; pauses, restarts and repairs; BFD and graceful restart, which Netsplit does not have.

## nginx, HAProxy and Envoy

A case is a generated configuration of up to five servers, which the real program runs and Netsplit imports. Only the load and the faults are added. For 10 s, servers are
killed, lose power, hang, answer 500 or are slow, and return; a quarter of the requests write. The configurations vary weights, backups, limits, timeouts, retries and health checks.

- **Exactly**, for 50 requests, with times within 100 ms: nginx's round-robin, \`least_conn\` and \`hash\`; HAProxy's \`roundrobin\`, \`static-rr\`, \`leastconn\`, \`first\` and
  \`source\`. For \`source\`, each client's address is the hash that Netsplit has for its key.
- **By shares**, for 400 requests, where the program draws at random or hashes otherwise: \`ip_hash\`, \`hash … consistent\`, \`random\` and \`random two\`; \`url_param\` with both
  hash types, \`random(1)\` and \`random\`. The count of each server and status must agree within 3.5 standard deviations (6 for hashes), and so must the seconds in which
  a server is in use (for nginx, one without a fault) and whether keys move between sound servers. This finds wrong rules, but not small errors in shares.
- **Set aside:** cases whose result in Netsplit changes when times shift by up to 15 ms, which are drawn again; the checks of a \`disabled\` server; sticky sessions, slow start, connections
  that are kept alive, and more than one worker or thread. The suites run with real-time priority, and play a case again if the machine has delayed it.

The recorded cases are seeds 1001 to 1100. Two more of those in \`haproxy\` (1028 and 1033) differed without a warning, and are not kept: after a check had timed out, HAProxy's
later checks came about 50 ms late, and so on the other side of a fault. In \`nginx\`, all of 60 fresh cases agree (seeds 5001 to 5060). In \`haproxy\`, 99 of 100 do (7001 to
7100); in the other one checks also came late, and there is no warning.

Envoy is not run, because neither Debian nor conda-forge has it. \`like: envoy\` follows its documentation; [Balancers](balancers.md) lists the rules and what they leave out.

## Predictions from a trace

A case is a generated system of two to four Node services with up to three instances each, behind nginx. Their endpoints work, call each other one after the other or
at once, and some use Redis or a pool of connections to PostgreSQL. Work is sleep, drawn from a uniform, exponential, log-normal or two-peaked distribution. Each instance has a
bounded pool of workers, and one pool is sized to give way at some tens of requests a second.

The suite measures the load at which the real system saturates. OpenTelemetry's SDK then traces 1,500 requests at 30% of that load, and \`--simulate\` fits a model to the trace.
The real system and the model get the same Poisson arrivals at the other loads. At the recorded load the model is given nothing; at the others, the sizes of the pools and nothing else.

${summaryOf(results, 'prediction')}

The recorded cases are fresh ones (seeds 1011 to 1020), which were first compared after the fitting was finished; later changes of the fitting were checked against them. Each real figure is one run of 1,000 to 3,000 requests with random
times of work, so it varies by chance too. Near saturation, an error of a few percent in a measured time becomes one of tens of percent in the delay. The real systems run with real-time priority.
The largest miss (seed 1017) comes from an assumption: a service's workers are free during its calls, which its trace does not show, and the model holds them. Set \`blocking: false\` for such a service.
In seed 1018 the model saturates 3% too early, and so has too long a tail at high loads.

A model from a trace cannot know what the recorded load does not show:

- **Contention for the processor.** Work takes as long at every load. The suite's services sleep, so it does not test this; a service that computes slows down earlier than its model.
- **Locks** and hot rows, which make requests wait for each other only when many run at once.
- **Garbage collection**, and caches that miss more often, when more requests are in memory.
- **Limits that were never reached**: pools, queues, rate limits, timeouts and retries. The band covers only the numbers of workers, from the fewest that the trace allows to twice the assumed ones.
  A system with more room than that saturates beyond the band.

## Kafka

No Kafka broker is run, because neither Debian nor conda-forge has one. The model takes its rules and defaults from the source and tests of Kafka 4.0 and from the KIPs.
The tests in \`workers/protocols/brokers/kafka/\` name the classes, KIPs and documents that they follow. They show that the model does what those say, not that a real cluster gives the same times.
`;
