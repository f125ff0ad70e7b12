/** A node as a real process. Only `--bin` on the command line leads here: no scenario, recording or link can. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { LINES_MAX, Output, OUTPUT_MAX } from '../../io/maelstrom/nodes/environment.ts';
import type { NodeOutput } from '../../protocols/maelstrom/node.ts';
import { CommandError } from '../system/terminal.ts';

export type Command = { readonly file: string; readonly args: readonly string[] };

/** The limits of output hold from one input to the next, or for this long (ms): timers may print without an input. */
const FLOOD_WINDOW = 5000;
/** After an exit, the last output is awaited for this long (ms). A child of the node may keep the pipes open. */
const LAST_OUTPUT = 200;
const hasGroups = process.platform !== 'win32';

export class NodeProcess {
  /** Rejects with a CommandError if the program cannot be started. */
  readonly started: Promise<void>;
  /** Resolves when the process has gone. */
  readonly ended: Promise<void>;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #output = new Output();
  #window = { start: performance.now(), lines: 0, characters: 0 };
  #isKilled = false;

  /** @param print receives complete lines as they arrive, and finally any failure */
  constructor({ file, args }: Command, print: (output: NodeOutput) => void) {
    // Its own process group, so that the children of a shell script end with it.
    const child = spawn(file, args, { detached: hasGroups });
    this.#child = child;
    this.started = once(child, 'spawn').then(
      () => {},
      (error: NodeJS.ErrnoException) => Promise.reject(startError(file, error)),
    );
    this.ended = new Promise((resolve) => child.once('exit', () => resolve()).once('error', () => resolve()));
    const pass = (): void => {
      if (this.#isKilled) return;
      const output = this.#limited(this.#output.take(null));
      if (output.failure) this.kill();
      if (output.failure || output.lines.length + output.log.length > 0) print(output);
    };
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (text: string) => {
        this.#output.write(stream, text);
        pass();
      });
    }
    // A node's exit is reported below, not through its broken pipe.
    child.stdin.on('error', () => {});
    child.once('exit', (status, signal) => {
      const exited = (): void => {
        this.#output.fail({ kind: 'exit', what: String(status ?? signal) });
        pass();
      };
      child.once('close', exited);
      setTimeout(exited, LAST_OUTPUT).unref();
    });
  }

  write(line: string): void {
    this.#window = { start: performance.now(), lines: 0, characters: 0 };
    this.#child.stdin.write(`${line}\n`);
  }

  signal(name: NodeJS.Signals): void {
    const { pid } = this.#child;
    if (pid === undefined || this.#isKilled) return;
    try {
      process.kill(hasGroups ? -pid : pid, name);
    } catch {
      // The whole group has ended by itself.
    }
  }

  /** Any output of the process is ignored after this. */
  kill(): void {
    this.signal('SIGKILL');
    this.#isKilled = true;
    for (const stream of this.#child.stdio) stream?.destroy();
  }

  #limited(output: NodeOutput): NodeOutput {
    const now = performance.now();
    if (now - this.#window.start > FLOOD_WINDOW) this.#window = { start: now, lines: 0, characters: 0 };
    const window = this.#window;
    window.lines += output.lines.length;
    for (const line of [...output.lines, ...output.log]) window.characters += line.length + 1;
    if (window.lines <= LINES_MAX && window.characters <= OUTPUT_MAX) return output;
    const what = window.lines > LINES_MAX ? `${LINES_MAX} lines` : `${OUTPUT_MAX / 1_000_000} MB`;
    return { lines: [], log: [], timer: null, failure: { kind: 'flood', what } };
  }
}

function startError(file: string, { code, message }: NodeJS.ErrnoException): CommandError {
  if (code === 'EACCES') return new CommandError('{file} may not be executed; chmod +x allows that', { file });
  if (code === 'ENOENT') {
    return new CommandError('{file} names an interpreter in its first line that is not there', { file });
  }
  return new CommandError('{file} cannot be started: {message}', { file, message });
}
