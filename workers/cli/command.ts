/** The commands and their options. A command's code is loaded when the command runs, so that each starts quickly. */
import { Command, CommanderError, Option } from 'commander';
import { version } from '../../package.json';
import { BYTES_MAX } from '../io/text/decode.ts';
import { LINKS_MAX, NODES_MAX } from '../io/graphs/graph.ts';
import { InputError } from '../io/text/input-error.ts';
import type { WorkerPool } from './commands/shared/worker-pool.ts';
import { DEFAULT_STATES, DEFAULT_PORT } from './commands/shared/defaults.ts';
import { EFFORT_USUAL, faultKinds, singleFaults } from '../core/model/fault.ts';
import { codecNames } from '../wire/codec-names.ts';
import { CommandError, escaping, type Terminal } from './system/terminal.ts';
import type { Catalog } from '../protocols/catalog.ts';
import { watchUnusedOptions } from './unused-options.ts';
import type { Context } from './commands/shared/context.ts';

function repeated(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value];
}

/** The examples of each command in `--help` and docs/command-line.md. */
export const examples: { readonly [command: string]: readonly string[] } = {
  list: ['list', 'list --search "weighted round-robin"'],
  show: [
    'show raft-election --short > mine.yaml',
    'show routing-ring > mine.json',
    'show orders.pcapng --simulate > orders.json',
    'show architecture.drawio --simulate --short > system.yaml',
  ],
  run: [
    'run routing-abilene --until 10s --json',
    'run raft-chaos --seed 7 --tape tape.jsonl',
    'run balance --set policy=least-connections --set weights=5,1,1',
    'run balance --set trace=@morning.csv',
  ],
  routes: ['routes my-network.graphml --protocol link-state --cut A,B'],
  hunt: [
    'hunt raft-chaos --seeds 1..1000 --bug term-not-persisted --shrink --out failure.json',
    'hunt raft-chaos --seeds 1..1000000 --shard 3/20 --json',
  ],
  sweep: [
    'sweep balance-two-choices --vary load=50%..95%:5% --vary policy=random,least-connections --svg p99.svg',
    'sweep raft-chaos --vary links.loss=0%,1%,5% --metric delayP99Ms --seeds 1..20 --csv runs.csv',
  ],
  compare: [
    'compare before.yaml after.yaml',
    'compare before.yaml after.yaml --set users.rate=400 --seeds 1..30',
    'compare before.yaml after.yaml --weak-spots --faults pause --format markdown',
  ],
  'weak-spots': ['weak-spots routing-two-ways', "weak-spots before.yaml --faults crash --expect 'reliability>=99%'"],
  availability: ['availability design.yaml', "availability design.yaml --expect 'availability>=99.9%' --fixes"],
  report: ['report routing-two-ways --out report.html'],
  explore: [
    'explore paxos-count',
    'explore paxos-count --bug no-promise --out failure.json',
    'explore paxos-count --set clients=1 --losses 1 --json',
  ],
  maelstrom: [
    'maelstrom test -w broadcast --bin node.js --node-count 5 --time-limit 20 --rate 10 --nemesis partition',
    'maelstrom test --challenge 3d --bin node.wasm',
    'maelstrom test --challenge 3c --bin node.js --seeds 1..100 --shrink --out failure.json',
  ],
  try: ['try raft-disruptive', 'try routing-abilene --json'],
  replay: ['replay failure.json'],
  grade: ['grade week-6.lesson.json results/*.json --csv marks.csv', 'grade who-leads ada.result.json --json'],
  check: ['check tape.jsonl'],
  decode: ['decode mqtt-5 320a0005706c616e74000100', 'decode mqtt-3.1.1 messages.txt --again'],
  serve: ['serve', 'serve --port 8080 --no-open', 'serve election.js'],
  bench: ['bench kernel'],
};

const WITHOUT_RESULT = ['show', 'report', 'serve', 'bench'];
const SIMULATING = 'run try sweep compare weak-spots report hunt availability serve'.split(' ');
const CHECKING = 'run sweep compare weak-spots availability report hunt explore replay try grade check maelstrom'.split(
  ' ',
);

/** A command gets its arguments and then its options, and returns the exit status. */
type Action<Args extends unknown[]> = (context: Context, ...args: Args) => Promise<number>;

