/** Recognises a conversation's protocol, by its bytes or by its well-known port. */
import type { Sender } from '../../wire/wire.ts';
import { hasAt, isPrintable, u16At, u32At } from './bytes.ts';
import { amqp, isKafkaRequest, kafka, mqtt, mqttBody } from './framing/brokers.ts';
import { chainOf } from './framing/framing.ts';
import { isHttpStart } from './framing/http1.ts';
import {
  areFrames,
  bgp,
  FRAME_HEAD,
  HEADERS,
  http2,
  isGrpcData,
  isTlsHello,
  tls,
  websocket,
} from './framing/internet.ts';
import { formatBetweenServers } from './framing/zookeeper.ts';
import { TCP, UDP } from './headers.ts';

/** The name of a codec in `workers/wire/codecs.ts`, and the sender's role if the bytes reveal it. */
export type Recognized = { readonly format: string; readonly sender?: Sender };

/** Well-known ports (IANA, and the programs' defaults). */
const tcpPorts: { readonly [port: number]: string } = {
  53: 'dns-tcp',
  80: 'http-1.1',
  179: 'bgp',
  443: 'tls-1.3',
  1883: 'mqtt-3.1.1',
  2181: 'zookeeper',
  2888: 'zookeeper-quorum',
  3888: 'zookeeper-election',
  5671: 'tls-1.3',
  5672: 'amqp-0-9-1',
  8883: 'tls-1.3',
  9092: 'kafka',
  9093: 'kafka',
  9094: 'kafka',
};
const udpPorts: { readonly [port: number]: string } = {
  53: 'dns',
  520: 'ripv2',
  5353: 'dns',
  5355: 'dns',
  7946: 'serf',
};
const OSPF = 89;

export function isServicePort(port: number): boolean {
  return port < 1024 || port in tcpPorts || port in udpPorts;
}

function mqttConnect(bytes: Uint8Array): Recognized | null {
  if (bytes[0] !== 0x10 || !mqtt.isStart!(bytes, 0, 'client', null)) return null;
  return { format: bytes[mqttBody(bytes, 0) + 6] === 5 ? 'mqtt-5' : 'mqtt-3.1.1', sender: 'client' };
}

/** Signatures that occur only at the start of a protocol. Other bytes may precede, as with STARTTLS or SOCKS. */
export function byOpening(bytes: Uint8Array): Recognized | null {
  if (hasAt(bytes, 0, 'PRI * HTTP/2')) return { format: 'http-2', sender: 'client' };
  if (isHttpStart(bytes, 0)) return { format: 'http-1.1', sender: hasAt(bytes, 0, 'HTTP/') ? 'server' : 'client' };
  // AMQP 1.0 is another protocol.
  if (hasAt(bytes, 0, 'AMQP\0\0\t')) return { format: 'amqp-0-9-1', sender: 'client' };
  if (isTlsHello(bytes)) return { format: 'tls-1.3', sender: bytes[5] === 1 ? 'client' : 'server' };
  if (bgp.isStart!(bytes, 0, 'client', null)) return { format: 'bgp' };
  return mqttConnect(bytes);
}

/** Signatures that are reliable only at the start of a connection, because they are short. */
export function byFirstBytes(bytes: Uint8Array): Recognized | null {
  if (bytes[0] === 0xff && bytes[9] === 0x7f) return { format: 'zmtp-3.1' };
  const ofZooKeeper = formatBetweenServers(bytes);
  if (ofZooKeeper) return { format: ofZooKeeper };
  // ApiVersions (18) may have no client id.
  const isApiVersions = u32At(bytes, 0) === bytes.length - 4 && u16At(bytes, 4) === 18 && u16At(bytes, 6) < 10;
  if (isApiVersions || isKafkaRequest(bytes, 0)) return { format: 'kafka', sender: 'client' };
  // A client of HTTP/2 may be slower than its server's SETTINGS.
  return bytes[3] === 4 && areFrames(bytes, 0) ? { format: 'http-2' } : null;
}

/** The sender of an AMQP method, keyed by class and method id as one number. */
const amqpSenders: { readonly [method: number]: Sender } = { 0x3c_0028: 'client', 0x3c_003c: 'server' };
/** By the first byte of a header block: `:method` and `:status` of HPACK's static table. */
const hpackSenders: { readonly [byte: number]: Sender } = { 0x82: 'client', 0x83: 'client', 0x88: 'server' };
/** SUBSCRIBE, PINGREQ and PINGRESP. */
const mqttSenders: { readonly [byte: number]: Sender } = { 0x82: 'client', 0xc0: 'client', 0xd0: 'server' };

