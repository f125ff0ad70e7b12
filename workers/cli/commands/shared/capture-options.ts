import type { CaptureOptions } from '../../../service/contract.ts';
import { duration } from '../../system/input.ts';

/** The flags of `run` and `show` for recorded traffic. */
export type CaptureFlags = {
  readonly decodeAs?: readonly string[];
  readonly from?: string;
  readonly to?: string;
  readonly filter?: string;
  /** False with `--no-mask`. */
  readonly mask?: boolean;
  /** The trace files after the first. */
  readonly more?: readonly string[];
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
