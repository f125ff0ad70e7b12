/**
 * A lab whose JVMs serve one cluster after the other, until they are killed. A cluster in new JVMs costs several times
 * as much, and its first seconds are too slow to be measured.
 */
import { getOrInsert } from '../../../core/util/map.ts';
import { closeLab, joinByRouter, openLab, type Lab } from '../lab.ts';
import { Java } from './java.ts';

/** The place of the router, after those of the nodes. */
export const ROUTER = 8;

export type Bench = { readonly lab: Lab; readonly version: string; readonly programs: Map<string, Java[]> };

const idle: Bench[] = [];
let opened = 0;

async function openBench(version: string): Promise<Bench> {
  const lab = await openLab(`kafka-${opened++}`, ROUTER + 1);
  await joinByRouter(lab);
  return { lab, version, programs: new Map() };
}

export function closeIdleBenches(): void {
  for (const { lab } of idle.splice(0)) closeLab(lab);
}

/** A bench stays open if the next case follows at once. */
export async function onBench<Result>(version: string, run: (bench: Bench) => Promise<Result>): Promise<Result> {
  if (idle.some((bench) => bench.version !== version)) closeIdleBenches();
  const bench = idle.pop() ?? (await openBench(version));
  const result = await run(bench);
  idle.push(bench);
  setImmediate(closeIdleBenches);
  return result;
}

/** The first living JVM with this class in a namespace, or with `rank` 1 its spare. A missing one is started. */
export function programAt({ lab, version, programs }: Bench, place: number, main: string, rank = 0): Java {
  const all = getOrInsert(programs, `${main} ${place}`, () => []);
  const known = all.filter(({ isAlive }) => isAlive)[rank];
  if (known) return known;
  const program = new Java(lab, version, place, main);
  all.push(program);
  return program;
}
