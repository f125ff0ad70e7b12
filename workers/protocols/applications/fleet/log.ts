/** The log stores each batch once, and acknowledges it. */
import { lookUp } from '../../../core/util/names.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { LogState, Message, Process } from './state.ts';

/** How many batch numbers are remembered per gateway, and how many batches are shown. */
const [REMEMBERED, SHOWN] = [32, 16];

export function startLog(disk: LogState | undefined): LogState {
  return disk ?? { role: 'log', from: {}, newest: [] };
}

export function store(
  self: Process,
  state: LogState,
  gateway: NodeId,
  { number, readings, alarms }: Extract<Message, { kind: 'Batch' }>,
): LogState {
  self.send(gateway, { kind: 'Stored', number });
  const known = lookUp(state.from, gateway) ?? { readings: 0, numbers: [] };
  if (known.numbers.includes(number) && !self.bug('batch-twice')) return state;
  const next: LogState = {
    ...state,
    from: {
      ...state.from,
      [gateway]: { readings: known.readings + readings, numbers: [...known.numbers, number].slice(-REMEMBERED) },
    },
    newest: [...state.newest, { gateway, readings, alarms: alarms.length }].slice(-SHOWN),
  };
  self.persist(next);
  self.note('fleet.store', { node: self.id, from: gateway, number, readings, total: known.readings + readings });
  const { deadline } = self.config;
  for (const { device, at } of alarms) {
    const took = self.now - at;
    self.note('fleet.alarm', {
      node: self.id,
      from: gateway,
      device,
      number,
      took: millisecondsOf(took),
      deadline: millisecondsOf(deadline),
      ...(took > deadline && { form: 'late' }),
    });
  }
  return next;
}
