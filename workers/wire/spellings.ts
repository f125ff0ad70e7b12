/** Names of layers and formats that are not written in capitals alone. */
const spellings: ReadonlyMap<string, string> = new Map([
  ['bittorrent', 'BitTorrent'],
  ['data', 'Data'],
  ['eth', 'Ethernet'],
  ['geneve', 'Geneve'],
  ['grpc', 'gRPC'],
  ['ip', 'IPv4'],
  ['ipip', 'IP in IP'],
  ['ipv6', 'IPv6'],
  ['kafka', 'Kafka'],
  ['log', 'Log'],
  ['msgpack', 'MessagePack'],
  ['null', 'Loopback'],
  ['pppoe', 'PPPoE'],
  ['protobuf', 'Protobuf'],
  ['reading', 'Protobuf'],
  ['serf', 'Serf'],
  ['sll', 'Linux cooked'],
  ['websocket', 'WebSocket'],
  ['zookeeper', 'ZooKeeper'],
  ['zookeeper-election', 'ZooKeeper election'],
  ['zookeeper-quorum', 'ZooKeeper quorum'],
]);

/** The display spelling of a protocol's name in display filters. */
export function spellingOf(name: string): string {
  return spellings.get(name) ?? name.toUpperCase();
}
