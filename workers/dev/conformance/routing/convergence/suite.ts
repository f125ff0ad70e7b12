/** How long traffic is lost while OSPF, RIP and BGP converge, against FRR. */
import { installDebianPackage } from '../../programs.ts';
import { quantile } from '../../quantile.ts';
import type { Compared, Suite } from '../../suite.ts';
import { installFrr } from '../frr.ts';
import { generate, type Case, type Outcome, type Result } from './cases.ts';
import { runOnFrr } from './real.ts';
import { simulate } from './simulate.ts';

/** RIP waits for an update at a random time, whose extremes a few runs do not reach. */
const TOLERANCE_MS = { ospf: 2000, bgp: 2000, rip: 10_000 };

function differences({ network }: Case, [real]: Result, simulated: Result): string[] {
  const hops = ({ hopsBefore, hopsAfter }: Outcome): string => `${hopsBefore}, then ${hopsAfter} hops`;
  const alike = simulated.filter((outcome) => hops(outcome) === hops(real!));
  if (alike.length === 0) return [`FRR's path has ${hops(real!)}, Netsplit's ${hops(simulated[0]!)}`];
  const times = alike.map(({ lostMs }) => lostMs);
  const [least, most] = [Math.min(...times), Math.max(...times)];
  const tolerance = TOLERANCE_MS[network.protocol];
  const isNear = real!.lostMs >= least - tolerance && real!.lostMs <= most + tolerance;
  return isNear ? [] : [`FRR loses traffic for ${real!.lostMs} ms, Netsplit for ${least} to ${most}`];
}

function faultName({ network, fault, isDetected, hasOtherTimers }: Case): string {
  const names = { stop: 'graceful stop', blip: 'cut with a lost UPDATE', cut: 'cut or crash', crash: 'cut or crash' };
  const name = hasOtherTimers
    ? 'fault of a router with other timers'
    : `${names[fault]}, ${isDetected ? 'carrier lost' : 'silent'}`;
  return `${network.protocol.toUpperCase()}: ${name}`;
}

function summarize(cases: readonly Compared<Case, Result>[]): string {
  const rows = [...new Set(cases.map(({ given }) => faultName(given)))].sort().map((name) => {
    const chosen = cases.filter(({ given }) => faultName(given) === name);
    const cells = (['real', 'simulated'] as const).map((side) => {
      const seconds = chosen.flatMap((each) => each[side].map(({ lostMs }) => lostMs / 1000));
      return [0, 0.5, 1].map((share) => quantile(seconds, share).toFixed(1)).join(', ');
    });
    return `| ${name} | ${chosen.length} | ${cells.join(' | ')} |`;
  });
  return [
    '| Seconds of lost traffic | Cases | FRR: least, median, most | Netsplit |',
    '| --- | --- | --- | --- |',
    ...rows,
  ].join('\n');
}

export const convergenceSuite: Suite<Case, Result> = {
  name: 'convergence',
  compares:
    'OSPF, RIP and BGP with Netsplit’s defaults on 3 to 6 routers, after a cut, a crash or a graceful stop, with and without loss of the carrier: ' +
    'how long traffic is lost, and the length of its path. See [below](#routing-while-it-converges)',
  departures: {},
  parallel: 40,
  prepare() {
    installDebianPackage('iputils-ping', '/bin/ping');
    return installFrr();
  },
  generate,
  runReal: runOnFrr,
  simulate,
  differences,
  summarize,
};
