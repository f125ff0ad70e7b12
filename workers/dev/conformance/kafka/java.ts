/** Gets Kafka from Maven Central, and starts JVMs that are cheap enough for several clusters on one machine. */
import { execFileSync, type ChildProcess } from 'node:child_process';
import { on } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { start, type Lab } from '../lab.ts';

export const SOURCES = 'workers/dev/conformance/kafka';
const PATIENCE_MS = 180_000;

const fileOf = (version: string, name: string): string =>
  join(tmpdir(), 'netsplit-conformance', `kafka-${version}`, name);

const filesIn = (folder: string, ending: string): string[] =>
  readdirSync(folder).flatMap((name) => (name.endsWith(ending) ? join(folder, name) : []));

const run = (program: string, ...options: string[]) => execFileSync(program, options, { stdio: ['ignore', 2, 2] });

/** @param train runs a case. The classes that it loads are archived, so that later JVMs start sooner */
export async function installKafka(version: string, train: () => Promise<unknown>): Promise<void> {
  const own = (name: string): string => fileOf(version, name);
  if (!existsSync(own('libs'))) {
    const properties = [`-Dkafka.version=${version}`, `-DoutputDirectory=${own('libs')}`];
    run('mvn', '--quiet', '--batch-mode', '--file', SOURCES, ...properties, 'dependency:copy-dependencies');
  }
  run('javac', '-cp', own('libs/*'), '-d', own('classes'), ...filesIn(SOURCES, '.java'));
  if (existsSync(own('shared.jsa'))) return;
  await train();
  const lists = filesIn(own('.'), '.loaded').map((file) => readFileSync(file, 'utf8').replaceAll(/ id: \d+/g, ''));
  // A JVM that is killed may leave half a line.
  const classes = new Set(lists.flatMap((list) => list.split('\n').slice(0, -1)));
  writeFileSync(own('shared.list'), `${[...classes].join('\n')}\n`);
  const files = [`-XX:SharedClassListFile=${own('shared.list')}`, `-XX:SharedArchiveFile=${own('shared.jsa')}`];
  run('java', '-Xshare:dump', '-Xlog:disable', '-Xmx200m', ...files, '-cp', own('libs/*'));
}

function commandOf(version: string, main: string): string[] {
  const own = (name: string): string => fileOf(version, name);
  const logging = ['logFile=System.out', 'defaultLogLevel=info', 'showDateTime=true', 'dateTimeFormat=HH:mm:ss.SSS'];
  const options = [
    existsSync(own('shared.jsa'))
      ? `-XX:SharedArchiveFile=${own('shared.jsa')}`
      : `-XX:DumpLoadedClassList=${own('%p.loaded')}`,
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-XX:-UsePerfData',
    '-Xmx200m',
    '-Djava.net.preferIPv4Stack=true',
    // The lab has no name server to wait for.
    '-Djdk.net.hosts.file=/dev/null',
    ...logging.map((property) => `-Dorg.slf4j.simpleLogger.${property}`),
  ];
  // Linux shares the processor among sessions, so in its own a JVM that starts does not hold up the others.
  return ['setsid', 'java', ...options, '-cp', `${own('libs/*')}:${own('classes')}`, main];
}

/** A JVM that obeys lines. What it runs after `start` prints `ended` at its end. */
export class Java {
  readonly child: ChildProcess;
  readonly output: Interface;
  isAlive = true;
  isRunning = false;
  /** Gets each line of the output. */
  watch: (line: string) => void = () => {};

  constructor(lab: Lab, version: string, place: number, main: string) {
    this.child = start(lab, place, commandOf(version, main), ['pipe', 'pipe', 2]);
    this.child.on('exit', () => this.kill());
    this.output = createInterface({ input: this.child.stdout! });
    this.output.on('line', (line) => {
      if (line === 'ended') this.isRunning = false;
      this.watch(line);
    });
  }

  tell(line: string): void {
    if (line.startsWith('start')) this.isRunning = true;
    if (this.isAlive) this.child.stdin?.write(`${line}\n`);
  }

  /** @returns the next line that begins with `answer` */
  async ask(question: string, answer: string, patience = PATIENCE_MS): Promise<string> {
    this.tell(question);
    for await (const [line] of on(this.output, 'line', { signal: AbortSignal.timeout(patience), close: ['close'] })) {
      if (line.startsWith(answer)) return line;
    }
    throw new Error(`A JVM has ended before it printed "${answer}"`);
  }

  /** Kills the JVM if its program does not end in time. */
  async stop(patience = PATIENCE_MS): Promise<void> {
    if (this.isRunning) await this.ask('stop', 'ended', patience).catch(() => this.kill());
  }

  kill(): void {
    this.isAlive = false;
    this.isRunning = false;
    this.child.kill('SIGKILL');
  }
}
