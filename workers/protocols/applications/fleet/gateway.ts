/** A gateway buffers the readings of its devices, and forwards them in batches. */
import { MILLISECOND, millisecondsOf } from '../../../core/model/time.ts';
import type { Alarm, Batch, GatewayState, Process } from './state.ts';

/** The number of rounds over which the devices' reports are spread. */
const ROUNDS = 100;
/** The number of rounds remembered, which covers a tenth of all devices. */
const REMEMBERED = 10;
/** A device repeats an unacknowledged alarm after this time. */
const AGAIN = 200 * MILLISECOND;
const PARTS = 1_000_000;

export function startGateway(self: Process, disk: { readonly number: number } | undefined): GatewayState {
  const { gateways, alarms, reporting, devices } = self.config;
  self.setTimer('report', Math.floor(reporting / ROUNDS), true);
  // Staggered, so that the gateways do not all get an alarm at the same time.
  self.setTimer('alarm', Math.floor((alarms * (gateways.indexOf(self.id) + 1)) / Math.max(1, gateways.length)), true);
  return {
    role: 'gateway',
    devices,
    rounds: [],
    turn: 0,
    waiting: 0,
    alarms: [],
    isDue: false,
    sending: [],
    number: disk?.number ?? 0,
    stored: 0,
    dropped: 0,
    raised: null,
  };
}

const isHeard = (self: Process): boolean => self.random(PARTS) >= self.config.radioLoss * PARTS;

/** Runs one round: the next devices each send one reading. */
export function report(self: Process, state: GatewayState): GatewayState {
  const { devices, reporting } = self.config;
  self.setTimer('report', Math.floor(reporting / ROUNDS), true);
  const turn = state.turn + 1;
  const sent = Math.floor((turn * devices) / ROUNDS) - Math.floor((state.turn * devices) / ROUNDS);
  let heard = 0;
  for (let device = 0; device < sent; device++) if (isHeard(self)) heard++;
  return collect(self, { ...state, turn, rounds: [...state.rounds, { sent, heard }].slice(-REMEMBERED) }, heard);
}

/** Buffers readings. A full buffer drops the oldest. */
function collect(self: Process, state: GatewayState, heard: number): GatewayState {
  const { buffer, linger, batchSize } = self.config;
  if (state.waiting === 0 && heard > 0) self.setTimer('linger', linger, true);
  const over = Math.max(0, state.waiting + heard - buffer);
  if (over > 0) self.note('fleet.drop', { node: self.id, count: over, buffer, dropped: state.dropped + over });
  const next = { ...state, waiting: state.waiting + heard - over, dropped: state.dropped + over };
  return next.waiting >= batchSize ? sendBatch(self, next) : next;
}

/** One batch is in flight at a time; the next waits for the log's acknowledgement. */
export function sendBatch(self: Process, state: GatewayState): GatewayState {
  const readings = Math.min(state.waiting, self.config.batchSize);
  if (readings === 0) return state;
  if (state.sending.some(({ urgent }) => !urgent)) return { ...state, isDue: true };
  const rest = state.waiting - readings;
  if (rest > 0) self.setTimer('linger', self.config.linger, true);
  return send(
    self,
    { ...state, waiting: rest, alarms: [], isDue: false },
    { readings, alarms: state.alarms, urgent: false },
  );
}

function send(self: Process, state: GatewayState, content: Omit<Batch, 'number'>): GatewayState {
  const batch = { number: state.number + 1, ...content };
  self.persist({ number: batch.number });
  self.note('fleet.send', {
    node: self.id,
    to: self.config.log,
    number: batch.number,
    readings: batch.readings,
    alarms: batch.alarms.length,
    waiting: state.waiting,
  });
  deliver(self, batch);
  if (state.sending.length === 0) self.setTimer('again', self.config.requestTimeout);
  // The injected bug: a batch counts as stored when it is sent, without an acknowledgement.
  if (self.bug('sent-is-stored')) return { ...state, number: batch.number, stored: state.stored + batch.readings };
  return { ...state, number: batch.number, sending: [...state.sending, batch] };
}

function deliver(self: Process, batch: Batch): void {
  self.send(self.config.log, { kind: 'Batch', ...batch });
}

export function sendAgain(self: Process, state: GatewayState): GatewayState {
  if (state.sending.length === 0) return state;
  self.note('fleet.again', {
    node: self.id,
    to: self.config.log,
    batches: state.sending.length,
    waiting: state.waiting,
    waited: millisecondsOf(self.config.requestTimeout),
  });
  for (const batch of state.sending) deliver(self, batch);
  self.setTimer('again', self.config.requestTimeout);
  return state;
}

export function stored(self: Process, state: GatewayState, number: number): GatewayState {
  const done = state.sending.find((batch) => batch.number === number);
  if (!done) return state;
  const sending = state.sending.filter((batch) => batch !== done);
  if (sending.length === 0) self.clearTimer('again');
  const next = { ...state, sending, stored: state.stored + done.readings };
  return next.isDue || next.waiting >= self.config.batchSize ? sendBatch(self, next) : next;
}

/** A device raises an alarm, and repeats it until the gateway has heard it. */
export function raise(self: Process, state: GatewayState): GatewayState {
  const { devices, alarms, alarmsFirst } = self.config;
  const alarm: Alarm = state.raised ?? { device: 1 + self.random(devices), at: Math.max(0, self.now) };
  if (!isHeard(self)) {
    self.setTimer('alarm', AGAIN, true);
    return { ...state, raised: alarm };
  }
  self.setTimer('alarm', alarms, true);
  self.note('fleet.hear', {
    node: self.id,
    device: alarm.device,
    waiting: state.waiting,
    took: millisecondsOf(self.now - alarm.at),
    ...(alarmsFirst && { form: 'first' }),
  });
  const next = { ...state, raised: null };
  if (alarmsFirst) return send(self, next, { readings: 1, alarms: [alarm], urgent: true });
  return collect(self, { ...next, alarms: [...state.alarms, alarm] }, 1);
}
