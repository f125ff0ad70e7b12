/** The entry point of the package `netsplit`. Each function imports its implementation when it is first called. */
import type * as types from './types.ts';

export { defineProtocol, MILLISECOND, SECOND } from '../protocols/algorithms/own/interface.ts';
export type {
  Answer,
  ClientRequest,
  ProtocolDefinition,
  Self,
  States,
  Store,
} from '../protocols/algorithms/own/interface.ts';
export type * from './types.ts';

/**
 * Simulates a protocol until nothing more happens, the scenario's time is over, or `options.until` is reached. An error
 * in the protocol's code or in the options rejects the promise with a one-sentence message.
 */
export async function simulate<State>(
  protocol: types.Runnable<State>,
  options: types.RunOptions = {},
): Promise<types.RunResult<State>> {
  return (await start(protocol, options)).finish();
}

/** Creates a simulation that is paused before its first event, so that a test can step through it and inject faults. */
export async function start<State>(
  protocol: types.Runnable<State>,
  options: types.RunOptions = {},
): Promise<types.Simulation<State>> {
  return (await import('./simulate.ts')).start(protocol, options);
}

/** Searches for invariant violations by running the protocol with random faults, for 100 seeds by default. */
export async function hunt<State>(
  protocol: types.Runnable<State>,
  options: types.HuntOptions = {},
): Promise<types.HuntResult> {
  return (await import('./hunt.ts')).hunt(protocol, options);
}

/** Model checking: searches for invariant violations in every order of message deliveries and timer expiries. */
export async function explore<State>(
  protocol: types.Runnable<State>,
  options: types.ExploreOptions = {},
): Promise<types.ExploreResult> {
  return (await import('./explore.ts')).explore(protocol, options);
}

/** Varies one or two settings, and measures all metrics at each combination of values, with 5 seeds by default. */
export async function sweep<State>(
  protocol: types.Runnable<State>,
  options: types.SweepOptions,
): Promise<types.SweepResult> {
  return (await import('./sweep.ts')).sweep(protocol, options);
}