type Adding = {
  readonly command: (usage: string, says: string) => Command;
  readonly lazily: <Args extends unknown[]>(load: () => Promise<Action<Args>>) => (...args: Args) => Promise<void>;
};

async function inThisThread(catalog: Catalog): Promise<WorkerPool> {
  const { alone } = await import('./commands/shared/worker-pool.ts');
  return alone(catalog);
}

/** Defines the commands. Each passes its exit status to `finished`. */
export function program(
  terminal: Terminal,
  catalog: Catalog,
  workerPool: () => Promise<WorkerPool> = async () => inThisThread(catalog),
  finished: (status: number) => void = () => undefined,
): Command {
  const root = new Command('netsplit')
    .description('Runs distributed algorithms in a simulated network: the same simulator as the page.')
    .version(version);
  const write = (text: string): void => void terminal.write(text);
  // Errors are printed by `netsplit` below, in one line.
  root.exitOverride().configureOutput({ writeOut: write, writeErr: write, outputError: () => undefined });
  const command = (usage: string, says: string): Command => {
    const made = root.command(usage).description(says);
    const lines = examples[made.name()];
    return lines
      ? made.addHelpText('after', `\nExamples:\n${lines.map((line) => `  netsplit ${line}\n`).join('')}`)
      : made;
  };
  let signal: AbortSignal | undefined;
  const context: Context = {
    terminal,
    catalog,
    newWorkerPool: workerPool,
    signal: () => (signal ??= terminal.catchInterrupt?.()),
  };
  const adding: Adding = {
    command,
    lazily:
      (load) =>
      async (...args) =>
        finished(await (await load())(context, ...args)),
  };
  for (const add of [addRunning, addSweep, addWeakSpots, addChecking, addMaelstrom, addTools]) add(adding);
  for (const each of root.commands) {
    if (!WITHOUT_RESULT.includes(each.name())) each.option('--json', 'print one JSON document');
    if (SIMULATING.includes(each.name())) each.option('--simulate', 'of a drawing: run the system that it shows');
    if (CHECKING.includes(each.name())) {
      each.option(
        '--strict',
        'exit status 1 also where there is nothing to check, or a check without expectations is incomplete',
      );
    }
    watchUnusedOptions(each, terminal);
  }
  return root;
}

function withCaptureFlags(command: Command): Command {
  return command
    .option(
      '--decode-as <port=protocol>',
      'of a capture: the protocol on a port, such as 29092=kafka; may repeat',
      repeated,
    )
    .option('--from <time>', 'of a capture: only the packets from this time on, counted from the first packet')
    .option('--to <time>', 'of a capture: only the packets up to this time')
    .option('--filter <filter>', 'of a capture: only the packets that match, such as "tcp.port == 9092"')
    .option('--no-mask', 'of a HAR file: keep queries, headers, bodies and messages, with the secrets in them');
}

const MORE_FILES = 'further traces, Compose files or manifests, which are read together with the first';
const MARKDOWN = 'markdown: for a pull request';
const FORMAT = 'of the tables of --steps: markdown, csv or latex';
const SET = 'a parameter of the scenario; a comma makes a list; @FILE reads a trace; may repeat';
const EXPECT = "what must hold at the end, such as 'reliability>=99%' or 'buy.delayP99Ms<300'; may repeat";

