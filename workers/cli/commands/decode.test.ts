// `netsplit decode`.
import { describe, expect, test } from 'vitest';
import { say, temporaryFile } from '../testing/terminal.ts';

const publish = '320a0005706c616e74000121';

describe('a message as hexadecimal digits', () => {
  test('is a table of its fields with their places', async () => {
    expect((await say(['decode', 'mqtt-3.1.1', publish])).out).toBe(
      [
        '> 12 bytes',
        'byte  length  field      value',
        '   0       1  hdrflags   0x32',
        '   0       1    msgtype  3 (Publish Message)',
        '   0       1    dupflag  false',
        '   0       1    qos      1 (At least once delivery (Acknowledged deliver))',
        '   0       1    retain   false',
        '   1       1  len        10',
        '   2       2  topic_len  5',
        '   4       5  topic      plant',
        '   9       2  msgid      1',
        '  11       1  msg        !',
        '',
      ].join('\n'),
    );
  });

  test('is one JSON document, whose places lead to the fields', async () => {
    const { out, status } = await say(['decode', 'mqtt-3.1.1', publish, '--json', '--again']);
    const { protocol, messages } = JSON.parse(out);
    expect([status, protocol, messages.length]).toEqual([0, 'mqtt-3.1.1', 1]);
    expect(messages[0]).toMatchObject({
      direction: '>',
      bytes: publish,
      again: publish,
      same: true,
      fields: { hdrflags: { qos: 1 }, topic: 'plant', msg: '!' },
    });
    expect(messages[0].places).toContainEqual({ path: ['hdrflags', 'qos'], offset: 0, length: 1, mask: 6 });
    expect(messages[0].places).toContainEqual({ path: ['topic'], offset: 4, length: 5 });
  });
});

test('a file holds a conversation: what CONNECT says decides how the next messages are read', async () => {
  const file = temporaryFile('messages.txt', '> 100d00044d5154540502003c000000\n\n< 20 03 00 00 00\n');
  const { out } = await say(['decode', 'mqtt-3.1.1', file, '--json']);
  expect(JSON.parse(out).messages).toMatchObject([
    { direction: '>', fields: { ver: 5 } },
    { direction: '<', fields: { reason_code: 0, properties: { property_len: 0 } } },
  ]);
});

test('--again: exit status 1 where other bytes come out', async () => {
  // The length takes two bytes, where one would do.
  const { status, out } = await say(['decode', 'mqtt-3.1.1', 'c08000', '--again']);
  expect([status, out.split('\n').at(-2)]).toEqual([1, 'again: c000']);
});

test.each([
  [
    'a message that ends too early',
    ['mqtt-5', '320a0005706c'],
    'netsplit: byte 2, len: the message ends here; bytes missing: 6\n',
  ],
  [
    'a file with a broken message',
    ['mqtt-5', temporaryName],
    'line 2: byte 2: the message should end here; bytes left over: 1',
  ],
  [
    'something that is neither digits nor a file',
    ['mqtt-5', 'no-such-file'],
    'netsplit: no-such-file: there is no such file\n',
  ],
  [
    'half a byte',
    ['mqtt-5', 'c00'],
    'netsplit: "c00" is no message; expected > or <, then two hexadecimal digits for each byte\n',
  ],
  ['a protocol that does not exist', ['mqtt-4', 'c000'], 'did you mean mqtt-5?'],
])('exit status 2: %s', async (_, args, says) => {
  const typed = args.map((argument) => (typeof argument === 'string' ? argument : argument()));
  const { status, out, error } = await say(['decode', ...typed]);
  expect([status, out]).toEqual([2, '']);
  expect(error.toLowerCase()).toContain(says.toLowerCase());
});

function temporaryName(): string {
  return temporaryFile('messages.txt', '> c000\n> c00000\n');
}
