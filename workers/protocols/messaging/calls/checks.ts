/** What must hold of calls, and what is measured. */
import type { Invariant, Metric } from '../../../core/model/invariant.ts';
import type { Json } from '../../../core/util/json.ts';
import type { BugSwitch } from '../../../core/model/protocol.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import type { Config } from './state.ts';

/** Calls that ended last: none ends again much later. */
const REMEMBERED = 256;

const oneStatus: Invariant = {
  name: 'calls.one-status',
  source: 'grpc.io, "Core concepts, architecture and lifecycle", RPC life cycle: a call ends with one status',
  sense: 'always',
  on: ['calls.end', 'start'],
  initial: [],
  step(value, event, worldView, broken) {
    // Whoever calls counts from the beginning again when it has started again.
    if (
      event.input.kind === 'start' &&
      event.node !== null &&
      (worldView.config(event.node, 'calls') as Config | undefined)?.chain[0] === event.node
    ) {
      return [];
    }
    let ended = value as readonly number[];
    for (const { call, status } of notesOf(event, 'calls.end')) {
      if (ended.includes(Number(call))) broken({ node: event.node, call: Number(call), status: String(status) });
      ended = [...ended, Number(call)].slice(-REMEMBERED);
    }
    return ended;
  },
};

const shrinks: Invariant = {
  name: 'calls.deadline-shrinks',
  source:
    'grpc.io, guide "Deadlines", Deadline Propagation: the time that has elapsed is deducted from the timeout that is passed on',
  sense: 'always',
  on: ['calls.pass'],
  initial: null,
  step(value, event, _look, broken) {
    for (const { call, timeout, was, elapsed } of notesOf(event, 'calls.pass')) {
      // Each is told to a tenth of a millisecond.
      if (timeout !== null && Number(timeout) > Math.max(0, Number(was) - Number(elapsed)) + 0.2) {
        broken({
          node: event.node,
          call: Number(call),
          timeout: Number(timeout),
          was: Number(was),
          elapsed: Number(elapsed),
        });
      }
    }
    return value;
  },
};

export const callsInvariants: readonly Invariant[] = [oneStatus, shrinks];

/** What services did for calls that nobody waited for any more (ms), and how calls ended. */
type Counts = { readonly ok: number; readonly failed: number; readonly vain: number };

const counted: Pick<Metric, 'on' | 'initial' | 'step'> = {
  on: ['calls.end', 'calls.vain'],
  initial: { ok: 0, failed: 0, vain: 0 },
  step(value, event) {
    let { ok, failed, vain } = value as Counts;
    for (const { status } of notesOf(event, 'calls.end')) {
      if (status === 'OK') ok++;
      else failed++;
    }
    vain += notesOf(event, 'calls.vain').length;
    return { ok, failed, vain };
  },
};

function metric(name: string, read: (counts: Counts) => number): Metric {
  return { name, ...counted, read: (value: Json) => read(value as Counts) };
}

export const callsMetrics: readonly Metric[] = [
  metric('callsOk', ({ ok }) => ok),
  metric('callsFailed', ({ failed }) => failed),
  metric('handlersInVain', ({ vain }) => vain),
];

export const callsBugs: readonly BugSwitch[] = [
  {
    name: 'elapsed-not-deducted',
    rule: 'grpc.io, guide "Deadlines": the time that has elapsed is deducted from the timeout that is passed on',
  },
  {
    name: 'late-reply-taken',
    rule: 'grpc.io, "Core concepts, architecture and lifecycle": a call that was cancelled is over',
  },
];
