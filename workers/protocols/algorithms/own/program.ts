import type { Description } from './description.ts';
import type { Mistake, Result, Runner } from './runner.ts';

/** An algorithm that is ready to be called, as a module or in the sandbox. */
export type Program = Description & {
  readonly runner: Runner;
  /** @param within the function that was called, as a path: `receive`, `invariants` */
  readonly errorOf: (mistake: Mistake, within: string) => Error;
};

/** @throws the program's error for a mistake */
export function valueOf<Value>(program: Program, result: Result<Value>, within: string): Value {
  if ('mistake' in result) throw program.errorOf(result.mistake, within);
  return result.value;
}
