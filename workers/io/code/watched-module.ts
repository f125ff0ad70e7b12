import { END, GLOBAL_GET, GLOBAL_SET, I32_CONST, I32_SUB, leb, NO_RESULT, WasmModule } from './wasm.ts';
import { ROUNDS, WATCHDOG_CLOCK } from './watchdog.ts';

const [IF, CALL, DROP, I64_CONST, I32_LT_S, I32_SHR_U] = [4, 0x10, 0x1a, 0x42, 0x48, 0x76];
/** Copying or filling 2^5 bytes counts as a round. */
const BYTES_SHIFT = 5;

/** The module of QuickJS or of a Go program, changed so that it calls the watchdog. */
export function withWatchdog(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const module = new WasmModule(bytes);
  const [rounds, length] = [module.addGlobal(), module.addGlobal()];
  const take = (count: readonly number[]) => [GLOBAL_GET, rounds, count, I32_SUB, GLOBAL_SET, rounds].flat();
  const clock = [I32_CONST, WATCHDOG_CLOCK & 0x7f, I64_CONST, 0, I32_CONST, 0];
  const read = [clock, CALL, leb(module.importedFunction('clock_time_get')), DROP].flat();
  // The constant is signed, so its last byte must not look like a sign.
  const refill = [I32_CONST, [...leb(ROUNDS).map((byte) => byte | 128), 0], GLOBAL_SET, rounds].flat();
  const isUsedUp = [GLOBAL_GET, rounds, I32_CONST, 0, I32_LT_S].flat();
  module.meterFunctions({
    loop: [take([I32_CONST, 1]), isUsedUp, IF, NO_RESULT, refill, read, END].flat(),
    bulk: [
      [GLOBAL_SET, length, GLOBAL_GET, length].flat(),
      take([GLOBAL_GET, length, I32_CONST, BYTES_SHIFT, I32_SHR_U].flat()),
    ].flat(),
  });
  return module.bytes();
}
