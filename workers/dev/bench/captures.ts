/** Captures: how fast one is written and read, beside tshark on the same file where that is installed. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readCapture } from '../../io/captures/read.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { finish } from '../testing/small.ts';
import { captureOf } from '../../io/packets/capture.ts';
import { time } from './support/measure.ts';
import { table } from './support/table.ts';

const REQUESTS = 5000;
const EVENTS = 30_000;
const MEGABYTE = 1_000_000;

/** Requests over HTTP through a balancer. */
const SCENARIO = 'balance';

function written(): Uint8Array {
  const scenario = applySettings(
    builtinScenarios.find(({ id }) => id === SCENARIO)!,
    { set: { requests: REQUESTS } },
    registry,
  );
  return finish(captureOf({ scenario, seed: scenario.seed, registry, interventions: [] }, EVENTS, 'pcapng'));
}

/** Null where there is no tshark. */
function byTshark(file: Uint8Array): number | null {
  const folder = mkdtempSync(path.join(tmpdir(), 'capture-'));
  const name = path.join(folder, 'run.pcapng');
  writeFileSync(name, file);
  let found = true;
  const took = time(() => void (found = spawnSync('tshark', ['-n', '-r', name], { stdio: 'ignore' }).status === 0));
  rmSync(folder, { recursive: true });
  return found ? took : null;
}

export function benchCaptures(): string {
  let file = written();
  const writing = time(() => void (file = written()));
  readCapture('run.pcapng', file);
  const reading = time(() => void readCapture('run.pcapng', file));
  const theirs = byTshark(file);
  const rate = (took: number | null): number | string =>
    took === null ? 'not installed' : file.length / MEGABYTE / (took / 1e9);
  return table(
    ['a capture', 'MB', 'MB/s'],
    [
      ['written with its run', file.length / MEGABYTE, rate(writing)],
      ['read', file.length / MEGABYTE, rate(reading)],
      ['read by tshark -n -r', file.length / MEGABYTE, rate(theirs)],
    ],
  );
}
