/** Packets as the standard writes them (MQTT 3.1.1 and 5, sections 2 and 3). */
import type { MessageBytes } from '../../../core/model/bytes.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { Message, Publish } from './state.ts';

/** The first byte of a packet: its type, and flags that are fixed for all but PUBLISH (2.2.2). */
const heads = {
  CONNECT: '0x10',
  CONNACK: '0x20',
  PUBACK: '0x40',
  PUBREC: '0x50',
  PUBREL: '0x62',
  PUBCOMP: '0x70',
  SUBSCRIBE: '0x82',
  SUBACK: '0x90',
  UNSUBSCRIBE: '0xa2',
  UNSUBACK: '0xb0',
  PINGREQ: '0xc0',
  PINGRESP: '0xd0',
  DISCONNECT: '0xe0',
} as const;
const PUBLISH = 3;

/** A packet's properties, which exist only from MQTT 5 on. */
function propertiesOf(properties: readonly (readonly [name: string, value: number])[]): JsonObject {
  return { property: properties.map(([ID, value]) => ({ ID, value })) };
}

function connectFields({
  client,
  clean,
  keepalive,
  expiry,
  receiveMaximum,
  will,
  version,
}: Extract<Message, { kind: 'CONNECT' }>): JsonObject {
  const asked = [
    ...(expiry > 0 ? [['Session Expiry Interval', Math.floor(expiry / SECOND)] as const] : []),
    ...(receiveMaximum < 65_535 ? [['Receive Maximum', receiveMaximum] as const] : []),
  ];
  return {
    protoname: 'MQTT',
    ver: version,
    conflags: {
      uname: false,
      passwd: false,
      retain: will?.retain ?? false,
      qos: will?.qos ?? 0,
      willflag: will !== null,
      cleansess: clean,
      reserved: false,
    },
    kalive: Math.floor(keepalive / SECOND),
    properties: propertiesOf(asked),
    clientid: client,
    ...(will && {
      will_properties: propertiesOf(will.delay > 0 ? [['Will Delay Interval', Math.floor(will.delay / SECOND)]] : []),
      willtopic: will.content.topic,
      willmsg: will.content.text ?? '',
    }),
  };
}

/** Most payloads are zeros, since only their length matters. */
function publishFields({ id, attempt, qos, retain, topic, bytes, text }: Publish): JsonObject {
  return {
    hdrflags: { msgtype: PUBLISH, dupflag: attempt > 1, qos, retain },
    topic,
    msgid: id,
    msg: text ?? '\0'.repeat(bytes),
  };
}

function bodyOf(message: Exclude<Message, Publish>): JsonObject {
  const { version } = message;
  switch (message.kind) {
    case 'CONNECT':
      return connectFields(message);
    case 'CONNACK':
      return {
        flags: { reserved: false, sp: message.present },
        ...(version < 5
          ? { val: 0 }
          : { reason_code: 0, properties: propertiesOf([['Receive Maximum', message.receiveMaximum]]) }),
      };
    case 'SUBSCRIBE':
      return {
        msgid: message.id,
        topic: message.filter,
        ...(version < 5
          ? { qos: message.qos }
          : {
              subscription_options: {
                subscription_options_retain: 0,
                subscription_options_rap: false,
                subscription_options_nl: false,
                subscription_options_qos: message.qos,
              },
            }),
      };
    case 'SUBACK':
      return { msgid: message.id, ...(version < 5 ? { qos: message.qos } : { reason_code: message.qos }) };
    case 'UNSUBSCRIBE':
      return { msgid: message.id, topic: message.filter };
    case 'UNSUBACK':
      return { msgid: message.id, ...(version === 5 && { reason_code: 0 }) };
    case 'PINGREQ':
    case 'PINGRESP':
    case 'DISCONNECT':
      return {};
    default:
      return { msgid: message.id };
  }
}

export function fieldsOf(message: Message): JsonObject {
  return message.kind === 'PUBLISH' ? publishFields(message) : { hdrflags: heads[message.kind], ...bodyOf(message) };
}

export const mqttBytes: MessageBytes<Message> = {
  below: { tcp: 1883 },
  format: 'mqtt-3.1.1',
  formatOf: ({ version }) => (version === 5 ? 'mqtt-5' : 'mqtt-3.1.1'),
  isAnswer: ({ kind }) => kind === 'CONNACK' || kind === 'SUBACK' || kind === 'UNSUBACK' || kind === 'PINGRESP',
  fields: fieldsOf,
};
