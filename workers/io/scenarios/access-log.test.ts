import { expect, test } from 'vitest';
import { MILLISECOND } from '../../core/model/time.ts';
import { decodeText } from '../text/encoding.ts';
import { fixture } from '../testing/read.ts';
import { readTrace } from './trace.ts';

const requests = (...times: readonly (readonly [number, string])[]) =>
  times.map(([time, key]) => ({ time: time * MILLISECOND, key }));
const line = (client: string, time: string): string => `shop:443 ${client} - ann [${time}] "GET / HTTP/1.1" 200 5`;

test('an access log has a request a line, with the client as its key', () => {
  expect(readTrace(decodeText(fixture('recorded/access.log')))).toEqual(
    requests([0, '192.0.2.1'], [1000, '192.0.2.2'], [2000, '192.0.2.3'], [3000, '192.0.2.4']),
  );
});

test('the requests of one second are spread over it, whatever their zone', () => {
  const log = [line('a', '31/Jan/2024:12:00:00 +0000'), line('b', '31/Jan/2024:13:00:00 +0100')];
  expect(readTrace(log.join('\n'))).toEqual(requests([0, 'a'], [500, 'b']));
});

test('a log may have an object of JSON a line', () => {
  const log = '{"ts":1706702400.25,"request":{"remote_ip":"a"}}\n{"time":"2024-01-31T12:00:01Z","remote_addr":"b"}';
  expect(readTrace(log)).toEqual(requests([0, 'a'], [750, 'b']));
});

test('a line that is no request is named', () => {
  expect(() => readTrace(`${line('a', '31/Jan/2024:12:00:00 +0000')}\nreloading`)).toThrow('Line 2 of this access log');
});