function addRunning({ command, lazily }: Adding): void {
  command('list', 'lists the built-in scenarios; with --json also their protocols and bug switches')
    .option('--search <words>', 'only the scenarios that these words find, the best first; in English or Chinese')
    .action(lazily(async () => (await import('./commands/list.ts')).list));
  withCaptureFlags(command('show <scenario>', 'prints a scenario as its JSON file: a starting point for your own'))
    .argument('[files...]', MORE_FILES)
    .option('--simulate', 'of a capture, HAR file, trace or drawing: a scenario with each host or box in its role')
    .option('--manifests <path>', 'with --simulate: take the instances from Kubernetes manifests or a Compose file')
    .option('--short', 'in the short form, as YAML')
    .option('--json', 'with --short: as JSON. The full form is JSON in any case')
    .action(lazily(async () => (await import('./commands/show.ts')).show));
  withCaptureFlags(
    command(
      'run <scenario>',
      'runs a scenario (a built-in id or a file), or a recording (a file or the text of a share link) to its end',
    ),
  )
    .argument('[files...]', MORE_FILES)
    .option('--seed <n>', 'another seed')
    .option('--until <time>', 'run up to this virtual time, such as 10s')
    .option('--events <n>', 'run this many events')
    .option('--with <file>', 'interventions: a JSON list of {"at": "10s", "do": {…}}')
    .option('--set <name=value>', SET, repeated)
    .option('--bug <name>', 'turn a bug switch on; may repeat', repeated)
    .option('--expect <condition>', EXPECT, repeated)
    .option('--timeseries <file>', 'write the figures of each window as CSV')
    .option('--tape <file>', 'write every event as a line of JSON')
    .option('--states', 'each event on the tape carries the state after it')
    .option('--pcapng <file>', 'write every packet into a capture that Wireshark opens')
    .option('--har <file>', 'write every HTTP request with its answer, as browsers and proxies save them')
    .option('--shiviz <file>', 'write who told whom, with vector clocks, as ShiViz reads them')
    .addOption(
      new Option('--follow <which>', 'tell the way of one request, and where its time went')
        .choices(['slowest', 'typical', 'failed'])
        .conflicts('steps'),
    )
    .option('--steps', 'print the protocol’s tables of steps, as textbooks write them, in place of the summary')
    .option('--format <name>', FORMAT)
    .option('--verbose', 'print every line, the digest and all counters')
    .option('--no-digest', 'leave the digest out of --json and --verbose, which is faster')
    .action(lazily(async () => (await import('./commands/run/run.ts')).run));
  command(
    'routes <graph>',
    `runs a routing protocol on a graph, such as an edge list, a matrix, DOT, draw.io or GraphML (at most ${NODES_MAX} nodes, ${LINKS_MAX} links, ${BYTES_MAX / 1_000_000} MB) and prints every route`,
  )
    .option('--protocol <name>', 'link-state, dijkstra, distance-vector or path-vector', 'dijkstra')
    .option('--from <node>', 'only the routes of this node: its id, or a label that is unique')
    .option(
      '--cost <attribute>',
      'the edge attribute that is the cost (default: 1 a hop, but the entries of a matrix, and with --steps the only such attribute)',
    )
    .option('--cost-divide <n>', 'divide costs by this, and round them')
    .option(
      '--directed',
      'an edge without an opposite leads one way only (default for a matrix that is not symmetric, and with --steps)',
    )
    .option('--undirected', 'an edge without an opposite is used both ways (default for other files)')
    .option(
      '--steps',
      'print the table of Dijkstra’s steps from the node of --from (default: the first), or the distance vectors after each round',
    )
    .option('--format <name>', FORMAT)
    .option(
      '--set <name=value>',
      'a setting of the protocol, such as infinity=100 of distance-vector; may repeat',
      repeated,
    )
    .option('--cut <a,b>', 'cut all links between two nodes after convergence; may repeat', repeated)
    .action(lazily(async () => (await import('./commands/routes/routes.ts')).routes));
}

