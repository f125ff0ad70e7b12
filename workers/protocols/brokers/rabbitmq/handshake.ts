/** The connection handshake (AMQP 0-9-1, section 2.2.4). The two ends alternate, and the client begins. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { ClusterFrame, Message, Process, Sent } from './state.ts';

/** Connection numbers are drawn below this bound, so that a number is unlikely to repeat after a restart. */
export const CONNECTION_ID_MAX = 1_000_000_000;
/** The step that names the vhost. */
export const OPEN_STEP = 4;

export function isClusterFrame(message: Message): message is Sent<ClusterFrame> {
  const { kind } = message;
  return kind === 'Tick' || kind === 'Command' || kind === 'Reply' || kind === 'Forward';
}

/** Each end sends a heartbeat twice an interval, and checks once an interval whether anything has arrived. */
export function startHeartbeats(self: Process): void {
  const { heartbeat } = self.config;
  if (heartbeat === 0) return;
  self.setTimer('beat', heartbeat / 2, true);
  self.setTimer('look', heartbeat, true);
}

type Step = {
  readonly name: string;
  /** The fields of the step's frames. */
  readonly frames: readonly JsonObject[];
};

/** A method frame, from its class id and method id. */
export function method(channel: number, group: number, number: number, fields: JsonObject): JsonObject {
  return { type: 1, channel, class: group, method: number, arguments: fields };
}

const capabilities = {
  publisher_confirms: true,
  exchange_exchange_bindings: true,
  'basic.nack': true,
  consumer_cancel_notify: true,
};
const tuned = { channel_max: 2047, frame_max: 131_072, heartbeat: 60 };

export const handshake: readonly Step[] = [
  { name: 'Header', frames: [{ protocol: 'AMQP', id: 0, major: 0, minor: 9, revision: 1 }] },
  {
    name: 'Start',
    frames: [
      method(0, 10, 10, {
        version_major: 0,
        version_minor: 9,
        server_properties: { capabilities, product: 'RabbitMQ' },
        mechanisms: 'AMQPLAIN PLAIN',
        locales: 'en_US',
      }),
    ],
  },
  {
    name: 'Start-Ok',
    frames: [
      method(0, 10, 11, {
        client_properties: { capabilities },
        mechanism: 'PLAIN',
        response: '\u0000guest\u0000guest',
        locale: 'en_US',
      }),
    ],
  },
  { name: 'Tune', frames: [method(0, 10, 30, tuned)] },
  {
    name: 'Open',
    frames: [
      method(0, 10, 31, tuned),
      method(0, 10, 40, { virtual_host: '/', capabilities: '', importWithRetry: false }),
    ],
  },
  { name: 'Open-Ok', frames: [method(0, 10, 41, { known_hosts: '' })] },
  { name: 'Channel', frames: [method(1, 20, 10, { out_of_band: '' })] },
  { name: 'Channel-Ok', frames: [method(1, 20, 11, { channel_id: '' })] },
];
