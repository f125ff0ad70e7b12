import type { Route } from '../../../../workers/analysis/diagram/routes.ts';
import type { PartFlow } from '../../../../workers/core/model/presentation/system.ts';
import { partOfEnd } from './document.ts';

type Arrow = Pick<Route, 'to' | 'start' | 'end'>;

/** Calls between regions without an arrow count on the caller's local arrow to that part, or else on any other. */
function findArrow({ from, to }: PartFlow, arrows: readonly Arrow[]): Arrow | undefined {
  const toPart = arrows.filter((arrow) => arrow.start.id === from && arrow.to === partOfEnd(to));
  const direct = toPart.find(({ end }) => end.id === to);
  return direct ?? toPart.find(({ start, end }) => start.region === end.region) ?? toPart[0];
}

export function sumByArrow(flows: readonly PartFlow[], arrows: readonly Arrow[]): ReadonlyMap<Arrow, PartFlow> {
  const sums = new Map<Arrow, PartFlow>();
  for (const flow of flows) {
    const arrow = findArrow(flow, arrows);
    if (!arrow) continue;
    const { rate = 0, retries = 0, failed = 0 } = sums.get(arrow) ?? {};
    sums.set(arrow, { ...flow, rate: rate + flow.rate, retries: retries + flow.retries, failed: failed + flow.failed });
  }
  return sums;
}