const sentBy = (format: string, sender: Sender | undefined): Recognized => ({ format, ...(sender && { sender }) });

function runningHttp2(bytes: Uint8Array): Recognized {
  let format = 'http-2';
  let sender: Sender | undefined;
  for (let at = 0; at + FRAME_HEAD <= bytes.length; at += http2.length(bytes, at, 'client')) {
    if (isGrpcData(bytes, at)) format = 'grpc';
    if (bytes[at + 3] === HEADERS) sender ??= hpackSenders[bytes[at + FRAME_HEAD]!];
  }
  return sentBy(format, sender);
}

function isRunningMqtt(bytes: Uint8Array): boolean {
  const isPing = bytes.length === 2 && (bytes[0] === 0xc0 || bytes[0] === 0xd0) && bytes[1] === 0;
  // PUBACK, or the CONNACK of a session that was accepted.
  const isAck = bytes.length === 4 && (u16At(bytes, 0) === 0x4002 || u32At(bytes, 0) === 0x2002_0000);
  return isPing || isAck || mqtt.isStart!(bytes, 0, 'client', null);
}

/** Whole frames that fill the segment, the first with a text. Only a client masks them (RFC 6455, section 5.3). */
function isWebSocketText(bytes: Uint8Array): boolean {
  if (bytes[0] !== 0x81 || !chainOf(websocket, bytes, 0, 'client')?.isExact) return false;
  const short = bytes[1]! & 0x7f;
  const key = short === 126 ? 4 : short === 127 ? 10 : 2;
  const start = bytes[1]! >= 0x80 ? key + 4 : key;
  const text = Uint8Array.from(bytes.subarray(start, websocket.length(bytes, 0, 'client')), (byte, at) =>
    start === key ? byte : byte ^ bytes[key + (at % 4)]!,
  );
  return text.length > 1 && !/(?![\t\r\n])[\p{Cc}\uFFFD]/u.test(new TextDecoder().decode(text));
}

/** Recognises a segment of a connection whose beginning was not captured. */
export function byRunning(bytes: Uint8Array): Recognized | null {
  if (tls.isStart!(bytes, 0, 'client', null)) return { format: 'tls-1.3' };
  if (bytes[0] !== 0x41 && amqp.isStart!(bytes, 0, 'client', null)) {
    return sentBy('amqp-0-9-1', bytes[0] === 1 ? amqpSenders[u32At(bytes, 7)] : undefined);
  }
  if (isKafkaRequest(bytes, 0) && chainOf(kafka, bytes, 0, 'client')) return { format: 'kafka', sender: 'client' };
  const isHeaders = bytes[3] === HEADERS && hpackSenders[bytes[FRAME_HEAD]!] !== undefined;
  if (isHeaders ? http2.isStart!(bytes, 0, 'client', null) : areFrames(bytes, 0)) return runningHttp2(bytes);
  if (isRunningMqtt(bytes)) return sentBy('mqtt-3.1.1', mqttSenders[bytes[0]!]);
  return isWebSocketText(bytes) ? sentBy('websocket', bytes[1]! >= 0x80 ? 'client' : 'server') : null;
}

export const byTcpPort = (srcPort: number, dstPort: number): string | null =>
  tcpPorts[Math.min(srcPort, dstPort)] ?? tcpPorts[Math.max(srcPort, dstPort)] ?? null;

/** NetBIOS has the format of DNS. */
const NETBIOS = 137;

/** Looks like a standard query or its answer, with one question. Decoding confirms it. */
function isDnsLike(ports: readonly number[], bytes: Uint8Array): boolean {
  const hasName = bytes[12]! > 0 && bytes[12]! < 64 && isPrintable(bytes, 13, bytes[12]!);
  return !ports.includes(NETBIOS) && (bytes[2]! & 0x78) === 0 && u16At(bytes, 4) === 1 && hasName;
}

export function formatOfPacket(protocol: number, srcPort: number, dstPort: number, payload: Uint8Array): string | null {
  if (protocol === OSPF) return payload[0] === 2 ? 'ospfv2' : null;
  if (protocol !== UDP) return null;
  return udpPorts[srcPort] ?? udpPorts[dstPort] ?? (isDnsLike([srcPort, dstPort], payload) ? 'dns' : null);
}

const transportNames: { readonly [protocol: number]: string } = {
  [TCP]: 'tcp',
  [UDP]: 'udp',
  1: 'icmp',
  58: 'icmp',
  [OSPF]: 'ospf',
};

/** A packet analyser's name for the protocol above IP. */
export const transportName = (protocol: number): string => transportNames[protocol] ?? 'ip';
