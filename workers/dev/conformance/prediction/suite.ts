/** Models that are fitted to traces of real systems, against those systems at other loads. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { closeLabsAtExit, inRealTime } from '../lab.ts';
import { installDebianPackage } from '../programs.ts';
import { quantile } from '../quantile.ts';
import type { Compared, Suite } from '../suite.ts';
import { DATABASE, generate, PHASES, type Case } from './cases.ts';
import { predict, type Predicted } from './predict.ts';
import { installPackages, NGINX, POSTGRESQL, runOnLoopback, type Measured } from './real.ts';

/** The real side has the first, and Netsplit's the second. */
type Result = { readonly measured?: Measured; readonly predicted?: Predicted };

type Check = {
  readonly name: string;
  readonly tolerance: number;
  readonly read: (side: Measured | Predicted) => number;
};

const checks: readonly Check[] = [
  ...PHASES.flatMap(({ name }, at) =>
    (['p50', 'p99'] as const).map((percentile) => ({
      name: `${percentile} at ${name}`,
      tolerance: (percentile === 'p50' ? 0.1 : 0.2) + (at === 0 ? 0 : 0.1),
      read: ({ phases }: Measured | Predicted) => phases[at]![percentile],
    })),
  ),
  { name: 'the load at which it saturates', tolerance: 0.1, read: ({ saturation }) => saturation },
];

const percent = (share: number): string => `${share < 0 ? '−' : '+'}${Math.round(100 * Math.abs(share))}%`;
const errorOf = ({ read }: Check, real: Measured, predicted: Predicted): number => read(predicted) / read(real) - 1;
const isMissed = (check: Check, error: number): boolean => !(Math.abs(error) <= check.tolerance);

/** A trace need not show the limit that gives way, but it must show none below it. */
const inventsNoLimit = ({ saturation }: Measured, { shown }: Predicted): boolean =>
  shown === null || shown >= 0.9 * saturation;

/** The connections to the database are a pool of the service that queries it. */
const nameBottleneck = ({ bottleneck, services }: Case): string =>
  bottleneck === DATABASE ? services.find(({ connections }) => connections > 0)!.name : bottleneck;

function differences(given: Case, { measured }: Result, { predicted }: Result): readonly string[] {
  const [real, model, bottleneck] = [measured!, predicted!, nameBottleneck(given)];
  return [
    ...checks.flatMap((check) => {
      const error = errorOf(check, real, model);
      return isMissed(check, error)
        ? `${check.name}: ${check.read(real)}; Netsplit has ${check.read(model)} (${percent(error)})`
        : [];
    }),
    ...(inventsNoLimit(real, model)
      ? []
      : [`it saturates at ${real.saturation}/s, and the trace alone gives ${model.shown}/s`]),
    ...(model.bottleneck === bottleneck ? [] : [`${bottleneck} gives way first; Netsplit names ${model.bottleneck}`]),
  ];
}

function summarize(cases: readonly Compared<Case, Result>[]): string {
  const pairs = cases.map(({ given, real, simulated }) => ({
    given,
    real: real.measured!,
    model: simulated.predicted!,
  }));
  const rows = checks.map((check) => {
    const errors = pairs.map(({ real, model }) => errorOf(check, real, model));
    const misses = errors.filter((error) => isMissed(check, error));
    const typical = Math.round(100 * quantile(errors.map(Math.abs), 0.5));
    return [
      check.name,
      `${Math.round(100 * check.tolerance)}%`,
      errors.length - misses.length,
      `${typical}%`,
      misses.map(percent).join(', '),
    ];
  });
  const count = (holds: (pair: (typeof pairs)[number]) => boolean): number => pairs.filter(holds).length;
  const failed = (side: 'real' | 'model'): number =>
    pairs.reduce((sum, pair) => sum + pair[side].phases.at(-1)!.failed, 0);
  return [
    [`Of ${pairs.length} systems`, 'Tolerance', 'Within it', 'Median error', 'Misses'],
    Array.from({ length: 5 }, () => '---'),
    ...rows,
    [
      'the part that gives way',
      'exactly',
      count(({ given, model }) => model.bottleneck === nameBottleneck(given)),
      '',
      '',
    ],
    [
      'without the sizes of the pools: no limit below the real one',
      '10%',
      count(({ real, model }) => inventsNoLimit(real, model)),
      '',
      '',
    ],
  ]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .concat(
      '',
      `With an instance killed, ${failed('real')} real requests failed, and ${failed('model')} in the models.`,
    )
    .join('\n');
}

export const predictionSuite: Suite<Case, Result> = {
  name: 'prediction',
  compares:
    'A model that is fitted to a trace at 30% load: p50 and p99 at four loads and with an instance killed, the load at which the system saturates, ' +
    'and the part that gives way. See [below](#predictions-from-a-trace)',
  departures: {},
  listsMisses: true,
  parallel: 6,
  prepare() {
    installDebianPackage('nginx-light', NGINX);
    installDebianPackage('redis-server', '/usr/bin/redis-server');
    installDebianPackage('postgresql', POSTGRESQL);
    closeLabsAtExit();
    const sdk = JSON.parse(
      readFileSync(`${installPackages()}/node_modules/@opentelemetry/sdk-trace-node/package.json`, 'utf8'),
    );
    const nginx = /[\d.]+/.exec(String(spawnSync(NGINX, ['-v']).stderr))![0];
    const redis = /v=([\d.]+)/.exec(execFileSync('redis-server', ['--version'], { encoding: 'utf8' }))![1];
    const postgresql = readdirSync(POSTGRESQL).at(-1);
    return Promise.resolve(
      `nginx ${nginx}, Node ${process.versions.node}, Redis ${redis}, PostgreSQL ${postgresql}, OpenTelemetry SDK ${sdk.version}`,
    );
  },
  generate,
  runReal: async (given, slot) => ({ measured: await inRealTime(() => runOnLoopback(given, slot)) }),
  simulate: (given, { measured }) => ({ result: { predicted: predict(given, measured!) }, warnings: [] }),
  differences,
  summarize,
};
