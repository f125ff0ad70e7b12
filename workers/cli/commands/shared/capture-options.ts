import type { CaptureOptions } from '../../../service/contract.ts';
import { duration } from '../../system/input.ts';
import { noEffect } from '../../unused-options.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';

/** The flags of `run` and `show` for recorded traffic. */
export type CaptureFlags = {
  readonly decodeAs?: readonly string[];
  readonly from?: string;
  readonly to?: string;
  readonly filter?: string;
  /** False with `--no-mask`. */
  readonly mask?: boolean;
};

/** @throws CommandError */
export function captureOptionsOf({ decodeAs, from, to, filter }: CaptureFlags): CaptureOptions {
  return {
    ...(decodeAs && { decodeAs }),
    ...(from !== undefined && { from: duration('--from', from) }),
    ...(to !== undefined && { to: duration('--to', to) }),
    ...(filter !== undefined && { filter }),
  };
}

export function warnOfUnusedMask({ mask }: CaptureFlags, { scenario, registry }: Runnable, terminal: Terminal): void {
  if (mask !== false) return;
  const keys = warningsOf(scenario, registry).map(({ key }) => key);
  const isUnmasked = keys.includes('warning.har-read') && !keys.includes('warning.har-masked');
  if (!isUnmasked) terminal.fail(`netsplit: ${noEffect('--no-mask', 'here: it is only for HAR files')}`);
}
