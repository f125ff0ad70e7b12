/** HPACK's static and dynamic tables (RFC 7541), which map indexes to headers. */
import { bytesOfOctets, type Octets } from '../../kinds/octets.ts';

export type Header = readonly [name: Octets, value: Octets];

/** One side's dynamic table, newest first, and its maximum size in bytes. */
export type HeaderTable = {
  readonly headers: readonly Header[];
  readonly maximum: number;
  /** The table may have older headers than these, which were not captured. */
  readonly isPartial?: true;
};

/** As Wireshark shows a header that was learnt before the capture. */
const unknown: Header = ['<unknown>', '<unknown>'];

/** The default of SETTINGS_HEADER_TABLE_SIZE is 4,096 (RFC 9113, section 6.5.2). */
export const emptyTable: HeaderTable = { headers: [], maximum: 4096 };

/** The static table (appendix A). */
const fixed: readonly Header[] = `:authority
:method GET
:method POST
:path /
:path /index.html
:scheme http
:scheme https
:status 200
:status 204
:status 206
:status 304
:status 400
:status 404
:status 500
accept-charset
accept-encoding gzip, deflate
accept-language
accept-ranges
accept
access-control-allow-origin
age
allow
authorization
cache-control
content-disposition
content-encoding
content-language
content-length
content-location
content-range
content-type
cookie
date
etag
expect
expires
from
host
if-match
if-modified-since
if-none-match
if-range
if-unmodified-since
last-modified
link
location
max-forwards
proxy-authenticate
proxy-authorization
range
referer
refresh
retry-after
server
set-cookie
strict-transport-security
transfer-encoding
user-agent
vary
via
www-authenticate`
  .split('\n')
  .map((line) => {
    const [name = '', ...value] = line.split(' ');
    return [name, value.join(' ')] as const;
  });

/** The last index of the static table. */
export const FIXED = fixed.length;

const bytesIn = (text: Octets): number => bytesOfOctets(text)?.length ?? 0;

/** The size of a table entry (section 4.1). */
const sizeOf = ([name, value]: Header): number => bytesIn(name) + bytesIn(value) + 32;

/** The header at an index, counted from 1: first the static table, then the dynamic one, newest first. */
export function headerAt({ headers, isPartial }: HeaderTable, index: number): Header | undefined {
  if (index <= fixed.length) return fixed[index - 1];
  return headers[index - fixed.length - 1] ?? (isPartial && unknown);
}

/** Drops the oldest until the rest fits (sections 4.3 and 4.4). */
export function resized(table: HeaderTable, headers: readonly Header[], maximum: number): HeaderTable {
  let size = 0;
  for (const [index, header] of headers.entries()) {
    size += sizeOf(header);
    if (size > maximum) return { ...table, headers: headers.slice(0, index), maximum };
  }
  return { ...table, headers, maximum };
}

export function withHeader(table: HeaderTable, header: Header): HeaderTable {
  return resized(table, [header, ...table.headers], table.maximum);
}

const same = (one: Octets, other: Octets): boolean =>
  one === other || (typeof one !== 'string' && typeof other !== 'string' && one.hex === other.hex);

/** The index of a header, or else of one with the same name; 0: not found. */
export function indexOf(
  { headers }: HeaderTable,
  [name, value]: Header,
): { readonly index: number; readonly whole: boolean } {
  const all = [...fixed, ...headers];
  const whole = all.findIndex((header) => same(header[0], name) && same(header[1], value));
  return whole >= 0
    ? { index: whole + 1, whole: true }
    : { index: all.findIndex((header) => same(header[0], name)) + 1, whole: false };
}
