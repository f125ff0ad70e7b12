import { amqp } from './codecs/brokers/amqp.ts';
import { bgp } from './codecs/internet/bgp.ts';
import { bittorrentPeer } from './codecs/services/bittorrent.ts';
import { cbor } from './codecs/encodings/cbor.ts';
import { data } from './codecs/encodings/data.ts';
import { dns, dnsOverTcp } from './codecs/internet/dns.ts';
import { grpc } from './codecs/web/grpc.ts';
import { http1 } from './codecs/web/http1.ts';
import { http2 } from './codecs/web/http2.ts';
import { json } from './codecs/encodings/json.ts';
import { kafka } from './codecs/brokers/kafka.ts';
import { mqtt311, mqtt5 } from './codecs/brokers/mqtt.ts';
import { msgpack } from './codecs/encodings/msgpack.ts';
import { ospfv2 } from './codecs/internet/ospfv2.ts';
import { protobufOf } from './codecs/encodings/protobuf.ts';
import { reading } from './codecs/encodings/reading.ts';
import { ripv2 } from './codecs/internet/ripv2.ts';
import { serf } from './codecs/services/serf.ts';
import { tls12, tls13 } from './codecs/web/tls.ts';
import { websocket } from './codecs/web/websocket.ts';
import { zmtp } from './codecs/brokers/zmtp.ts';
import { zookeeper } from './codecs/services/zookeeper.ts';
import { zookeeperElection, zookeeperQuorum } from './codecs/services/zookeeper-quorum.ts';
import { codecNames } from './codec-names.ts';
import type { Codec } from './codec.ts';

const byName: { readonly [name in (typeof codecNames)[number]]: Codec } = {
  'amqp-0-9-1': amqp,
  bgp,
  bittorrent: bittorrentPeer,
  cbor,
  data,
  dns,
  'dns-tcp': dnsOverTcp,
  'http-1.1': http1,
  'http-2': http2,
  grpc,
  json,
  kafka,
  'mqtt-3.1.1': mqtt311,
  'mqtt-5': mqtt5,
  msgpack,
  ospfv2,
  protobuf: protobufOf([]),
  reading,
  ripv2,
  serf,
  'tls-1.2': tls12,
  'tls-1.3': tls13,
  websocket,
  'zmtp-3.1': zmtp,
  zookeeper,
  'zookeeper-election': zookeeperElection,
  'zookeeper-quorum': zookeeperQuorum,
};

/** The protocols whose messages can be read and written, by their ids. */
export const codecs: ReadonlyMap<string, Codec> = new Map(codecNames.map((name) => [name, byName[name]]));
