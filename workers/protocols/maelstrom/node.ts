/** The contract between the protocol and a person's program: time and a line or a timer in; lines, a timer and a log out. */
import type { Json } from '../../core/util/json.ts';

export type NodeInput = {
  /** The node's clock (ns). It never goes back. */
  readonly now: number;
  /** One line of stdin, without its end. Without a line, the node's timer has expired. */
  readonly line?: string;
};

/** Why a node cannot go on. */
export type NodeFailure = {
  /**
   * - `exit`: the program has ended; `what` is its status
   * - `exception`: nothing has caught an error, or Go has panicked; `what` is the message
   * - `missing`: the sandbox lacks something that a real process has; `what` is its name
   * - `no-json`: `what` is the line. The protocol finds this failure when it parses the lines
   * - `flood`: one input has led to too much output; `what` is the limit
   * - `never-rests`: one input has led to too many steps
   * - `memory`: `what` is the limit
   */
  readonly kind: 'exit' | 'exception' | 'missing' | 'no-json' | 'flood' | 'never-rests' | 'memory';
  readonly what: string;
  /** `file:line`, where that is known. */
  readonly place?: string;
};

export type NodeOutput = {
  /** Whole lines of stdout, without their ends. */
  readonly lines: readonly string[];
  /** Whole lines of stderr. */
  readonly log: readonly string[];
  /** When the earliest of the node's timers expires, by its clock (ns, not before `now`). Replaces any earlier answer. */
  readonly timer: number | null;
  /** The lines and the log came before the failure. A node that has failed takes no more input. */
  readonly failure?: NodeFailure;
};

/** One incarnation of a node. The same seed and inputs give the same outputs. No method throws. */
export type NodeInstance = {
  /** The first input starts the program, and needs no line. A line that comes with it is read after the start. */
  step(input: NodeInput): NodeOutput;
  /** The program's top-level variables by name, shortened for the inspector. Looking changes nothing. Go shows none. */
  variables(): { readonly [name: string]: Json };
  /** Frees the memory sooner than the garbage collector would. An instance holds nothing else. */
  dispose(): void;
};

/** Loading a program is asynchronous. Making an instance is not, so a branch or a restart can do it within an event. */
export type NodeProgram = {
  /** @param seed the 32-bit seed of the instance's randomness; it differs by run, node and incarnation */
  create(seed: number): NodeInstance;
};
