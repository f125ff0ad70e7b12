/** Messages a second that each producer publishes and each consumer handles. */
import { isNote, type NoteKey } from '../../../core/model/note.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { emptyTable, tableFrom, tableGet, tableKeys, tableSet, type Table } from '../../../core/util/table.ts';
import { SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { lineChart } from '../../shared/charts/readings.ts';

/** `counts`: by node, in the second that ends at `until`. */
type Rates = { readonly until: Nanoseconds; readonly counts: Table<number>; readonly curves: readonly Curve[] };

/** Each second that has ended by `time` gets a point at its start. */
function upTo(rates: Rates, time: Nanoseconds): Rates {
  const { until, counts } = rates;
  if (time < until) return rates;
  const nodes = tableKeys(counts);
  let { curves } = rates;
  for (const node of nodes) {
    curves = withPoint(curves, node, [until - SECOND, tableGet(counts, node)!]);
    if (time >= until + SECOND) curves = withPoint(curves, node, [until, 0]);
  }
  const zeros = nodes.map(() => 0);
  return { until: time - (time % SECOND) + SECOND, counts: tableFrom(nodes, zeros), curves };
}

function rateOf(note: NoteKey, id: string): ChartFold<Rates> {
  return {
    on: [note],
    initial: { until: SECOND, counts: emptyTable<number>(), curves: [] },
    step(value, { node, effects, time }) {
      const rates = upTo(value, time);
      const more = effects.filter((effect) => isNote(effect, note)).length;
      return { ...rates, counts: tableSet(rates.counts, node!, (tableGet(rates.counts, node!) ?? 0) + more) };
    },
    read(value, time) {
      const { curves, until } = upTo(value, time);
      // The count of the present second is not known yet.
      const lines = curves.map((curve) => ({ ...curve, until: until - SECOND }));
      return lineChart(id, `broker.chart.${id}`, 'count', lines);
    },
  };
}

export const publishedRate = rateOf('broker.publish', 'published');
export const handledRate = rateOf('broker.handle', 'handled');
