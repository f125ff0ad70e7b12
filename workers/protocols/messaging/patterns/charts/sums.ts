/** Delay, throughput and reliability as sums with the numbers of the run. */
import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { TextRef } from '../../../../core/model/presentation/process-view.ts';
import { configOf } from '../../../shared/folds/access.ts';
import { encodeRecord, encodings, recordOf } from '../encoding.ts';
import { patterns } from '../protocol.ts';
import { HEADERS, SMALLEST } from '../size.ts';
import type { Config } from '../state.ts';
import { awaitingRetry, onTheWay, tallied, type Tally } from '../tally.ts';

const round = (number: number): number => Math.round(number * 100) / 100;

/** @param hasRetries whether the delay besides transmission and propagation may include waits for a retry */
function delaySum({ delivered, delaySum: all, transmissionSum, propagationSum }: Tally, hasRetries: boolean): TextRef {
  const mean = (sum: number): number => round(sum / delivered / MILLISECOND);
  return {
    key: 'patterns.sum.delay',
    args: {
      queueing: mean(all - transmissionSum - propagationSum),
      transmission: mean(transmissionSum),
      propagation: mean(propagationSum),
      delay: mean(all),
      ...(hasRetries && { form: 'retries' }),
    },
  };
}

/** The configuration, which is the same on all nodes of a cluster. */
export function commonConfig(worldView: WorldView): Config | undefined {
  const node = worldView.nodes.find((each) => configOf(patterns, worldView, each)) ?? '';
  return configOf(patterns, worldView, node);
}

/**
 * The first reading in each encoding: its bytes with all headers, and how long its sender's link takes to transmit
 * them.
 */
function encodingSums(worldView: WorldView): readonly TextRef[] {
  const config = commonConfig(worldView);
  const [sender = ''] = config?.senders ?? [];
  const link = worldView.links.find(({ ends }) => ends.includes(sender));
  const bandwidth = link?.directions[link.ends[0] === sender ? 0 : 1].bandwidth ?? 0;
  if (!config || config.encoding === 'none' || bandwidth === 0) return [];
  return encodings.map((form) => {
    const bytes = Math.max(SMALLEST, HEADERS + encodeRecord(form, recordOf(config, sender, 1)).length);
    return {
      key: `patterns.sum.${form}`,
      args: { bytes, time: round((8 * bytes * SECOND) / bandwidth / MILLISECOND) },
    };
  });
}

/** Whether the senders have no more messages, and all have arrived. */
function isComplete(seen: Tally, worldView: WorldView): boolean {
  const { messages = 0, senders = [] } = commonConfig(worldView) ?? {};
  return messages > 0 && seen.messages >= messages * senders.length && seen.delivered === seen.wanted;
}

/** The idle time after a transfer would give a quick one and a slow one the same throughput. */
export function measuredTime(seen: Tally, now: Nanoseconds, worldView: WorldView): Nanoseconds {
  return isComplete(seen, worldView) ? seen.lastDeliveryAt || now : now;
}

function measuredSums(seen: Tally, now: Nanoseconds, worldView: WorldView): readonly TextRef[] {
  const time = measuredTime(seen, now, worldView);
  const { bytes, delivered, copies, wanted } = seen;
  const sent = wanted - onTheWay(seen);
  const hasRetries = commonConfig(worldView)?.delivery !== 'at-most-once';
  const waiting = hasRetries ? awaitingRetry(seen, worldView) : 0;
  const throughput = { bytes, time: round(time / MILLISECOND), rate: round((bytes * MILLISECOND) / time) };
  const sums = [
    delaySum(seen, hasRetries),
    { key: 'patterns.sum.throughput', args: throughput },
    {
      key: waiting > 0 ? 'patterns.sum.retrying' : 'patterns.sum.reliability',
      args: { delivered, sent, waiting, part: round((100 * delivered) / sent) },
    },
  ];
  if (commonConfig(worldView)?.pattern !== 'broadcast') return sums;
  // Ways to broadcast differ in the number of copies that they cost.
  return [...sums, { key: 'patterns.sum.copies', args: { copies, wanted, each: round(copies / wanted) } }];
}

export const patternsSums: ChartFold<Tally> = {
  part: 'activity',
  ...tallied,
  read(seen, time, worldView) {
    const measured = seen.delivered === 0 || time === 0 ? [] : measuredSums(seen, time, worldView);
    const fixed = encodingSums(worldView).map((sum) => ({ ...sum, fixed: true as const }));
    return { sums: [...measured, ...fixed] };
  },
};

export const deliveredAgain: ChartFold<Tally> = {
  part: 'warnings',
  ...tallied,
  read: ({ again }) => ({
    warnings: again > 0 ? [{ key: 'patterns.warning.again', args: { count: again } }] : [],
  }),
};