function addSweep({ command, lazily }: Adding): void {
  command('sweep [scenario]', 'measures a scenario over the values of one or two settings and over seeds, on all cores')
    .option(
      '--vary <name=values>',
      'a setting of --set with its values: a,b,c or FROM..TO:STEP, with units; once, twice for several curves, or not at all to vary only the seed',
      repeated,
    )
    .option(
      '--limit [name]',
      'no --vary: find the last value of a setting at which the expectations hold (default: the load)',
    )
    .option('--metric <name>', 'a figure of the headline or a metric; may repeat (default: the headline)', repeated)
    .option('--seeds <range>', 'the seeds of each point (default: 1..5; --limit takes as many as it needs)')
    .option('--set <name=value>', 'a setting that stays the same; may repeat', repeated)
    .option('--bug <name>', 'turn a bug switch on; may repeat', repeated)
    .option('--expect <condition>', EXPECT, repeated)
    .option('--until <time>', 'the virtual time of each run, such as 60s')
    .option('--warm-up <part>', 'what the headline leaves out: a share of the requests, or a time', '10%')
    .option('--shard <i/n>', 'make only the i-th of n equal shares of the runs')
    .option('--merge <files...>', 'no sweep: put the results (--json) of shards together')
    .option('--csv <file>', 'write a row for each run')
    .option('--svg <file>', 'draw the curves of the first metric')
    .action(lazily(async () => (await import('./commands/sweep/sweep.ts')).sweep));
  command('compare <before> <after>', 'runs two scenarios on the same seeds, and says which figures clearly differ')
    .option(
      '--seeds <range>',
      'the seeds of both (default: 1..10, or 1..3 if those decide it; with --weak-spots, each scenario’s)',
    )
    .option('--set <name=value>', 'a setting of both; may repeat', repeated)
    .option('--metric <name>', 'a figure of the headline or a metric; may repeat (default: the headline)', repeated)
    .option('--until <time>', 'the virtual time of each run (default: that of the longer scenario)')
    .option('--expect <condition>', 'an expectation of both; status 1 if <after> misses it; may repeat', repeated)
    .addOption(
      new Option('--weak-spots', 'compare their weak spots; the status is that of weak-spots for <after>').conflicts([
        'metric',
        'until',
      ]),
    )
    .option('--faults <kinds>', 'with --weak-spots: what is tried, as in weak-spots')
    .option('--for <time>', 'with --weak-spots: how long each failure lasts')
    .option('--format <name>', MARKDOWN)
    .action(lazily(async () => (await import('./commands/compare/compare.ts')).compare));
}

function withFailureFlags(command: Command): Command {
  return command
    .option(
      '--faults <kinds>',
      'what is tried; there are also errors, deploy, burst, partition and all',
      singleFaults.join(','),
    )
    .option('--fixes', 'for a system: try remedies against each weak spot, and show those that help')
    .option('--for <time>', 'how long each failure lasts (default: 5s, or longer for slow work)')
    .option('--seeds <range>', 'try each failure with these seeds, and keep its worst run (default: the scenario’s)')
    .option('--set <name=value>', 'a setting of the scenario; may repeat', repeated)
    .option('--bug <name>', 'turn a bug switch on; may repeat', repeated)
    .option('--expect <condition>', EXPECT, repeated);
}

function addWeakSpots({ command, lazily }: Adding): void {
  withFailureFlags(
    command(
      'weak-spots [scenario]',
      'tries each single failure for a while, on all cores, and ranks them by their harm',
    ),
  )
    .option('--format <name>', MARKDOWN)
    .option('--verbose', 'also list every failure, with its whole reason and the line that repeats it')
    .option('--shard <i/n>', 'try only the i-th of n equal shares of the failures')
    .option('--merge <files...>', 'no search: put the results (--json) of shards together')
    .action(lazily(async () => (await import('./commands/weak-spots/weak-spots.ts')).weakSpots));
  command(
    'availability <scenario>',
    'the share of requests that are on time, given how often the file’s failures happen',
  )
    .option('--fixes', 'for a system: seek the smallest change that reaches the goal')
    .option(
      '--seeds <range>',
      'try each failure with these seeds (default: the scenario’s, and more where chance matters)',
    )
    .option('--set <name=value>', 'a setting of the scenario; may repeat', repeated)
    .option(
      '--expect <condition>',
      "a goal, such as 'availability>=99.9%'; status 1 if it is missed; may repeat",
      repeated,
    )
    .option('--format <name>', MARKDOWN)
    .action(lazily(async () => (await import('./commands/weak-spots/availability.ts')).availability));
  withFailureFlags(
    command('report <scenario>', 'writes the availability, the weak spots and the capacity into one HTML file'),
  )
    .requiredOption('--out <file>', 'the report')
    .option('--language <name>', 'en or zh', 'en')
    .action(lazily(async () => (await import('./commands/weak-spots/report.ts')).report));
}

