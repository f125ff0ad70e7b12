import type { Route } from '../../../../workers/analysis/diagram/routes.ts';
import type { PartFlow } from '../../../../workers/core/model/presentation/system.ts';
import { partOfEnd } from './document.ts';

type Arrow = Pick<Route, 'to' | 'start' | 'end'>;

const listToPart = ({ from, to }: PartFlow, arrows: readonly Arrow[]) =>
  arrows.filter((arrow) => arrow.start.id === from && arrow.to === partOfEnd(to));

/** A call that names only a part counts on the caller's nearest arrow to that part. */
function findArrow(flow: PartFlow, arrows: readonly Arrow[]): Arrow | undefined {
  const toPart = listToPart(flow, arrows);
  if (flow.to !== partOfEnd(flow.to)) return toPart.find(({ end }) => end.id === flow.to);
  return toPart.find(({ start, end }) => start.region === end.region) ?? toPart[0];
}

/** Not every two regions have an arrow. A caller that calls across such a gap has no figures: they would be partial. */
export function sumByArrow(flows: readonly PartFlow[], arrows: readonly Arrow[]): ReadonlyMap<Arrow, PartFlow> {
  const undrawn = flows.filter((flow) => flow.rate + flow.failed > 0 && !findArrow(flow, arrows));
  const partial = undrawn.flatMap((flow) => listToPart(flow, arrows));
  const sums = new Map<Arrow, PartFlow>();
  for (const flow of flows) {
    const arrow = findArrow(flow, arrows);
    if (!arrow || partial.includes(arrow)) continue;
    const { rate = 0, retries = 0, failed = 0 } = sums.get(arrow) ?? {};
    sums.set(arrow, { ...flow, rate: rate + flow.rate, retries: retries + flow.retries, failed: failed + flow.failed });
  }
  return sums;
}
