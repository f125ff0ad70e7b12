import { unknownNameError } from '../system/terminal.ts';
import type { Context } from './shared/context.ts';

/** Prints the benchmark table. Its code is loaded lazily: no other command needs it. */
export async function bench({ terminal }: Context, parts: readonly string[]): Promise<number> {
  const { bench: run, benchParts } = await import('../../dev/bench/main.ts');
  for (const part of parts) {
    if (benchParts.includes(part)) continue;
    throw unknownNameError('the benchmark has no part {unknown}; it has: {known}', part, benchParts);
  }
  await run(parts, (line) => void terminal.write(`${line}\n`));
  return 0;
}
