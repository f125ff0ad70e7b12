import type { CapturedBytes } from '../../../core/model/bytes.ts';
import { bytesOfPacket, contentsOf } from './contents.ts';
import type { Config, Recorded } from './state.ts';

export const captureBytes: CapturedBytes<Recorded, Config> = {
  captured: true,
  packetOf({ number }, config) {
    const { link, length = 0, hints } = contentsOf(config).packets[number - 1] ?? {};
    if (link === undefined) return null;
    const bytes = bytesOfPacket(config, number);
    return bytes && { link, bytes, length, ...hints };
  },
};
