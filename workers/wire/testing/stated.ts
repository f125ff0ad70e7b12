/** A few messages with what they say, for tests: `>` from the one who opened the conversation. */
import type { JsonObject } from '../../core/util/json.ts';

export type Stated = readonly [protocol: string, what: string, message: string, fields: JsonObject];

/** The digits of a text. */
const digitsOf = (text: string): string =>
  Array.from(text, (character) => character.charCodeAt(0).toString(16).padStart(2, '0')).join('');

export const stated: readonly Stated[] = [
  [
    'http-1.1',
    'a request with a body',
    `> ${digitsOf('POST /orders HTTP/1.1\r\nHost: shop\r\nContent-Length: 2\r\n\r\n{}')}`,
    {
      method: 'POST',
      uri: '/orders',
      version: 'HTTP/1.1',
      headers: [
        ['Host', 'shop'],
        ['Content-Length', '2'],
      ],
      body: '{}',
    },
  ],
  [
    'http-1.1',
    'an answer in chunks (RFC 9112, section 7.1)',
    `< ${digitsOf('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n')}`,
    { code: 200, phrase: 'OK', body: '2\r\nhi\r\n0\r\n\r\n' },
  ],
  [
    'http-1.1',
    'headers with no space and with two (RFC 9112, section 5)',
    `> ${digitsOf('PUT / HTTP/1.1\r\nHost:  shop\r\nContent-Length:2\r\n\r\n{}')}`,
    {
      headers: [
        ['Host:  ', 'shop'],
        ['Content-Length:', '2'],
      ],
      body: '{}',
    },
  ],
  [
    'mqtt-3.1.1',
    'CONNECT (section 3.1)',
    '> 101000044d5154540402003c0004 6c616d70',
    { protoname: 'MQTT', ver: 4, kalive: 60, clientid: 'lamp' },
  ],
  [
    'mqtt-3.1.1',
    'PUBLISH with quality 2',
    '> 340d0007666f6f2f62617200026869',
    { topic: 'foo/bar', msgid: 2, msg: 'hi' },
  ],
  [
    'mqtt-3.1.1',
    'SUBACK that refuses one of two',
    '< 9004 0001 02 80',
    { msgid: 1, qos: [2, 128], 'qos (name)': ['Exactly once delivery (Assured Delivery)', 'Failure'] },
  ],
  [
    'mqtt-5',
    'PUBLISH with a topic alias instead of a topic',
    '> 3007 0000 03 230001 21',
    { topic: '', properties: { property_len: 3, property: [{ ID: 'Topic Alias', value: 1 }] }, msg: '!' },
  ],
  [
    'mqtt-5',
    'DISCONNECT with a reason',
    '< e002 8b00',
    { reason_code: 139, 'reason_code (name)': 'Server shutting down' },
  ],
  [
    'http-2',
    'the request of RFC 7541, C.4.1',
    '> 000011 01 05 00000001 828684 41 8c f1e3c2e5f23a6ba0ab90f4ff',
    {
      streamid: 1,
      full_uri: 'http://www.example.com/',
      header: [
        { name: ':method', value: 'GET' },
        { name: ':scheme' },
        { name: ':path', value: '/' },
        { name: ':authority', value: 'www.example.com', index: 1 },
      ],
    },
  ],
  [
    'http-2',
    'HEADERS with priority and padding',
    '> 000009 01 2d 00000003 02 80000001 0f 82 0000',
    {
      exclusive: true,
      stream_dependency: 1,
      weight: 15,
      weight_real: 16,
      pad_length: 2,
      header: { name: ':method', value: 'GET' },
    },
  ],
  [
    'http-2',
    'PUSH_PROMISE',
    '< 000005 05 04 00000001 00000002 84',
    { promised_stream_id: 2, header: { name: ':path', value: '/' } },
  ],
  [
    'http-2',
    'a text that is longer than it need be (RFC 7541, C.2.1)',
    '> 00001a 01 05 00000001 400a637573746f6d2d6b65790d637573746f6d2d686561646572',
    {
      header: {
        name: 'custom-key',
        value: 'custom-header',
        representation: 'Literal Header Field with Incremental Indexing - New Name',
      },
    },
  ],
  [
    'grpc',
    'a message of a service that nobody described',
    '< 00000a 00 00 00000001 00 00000005 0896 01 1000',
    { grpc: { message_length: 5 }, protobuf: { '1 (varint)': 150, '2 (varint)': 0 } },
  ],
  [
    'ripv2',
    'a request for everything (RFC 2453, section 3.9.1)',
    '> 0102000000000000000000000000000000000000 00000010',
    { command: 1, 'Address not specified, Metric': { metric: 16 } },
  ],
  [
    'ripv2',
    'a route behind a password (section 4.1)',
    '> 02020000 ffff0002736563726574000000000000 00000000 00020000c0000200ffffff000000000000000002',
    { Authentication: { type: 2, passwd: 'secret' }, 'IP Address': { ip: '192.0.2.0', metric: 2 } },
  ],
  [
    'bgp',
    'OPEN (RFC 4271, section 4.2)',
    `> ${'ff'.repeat(16)} 001d 01 04 fde8 005a 0a000001 00`,
    {
      type: 1,
      'type (name)': 'OPEN Message',
      version: 4,
      myas: 65_000,
      holdtime: 90,
      identifier: '10.0.0.1',
      opt_len: 0,
    },
  ],
  [
    'bgp',
    'UPDATE with a way over two networks (section 4.3)',
    `> ${'ff'.repeat(16)} 002f 02 0000 0014 40 01 01 00 40 02 06 02 02 fde8 fde9 40 03 04 0a000001 18 c00002`,
    {
      path_attribute: [
        { 'type_code (name)': 'ORIGIN' },
        { as_path_segment: { as2: [65_000, 65_001] } },
        { next_hop: '10.0.0.1' },
      ],
      nlri_prefix: '192.0.2.0/24',
    },
  ],
  ['zmtp-3.1', 'an error', '> 040c 054552524f52 05 77726f6e67', { 'command-name': 'ERROR', reason: 'wrong' }],
  [
    'zookeeper',
    'the first request of a session',
    '> 0000002d 00000000 0000000000000000 00000bb8 0000000000000000 00000010 00000000000000000000000000000000 00',
    { len: 45, protocolVersion: 0, timeOut: 3000, readOnly: false },
  ],
  [
    'zookeeper',
    'a request to watch below a node',
    '> 00000014 00000007 0000006a 00000004 2f617070 00000001',
    { 'type (name)': 'addWatch', path: '/app', mode: 1 },
  ],
  [
    'amqp-0-9-1',
    'basic.publish',
    '> 01000100000012 003c0028 0000 046c6f6773 05612e622e63 00 ce',
    {
      'class (name)': 'Basic',
      'method (name)': 'Publish',
      arguments: { exchange: 'logs', routing_key: 'a.b.c', mandatory: false },
    },
  ],
  [
    'amqp-0-9-1',
    'basic.consume with a priority as a long number',
    '> 01000100000026 003c0014 0000 0171 00 00 00000018 0a782d7072696f72697479 6c 0000000000000005 0161 74 00 ce',
    { arguments: { filter: { 'x-priority': 5, 'x-priority (type)': 'l', a: false } } },
  ],
  [
    'dns',
    'an answer with a pointer into a name',
    '< 0001 8180 0001 0001 0000 0001 0377777707657861 6d706c65 036f726700 0005 0001 c00c 0005 0001 0000003c 0006 036e6577 c010 00 0029 1000 00 00 8000 0000',
    {
      Answers: { 'www.example.org': { cname: 'new.example.org' } },
      'Additional records': { '<Root>': { udp_payload_size: 4096 } },
    },
  ],
  [
    'dns',
    'the address of a name in version 6',
    '< 0002 8180 0000 0001 0000 0000 016100 001c 0001 00000001 0010 20010db8000000000000000000000001',
    { Answers: { a: { aaaa: '2001:db8::1' } } },
  ],
  [
    'amqp-0-9-1',
    'a table with a list',
    '> 01000100000022 003c0014 0000 0171 00 00 00000014 01 6c 41 0000000d 62 01 73 0100 53 00000003 616263 ce',
    { arguments: { filter: { l: [1, 256, 'abc'] } } },
  ],
  [
    'amqp-0-9-1',
    'a table with a decimal',
    '> 01000100000016 003c0014 0000 0171 00 00 00000008 01 70 44 03 0000001e ce',
    { arguments: { filter: { p: '0.030' } } },
  ],
  [
    'msgpack',
    'the example of its home page',
    '> 82 a7636f6d70616374 c3 a6736368656d61 00',
    { compact: true, schema: 0 },
  ],
  [
    'msgpack',
    'lists in lists, and a number that is longer than it need be',
    '> 82 a161 92 90 93 c0 cc80 cb3ff8000000000000 a162 cd0005',
    { a: [[], [null, 128, 1.5]], b: 5, 'b (format)': 'uint 16' },
  ],
  [
    'serf',
    'a member that left on its own',
    '> 05 83 a446726f6d a16e ab496e6361726e6174696f6e 01 a44e6f6465 a16e',
    { 'type (name)': 'dead', body: { From: 'n', Incarnation: 1, Node: 'n' } },
  ],
  [
    'ospfv2',
    'an empty hello with a password',
    '> 0201002c 01010101 00000000 fa9b 0001 7365637265740000 ffffff00 000a 02 01 00000028 00000000 00000000',
    { header: { simple: 'secret' }, hello: { hello_interval: 10 } },
  ],
  [
    'cbor',
    'values of RFC 8949, Appendix A',
    '> a6 6161 01 6162 8202 03 6163 f93c00 6164 fb3ff199999999999a 6165 3903e7 6166 f4',
    { a: 1, b: [2, 3], c: 1, 'c (bytes)': 'f93c00', d: 1.1, e: -1000, f: false },
  ],
  ['cbor', 'a single number', '> 1b000000e8d4a51000', { value: 1_000_000_000_000 }],
  [
    'kafka',
    'a request for all topics',
    '> 00000010 0003 0004 00000007 0001 63 ffffffff 01',
    { 'api_key (name)': 'Metadata', 'Topic (null)': true, allow_auto_topic_creation: true },
  ],
  [
    'kafka',
    'a flexible version',
    '> 00000016 000c 0004 00000001 0001 63 00 0267 00000003 026d 00 00',
    { consumer_group: 'g', generation_id: 3, member_id: 'm', consumer_group_instance: '[ Null ]' },
  ],
  [
    'kafka',
    'a byte behind the last field',
    '> 0000000c 0012 0000 00000001 0001 63 00',
    { 'api_key (name)': 'ApiVersions', rest: { hex: '00' } },
  ],
  [
    'tls-1.2',
    'an alert',
    '< 15 0303 0002 0228',
    { alert_message: { 'level (name)': 'Fatal', 'desc (name)': 'Handshake Failure' } },
  ],
  [
    'tls-1.3',
    'a hello that offers little',
    '> 160301 003e 01 00003a 0303 00000000000102030405060708090a0b0c0d0e0f101112131415161718191a1b 00 0002 1301 01 00 000f 000a0004 0002001d 002b0003 020304',
    { handshake: { 'type (name)': 'Client Hello', random: { random_time: 'Jan  1, 1970 00:00:00.000000000 UTC' } } },
  ],
  [
    'json',
    'an object',
    `> ${digitsOf('{"sku":"tea","qty":2,"to":{"city":"Oslo"},"tags":[true,[],null]}')}`,
    { sku: 'tea', qty: 2, to: { city: 'Oslo' }, tags: [true, [], null] },
  ],
  [
    'bittorrent',
    'a handshake (BEP 3)',
    `> 13 ${digitsOf('BitTorrent protocol')} 0000000000000000 ${'ab'.repeat(20)} ${digitsOf('-NS0001-abcdefghijkl')}`,
    { protocol_name: 'BitTorrent protocol', info_hash: 'ab'.repeat(20), peer_id: '-NS0001-abcdefghijkl' },
  ],
  [
    'bittorrent',
    'a request for the second half of a piece',
    '> 0000000d 06 00000003 00004000 00004000',
    { 'msg_type (name)': 'Request', piece_index: 3, piece_begin: 16_384, piece_length: 16_384 },
  ],
  [
    'bittorrent',
    'who has the first and the last of ten pieces',
    '< 00000003 05 8040',
    { 'msg_type (name)': 'Bitfield', bitfield: { hex: '8040' } },
  ],
  ['protobuf', 'the example of its documentation', '> 089601', { '1 (varint)': 150 }],
];
