/** Delay, throughput and reliability as sums with the numbers of the run. */
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { TextRef } from '../../../../core/model/presentation/view.ts';
import { readingOf, type Encoding } from '../encoding.ts';
import { HEADERS, SMALLEST } from '../size.ts';
import type { Config } from '../state.ts';
import { onTheWay, tallied, type Tally } from '../tally.ts';

const round = (number: number): number => Math.round(number * 100) / 100;

function delaySum({ delivered, delaySum: all, transmissionSum, propagationSum }: Tally): TextRef {
  const mean = (sum: number): number => round(sum / delivered / MILLISECOND);
  return {
    key: 'patterns.sum.delay',
    args: {
      queueing: mean(all - transmissionSum - propagationSum),
      transmission: mean(transmissionSum),
      propagation: mean(propagationSum),
      delay: mean(all),
    },
  };
}

/** What is set, which is the same for all nodes. */
export function configOf(worldView: WorldView): Config | undefined {
  const [node = ''] = worldView.nodes;
  return worldView.config(node, 'patterns') as Config | undefined;
}

const encodings: readonly Encoding[] = ['json', 'cbor', 'messagepack', 'protobuf'];

/**
 * The first reading in each encoding: its bytes with all headers, and how long its sender's link takes to transmit
 * them.
 */
function encodingSums(worldView: WorldView): readonly TextRef[] {
  const { encoding = 'none', readings = 0, senders: [sender = ''] = [] } = configOf(worldView) ?? {};
  const link = worldView.links.find(({ ends }) => ends.includes(sender));
  const bandwidth = link?.directions[link.ends[0] === sender ? 0 : 1].bandwidth ?? 0;
  if (encoding === 'none' || bandwidth === 0) return [];
  return encodings.map((form) => {
    const bytes = Math.max(SMALLEST, HEADERS + readingOf(form, sender, 1, readings).length);
    return {
      key: `patterns.sum.${form}`,
      args: { bytes, time: round((8 * bytes * SECOND) / bandwidth / MILLISECOND) },
    };
  });
}

export const patternsSums: ChartFold = {
  name: 'patterns.sums',
  activity: true,
  ...tallied,
  read(value, time, worldView) {
    const seen = value as Tally;
    const sent = seen.wanted - onTheWay(seen);
    const sums: readonly TextRef[] =
      seen.delivered === 0 || time === 0
        ? []
        : [
            delaySum(seen),
            {
              key: 'patterns.sum.throughput',
              args: {
                bytes: seen.bytes,
                time: round(time / MILLISECOND),
                rate: round((seen.bytes * MILLISECOND) / time),
              },
            },
            {
              key: 'patterns.sum.reliability',
              args: { delivered: seen.delivered, sent, part: round((100 * seen.delivered) / sent) },
            },
            // Ways to tell everybody differ in what they cost.
            ...(configOf(worldView)?.pattern === 'broadcast'
              ? [
                  {
                    key: 'patterns.sum.copies',
                    args: { copies: seen.copies, wanted: seen.wanted, each: round(seen.copies / seen.wanted) },
                  },
                ]
              : []),
          ];
    return {
      charts: [],
      warnings: [],
      sums: [...sums, ...encodingSums(worldView).map((sum) => ({ ...sum, fixed: true as const }))],
    };
  },
};
