/**
 * The methods of AMQP 0-9-1 with the extensions of RabbitMQ, by their numbers: arguments with their types, in order.
 */
import type { ValueNames } from '../../kinds/kind.ts';

type Method = { readonly name: string; readonly arguments: readonly (readonly [name: string, type: string])[] };
type Class = { readonly name: string; readonly methods: ReadonlyMap<number, Method>; readonly names: ValueNames };

const text = `
10 Connection
  10 Start version_major:octet version_minor:octet server_properties:table mechanisms:long-text locales:long-text
  11 Start-Ok client_properties:table mechanism:text response:long-text locale:text
  20 Secure challenge:long-text
  21 Secure-Ok response:long-text
  30 Tune channel_max:short frame_max:long heartbeat:short
  31 Tune-Ok channel_max:short frame_max:long heartbeat:short
  40 Open virtual_host:text capabilities:text insist:bit
  41 Open-Ok known_hosts:text
  50 Close reply_code:short reply_text:text class_id:short method_id:short
  51 Close-Ok
  60 Blocked reason:text
  61 Unblocked
  70 Update-Secret new_secret:long-text reason:text
  71 Update-Secret-Ok
20 Channel
  10 Open out_of_band:text
  11 Open-Ok channel_id:long-text
  20 Flow active:bit
  21 Flow-Ok active:bit
  40 Close reply_code:short reply_text:text class_id:short method_id:short
  41 Close-Ok
40 Exchange
  10 Declare ticket:short exchange:text type:text passive:bit durable:bit auto_delete:bit internal:bit nowait:bit arguments:table
  11 Declare-Ok
  20 Delete ticket:short exchange:text if_unused:bit nowait:bit
  21 Delete-Ok
  30 Bind ticket:short destination:text source:text routing_key:text nowait:bit arguments:table
  31 Bind-Ok
  40 Unbind ticket:short destination:text source:text routing_key:text nowait:bit arguments:table
  51 Unbind-Ok
50 Queue
  10 Declare ticket:short queue:text passive:bit durable:bit exclusive:bit auto_delete:bit nowait:bit arguments:table
  11 Declare-Ok queue:text message_count:long consumer_count:long
  20 Bind ticket:short queue:text exchange:text routing_key:text nowait:bit arguments:table
  21 Bind-Ok
  30 Purge ticket:short queue:text nowait:bit
  31 Purge-Ok message_count:long
  40 Delete ticket:short queue:text if_unused:bit if_empty:bit nowait:bit
  41 Delete-Ok message_count:long
  50 Unbind ticket:short queue:text exchange:text routing_key:text arguments:table
  51 Unbind-Ok
60 Basic
  10 Qos prefetch_size:long prefetch_count:short global:bit
  11 Qos-Ok
  20 Consume ticket:short queue:text consumer_tag:text no_local:bit no_ack:bit exclusive:bit nowait:bit filter:table
  21 Consume-Ok consumer_tag:text
  30 Cancel consumer_tag:text nowait:bit
  31 Cancel-Ok consumer_tag:text
  40 Publish ticket:short exchange:text routing_key:text mandatory:bit immediate:bit
  50 Return reply_code:short reply_text:text exchange:text routing_key:text
  60 Deliver consumer_tag:text delivery_tag:long-long redelivered:bit exchange:text routing_key:text
  70 Get ticket:short queue:text no_ack:bit
  71 Get-Ok delivery_tag:long-long redelivered:bit exchange:text routing_key:text message_count:long
  72 Get-Empty cluster_id:text
  80 Ack delivery_tag:long-long multiple:bit
  90 Reject delivery_tag:long-long requeue:bit
  100 Recover-Async requeue:bit
  110 Recover requeue:bit
  111 Recover-Ok
  120 Nack delivery_tag:long-long multiple:bit requeue:bit
85 Confirm
  10 Select nowait:bit
  11 Select-Ok
90 Tx
  10 Select
  11 Select-Ok
  20 Commit
  21 Commit-Ok
  30 Rollback
  31 Rollback-Ok`;

function methodOf(line: string): readonly [number, Method] {
  const [number, name = '', ...parts] = line.trim().split(' ');
  return [Number(number), { name, arguments: parts.map((part) => part.split(':') as [string, string]) }];
}

function classOf(section: string): readonly [number, Class] {
  const [head = '', ...lines] = section.split('\n');
  const [number, name = ''] = head.split(' ');
  const methods = lines.map(methodOf);
  return [
    Number(number),
    { name, methods: new Map(methods), names: Object.fromEntries(methods.map(([key, one]) => [key, one.name])) },
  ];
}

export const classes: ReadonlyMap<number, Class> = new Map(
  text
    .trim()
    .split(/\n(?=\d)/)
    .map(classOf),
);
