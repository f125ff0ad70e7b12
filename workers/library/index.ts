/** The package `netsplit`. Each function loads its code when it is first called. */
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

/** Runs a protocol until it is at rest, or to `until`. A mistake in the algorithm rejects with one sentence. */
export async function simulate<State>(
  protocol: types.Runnable<State>,
  options: types.Options = {},
): Promise<types.RunResult<State>> {
  return (await start(protocol, options)).finish();
}

/** A run that stands before its first event, for a test to step through and disturb. */
export async function start<State>(
  protocol: types.Runnable<State>,
  options: types.Options = {},
): Promise<types.Simulation<State>> {
  return (await import('./simulate.ts')).start(protocol, options);
}

/** Searches for violations with random faults; 100 seeds unless `seeds` says otherwise. */
export async function hunt<State>(
  protocol: types.Runnable<State>,
  options: types.HuntOptions = {},
): Promise<types.HuntResult> {
  return (await import('./hunt.ts')).hunt(protocol, options);
}

/** Searches for violations in every order of messages and timers. */
export async function explore<State>(
  protocol: types.Runnable<State>,
  options: types.ExploreOptions = {},
): Promise<types.ExploreResult> {
  return (await import('./explore.ts')).explore(protocol, options);
}

/** All metrics over the values of one or two settings; 5 seeds for each unless `seeds` says otherwise. */
export async function sweep<State>(
  protocol: types.Runnable<State>,
  options: types.SweepOptions,
): Promise<types.SweepResult> {
  return (await import('./sweep.ts')).sweep(protocol, options);
}
