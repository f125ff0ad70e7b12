import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import { joinNames } from '../../../core/util/names.ts';
import { emptyTable, tableGet, tableSet, type Table } from '../../../core/util/table.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { configOf } from '../../shared/folds/access.ts';
import { mqttAccounting } from './checks.ts';
import { mqtt } from './protocol.ts';

/** Where MQTT carries another protocol, the warnings are left to the carried protocol. */
export const deliveryWarnings: ChartFold = {
  ...mqttAccounting.warnings,
  read(value, time, worldView, ...rest) {
    const carries = worldView.nodes.some((node) => configOf(mqtt, worldView, node)?.carries.length);
    return carries ? {} : mqttAccounting.warnings.read(value, time, worldView, ...rest);
  },
};

/** `since`: by topic, when its message was retained. `rows`: the latest deliveries to new subscribers. */
type Retained = { readonly since: Table<Nanoseconds>; readonly rows: readonly ActivityRow[] };

const RETAINED_ROWS_MAX = 2;

/** A retained message is not counted as work again, so `deliveries` has no row for its way to a new subscriber. */
export const retainedDeliveries: ChartFold<Retained> = {
  part: 'activity',
  on: ['mqtt.retain', 'mqtt.learn'],
  initial: { since: emptyTable(), rows: [] },
  step({ since, rows }, event) {
    for (const { topic } of notesOf(event, 'mqtt.retain')) since = tableSet(since, topic, event.time);
    for (const { node, topic, number, form } of notesOf(event, 'mqtt.learn')) {
      if (form !== 'retained' || number === 0) continue;
      const row: ActivityRow = {
        node: joinNames([topic, node]),
        name: String(number),
        spans: [{ kind: 'waits', from: tableGet(since, topic) ?? event.time, until: event.time, text: '' }],
        marks: [],
        line: null,
        says: [{ key: 'mqtt.delivery.retained', args: { node } }],
      };
      rows = [...rows.filter((other) => other.node !== row.node), row].slice(-RETAINED_ROWS_MAX);
    }
    return { since, rows };
  },
  read: ({ rows }) => ({ activity: rows }),
};
