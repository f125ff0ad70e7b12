/** Addresses of IP and Ethernet. */
import { bytesOfHex, hexOf } from './hex.ts';
import type { Kind } from './kind.ts';

/** An IPv4 address. */
export const ipv4: Kind<string> = {
  expected: '0.0.0.0 … 255.255.255.255',
  read: (input) => input.take(4).join('.'),
  accept: (given) =>
    typeof given === 'string' &&
    /^(\d{1,3}\.){3}\d{1,3}$/.test(given) &&
    given.split('.').every((part) => Number(part) < 256)
      ? given
      : undefined,
  write: (output, value) => output.put(value.split('.').map(Number)),
};

/** The groups of an IPv6 address, with the longest run of zeros left out (RFC 5952). */
export function ipv6Text(bytes: Uint8Array): string {
  const groups = Array.from({ length: 8 }, (_, at) => (bytes[2 * at]! * 256 + bytes[2 * at + 1]!).toString(16));
  const runs = [...groups.join(':').matchAll(/\b0(:0\b)+/g)].map(([run]) => run);
  const longest = runs.reduce((best, run) => (run.length > best.length ? run : best), '');
  const text = groups.join(':');
  return longest === '' ? text : text.replace(new RegExp(`(^|:)${longest}(:|$)`), '::');
}

function ipv6Bytes(text: string): Uint8Array | undefined {
  const [before = '', after] = text.split('::');
  const groupsOf = (part: string): string[] => (part === '' ? [] : part.split(':'));
  const missing = 8 - groupsOf(before).length - groupsOf(after ?? '').length;
  const groups =
    after === undefined
      ? groupsOf(before)
      : [...groupsOf(before), ...Array.from({ length: Math.max(0, missing) }, () => '0'), ...groupsOf(after)];
  if (groups.length !== 8 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return undefined;
  return bytesOfHex(groups.map((group) => group.padStart(4, '0')).join('')) ?? undefined;
}

/** An IPv6 address. */
export const ipv6: Kind<string> = {
  expected: '::1',
  read: (input) => ipv6Text(input.take(16)),
  accept: (given) => (typeof given === 'string' && ipv6Bytes(given) ? given : undefined),
  write: (output, value) => output.put(ipv6Bytes(value) ?? []),
};

/** An address of an Ethernet interface. */
export const mac: Kind<string> = {
  expected: '00:00:00:00:00:00 … ff:ff:ff:ff:ff:ff',
  read: (input) => hexOf(input.take(6)).replace(/(..)(?=.)/g, '$1:'),
  accept: (given) => (typeof given === 'string' && /^([\da-f]{2}:){5}[\da-f]{2}$/i.test(given) ? given : undefined),
  write: (output, value) => output.put(bytesOfHex(value.replaceAll(':', '')) ?? []),
};