function addChecking({ command, lazily }: Adding): void {
  command('hunt [scenario]', 'tries many seeds with random faults, on all cores')
    .option('--seeds <range>', 'the seeds to try', '1..100')
    .option('--faults <kinds>', `which may happen: ${faultKinds.join(', ')} (default: all but disk-lost and pause)`)
    .option('--set <name=value>', SET, repeated)
    .option('--bug <name>', 'turn a bug switch on; may repeat', repeated)
    .option('--expect <condition>', EXPECT, repeated)
    .option('--bail', 'stop at the first seed that fails')
    .option('--shrink', 'make the first failure small: few interventions, a short tape')
    .option('--shard <i/n>', 'try only the i-th of n equal shares of the seeds')
    .option(
      '--effort <n>',
      `thousands of events that a seed may spend on faults aimed at its steps, and one seed in five 10 or 50 times as many (default: ${EFFORT_USUAL}); 0: only faults at random times`,
    )
    .option('--merge <files...>', 'no hunt: put the results (--json) of shards together')
    .option('--out <file>', 'write the recording of the first failure')
    .action(lazily(async () => (await import('./commands/hunt/hunt.ts')).hunt));
  command(
    'explore <scenario>',
    'visits every state that a small scenario can reach, whatever order its messages and timeouts come in',
  )
    .option('--losses <n>', 'messages that may be lost on one way (default: what the scenario allows)')
    .option('--duplicates <n>', 'messages that may arrive twice; any: each may arrive any number of times')
    .option('--crashes <n>', 'crashes that may happen; a node may come back at any time, with its disk')
    .option('--set <name=value>', 'a parameter of the scenario; a comma makes a list; may repeat', repeated)
    .option('--bug <name>', 'turn a bug switch on; may repeat', repeated)
    .option('--depth <n>', 'go no further than this many steps')
    .option('--states <n>', 'stop when this many states are known', String(DEFAULT_STATES))
    .option('--out <file>', 'write the shortest way to a violation as a recording')
    .action(lazily(async () => (await import('./commands/explore.ts')).explore));
  command(
    'replay <recording>',
    'runs a recording, or the text of a share link, again; says whether the digest is the same, and whether its violations still happen',
  ).action(lazily(async () => (await import('./commands/run/replay.ts')).replay));
  command(
    'try <scenario>',
    'answers a scenario’s question: runs it without its suggested action and with it, and says the difference',
  )
    .option('--seed <n>', 'another seed')
    .option('--with <file>', 'interventions as for run: answers the last one, given the others')
    .option('--set <name=value>', 'a parameter of the scenario, in both runs; may repeat', repeated)
    .action(lazily(async () => (await import('./commands/run/try.ts')).trySuggestion));
  command(
    'grade <lesson> <recordings...>',
    'runs learners’ results of a lesson again, and prints the points of each; the lesson is a file, a link, or an id of the course',
  )
    .option('--csv <file>', 'write the table as CSV')
    .action(lazily(async () => (await import('./commands/grade.ts')).grade));
  command(
    'check <history>',
    'judges a history of clients (JSONL of invoke, ok, fail and info, or a tape) for linearizability',
  )
    .option('--initial <value>', 'what every key holds before the first operation (default: null)')
    .option('--steps <n>', 'steps of the search for each key, after which the answer is "unknown"')
    .action(lazily(async () => (await import('./commands/check.ts')).check));
}

function addMaelstrom({ command, lazily }: Adding): void {
  command('maelstrom <test> [arguments...]', 'tests a node that is written for Maelstrom, with Maelstrom’s own flags')
    .option('-w, --workload <name>', 'what the clients do, such as echo, broadcast or kafka (default: lin-kv)')
    .option('--bin <file>', 'the node; a .js, .mjs, .ts or .wasm file runs in virtual time, any other in real time')
    .option('--real', 'run the node as real processes in real time, even where the sandbox could run it')
    .option('--node-count <n>', 'the nodes n0 to n(N-1) (default: n1 to n5)')
    .option('--nodes <names>', 'the nodes by their names, such as n1,n2')
    .option('-n, --node <name>', 'one node by its name; may repeat', repeated)
    .option('--nodes-file <file>', 'the nodes by their names, one a line')
    .option('--time-limit <seconds>', 'how long clients begin operations (default: 60)')
    .option('--rate <n>', 'operations a second, of all clients together (default: 5)')
    .option('--concurrency <n>', 'clients; 2n is twice the nodes (default: 1n)')
    .option('--latency <ms>', 'the mean latency between nodes (default: 0)')
    .option('--latency-dist <name>', 'constant, uniform or exponential (default: constant)')
    .option('--nemesis <faults>', 'partition, one-way, loss, duplicate, pause, crash; all is all but crash')
    .option('--nemesis-interval <seconds>', 'the mean time between faults and repairs (default: 10)')
    .option('--topology <name>', 'grid, line, tree2, tree3, tree4 or total (default: grid)')
    .option('--availability <share>', 'the share of operations that must succeed: 0 to 1, or total')
    .option('--consistency-models <names>', 'of transactions (default: strict-serializable)')
    .option('--key-count <n>', 'keys that are in use at a time')
    .option('--max-txn-length <n>', 'steps of a transaction (default: 4)')
    .option('--max-writes-per-key <n>', 'writes after which a key is left (default: 16)')
    .option('--test-count <n>', 'run this many tests, each with the next seed')
    .option('--log-stderr', 'print the nodes’ logs')
    .option('--log-net-send', 'print each message when it is sent')
    .option('--log-net-recv', 'print each message when it arrives')
    .option('--challenge <name>', 'the options and thresholds of a challenge of Gossip Glomers, such as 3d')
    .option('--services <names>', 'services that the code uses without naming them')
    .option('--seed <n>', 'the seed of clients, faults and the nodes’ random numbers (default: 1)')
    .option('--seeds <range>', 'try these seeds on all cores, such as 1..100, and report the first that fails')
    .option('--shrink', 'make a failure small: a short test with few faults')
    .option('--out <file>', 'write the run as a recording, which the page opens')
    .action(lazily(async () => (await import('./commands/maelstrom.ts')).maelstrom));
}

