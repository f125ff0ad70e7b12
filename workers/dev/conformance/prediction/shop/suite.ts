/** Models of a shop that nobody instrumented by hand, against that shop. */
import { closeLabsAtExit } from '../../lab.ts';
import { installDebianPackage } from '../../programs.ts';
import type { Compared, Suite } from '../../suite.ts';
import { POSTGRESQL } from '../real.ts';
import { generateShop, limitOf, type Shop } from './cases.ts';
import { predictShop, type Answer, type Predicted } from './predict.ts';
import { listVersions, runShop, type Measured } from './real.ts';

/** The real side has the first, and Netsplit's the second. */
type Result = { readonly measured?: Measured; readonly predicted?: Predicted };

const SOURCES = [
  ['high', '85%'],
  ['low', '30%'],
  ['given', '30%, and the size'],
] as const;

function compare({ saturation, loads }: Measured, answer: NonNullable<Answer>) {
  const { p50, p99 } = loads[1]!;
  return [
    { name: 'saturation', real: saturation, model: answer.saturation, tolerance: 0.1 },
    { name: 'p50 at 70%', real: p50, model: answer.p50, tolerance: 0.2 },
    { name: 'p99 at 70%', real: p99, model: answer.p99, tolerance: 0.3 },
  ].map(({ name, real, model, tolerance }) => {
    const error = model / real - 1;
    const text = `${model} (${error < 0 ? '−' : '+'}${Math.round(100 * Math.abs(error))}%)`;
    return { name, real, text, isMissed: !(Math.abs(error) <= tolerance) };
  });
}

/** To know no limit is no difference, unless its size was given. */
function differences(shop: Shop, { measured }: Result, { predicted }: Result): readonly string[] {
  return SOURCES.flatMap(([source, name]) => {
    const answer = predicted![source];
    if (!answer) return source === 'given' ? `from ${name}: no limit` : [];
    const misses = compare(measured!, answer).filter(({ isMissed }) => isMissed);
    return [
      ...(answer.limit === limitOf(shop) ? [] : [`${limitOf(shop)} gives way; Netsplit names ${answer.limit}`]),
      ...misses.map((miss) => `${miss.name} is ${miss.real}; Netsplit has ${miss.text}`),
    ].map((difference) => `from ${name}: ${difference}`);
  });
}

function listRows({ given: shop, real: { measured }, simulated: { predicted } }: Compared<Shop, Result>) {
  const { p50, p99 } = measured!.loads[1]!;
  const cellsOf = (answer: Answer): readonly string[] =>
    answer
      ? [
          `\`${answer.limit}\``,
          ...compare(measured!, answer).map(({ text, isMissed }) => (isMissed ? `**${text}**` : text)),
        ]
      : ['“no limit”', '', '', ''];
  return [
    [shop.stack, 'the real shop', `\`${limitOf(shop)}=${shop.size}\``, measured!.saturation, p50, p99],
    ...SOURCES.map(([source, name]) => ['', `traces at ${name}`, ...cellsOf(predicted![source])]),
  ];
}

function summarize(cases: readonly Compared<Shop, Result>[]): string {
  const head = ['Stack', 'From', 'What gives way', 'At requests a second', 'p50 at 70% (ms)', 'p99 at 70% (ms)'];
  return [head, head.map(() => '---'), ...cases.flatMap(listRows)]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
}

export const shopSuite: Suite<Shop, Result> = {
  name: 'prediction-shop',
  compares:
    'Models from Jaeger’s downloads of a shop in Node and in Python: what gives way, at which load (10%), and p50 (20%) and p99 (30%) at 70% of it. ' +
    'See [below](#a-shop-with-auto-instrumentation)',
  departures: {},
  listsMisses: true,
  parallel: 3,
  prepare() {
    installDebianPackage('postgresql', POSTGRESQL);
    closeLabsAtExit();
    return Promise.resolve(listVersions());
  },
  generate: generateShop,
  runReal: async (shop, slot) => ({ measured: await runShop(shop, slot) }),
  simulate: (shop, { measured }) => ({ result: { predicted: predictShop(shop, measured!) }, warnings: [] }),
  differences,
  summarize,
};
