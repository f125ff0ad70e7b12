import type { CapturedBytes } from '../../../core/model/bytes.ts';
import type { Config, Recorded } from './state.ts';

/** Captured packets stand in their list with their bytes. */
export const captureBytes: CapturedBytes<Recorded, Config> = {
  captured: true,
  packetOf({ number }, { packets }) {
    const { link, bytes, length = 0, hints } = packets[number - 1] ?? {};
    return link === undefined || bytes === undefined ? null : { link, bytes, length, ...hints };
  },
};