function addTools({ command, lazily }: Adding): void {
  command(
    'decode <protocol> <bytes>',
    `prints the fields of messages and the bytes in which each stands. PROTOCOL is one of ${codecNames.join(', ')}; BYTES is hexadecimal, or a file with a line a message in the order of the conversation, > or < and then the bytes`,
  )
    .option('--again', 'encode the fields again; exit status 1 if other bytes come out')
    .action(lazily(async () => (await import('./commands/decode.ts')).decode));
  command('serve [file]', 'serves the page on this machine and opens it; runs a file again whenever it is saved')
    .option('--port <n>', `another port than ${DEFAULT_PORT}, or than the next one that is free`)
    .option('--no-open', 'only print the address')
    .action(lazily(async () => (await import('./commands/serve/serve.ts')).serve));
  command('bench [parts...]', 'runs the benchmarks, or some of them, and prints their tables').action(
    lazily(async () => (await import('./commands/bench.ts')).bench),
  );
}

/** The message for an error that the user can correct; null for an internal error. */
function sentenceOf(error: unknown): string | null {
  if (error instanceof CommandError || error instanceof InputError) return error.message;
  // Matched by name, because an error from a thread has lost its class.
  if (error instanceof Error && ['CodeStopped', 'InputError'].includes(error.name)) return error.message;
  if (error instanceof CommanderError) {
    return `${error.message.replace(/^error: |\.$/g, '')}; \`netsplit --help\` says what is expected`;
  }
  return null;
}

/**
 * Runs one command.
 * @param workerPool starts the pool that serves the whole command
 * @returns the exit status: 0 fine, 1 an invariant was violated or a check failed, 2 bad input, 130 interrupted
 */
export async function netsplit(
  args: readonly string[],
  rawTerminal: Terminal,
  catalog: Catalog,
  workerPool: () => Promise<WorkerPool> = async () => inThisThread(catalog),
): Promise<number> {
  const terminal = escaping(rawTerminal);
  let status = 0;
  let started: Promise<WorkerPool> | undefined;
  const sharedPool = async (): Promise<WorkerPool> => (started ??= workerPool());
  try {
    if (args.length === 0) throw new CommandError('a command is expected; `netsplit --help` names them');
    await program(terminal, catalog, sharedPool, (result) => (status = result)).parseAsync(args, { from: 'user' });
    return status;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return 0;
    const sentence = sentenceOf(error);
    terminal.fail(
      `netsplit: ${sentence ?? `something failed that should not: ${error instanceof Error ? error.message : String(error)}`}`,
    );
    if (error instanceof CommandError) for (const line of error.details) terminal.fail(`  ${line}`);
    // A run that halted is not an error in the input's format.
    const stopped = error instanceof Error && 'key' in error && String(error.key).startsWith('kernel.');
    return sentence === null || stopped ? 1 : 2;
  } finally {
    await (await started)?.end();
  }
}
