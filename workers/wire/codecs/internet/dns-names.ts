/** Numbers of the DNS (IANA), by the names that network analysers give them. */
import type { ValueNames } from '../../kinds/kind.ts';

export const types: ValueNames = {
  1: 'A (Host Address)',
  2: 'NS (authoritative Name Server)',
  5: 'CNAME (Canonical NAME for an alias)',
  6: 'SOA (Start Of a zone of Authority)',
  12: 'PTR (domain name PoinTeR)',
  13: 'HINFO (host information)',
  15: 'MX (Mail eXchange)',
  16: 'TXT (Text strings)',
  28: 'AAAA (IPv6 Address)',
  33: 'SRV (Server Selection)',
  35: 'NAPTR (Naming Authority PoinTeR)',
  41: 'OPT (Option)',
  43: 'DS (Delegation Signer)',
  46: 'RRSIG (Resource Record Signature)',
  47: 'NSEC (Next Secure)',
  48: 'DNSKEY (DNS Public Key)',
  64: 'SVCB (General-purpose Service Endpoints)',
  65: 'HTTPS (HTTPS Specific Service Endpoints)',
  252: 'AXFR (transfer of an entire zone)',
  255: '* (A request for all records the server/cache has available)',
  257: 'CAA (Certification Authority Restriction)',
};

export const classes: ValueNames = {
  '0x0001': 'IN',
  '0x0003': 'CH',
  '0x0004': 'HS',
  '0x00fe': 'NONE',
  '0x00ff': 'ANY',
};
export const opcodes: ValueNames = {
  0: 'Standard query',
  1: 'Inverse query',
  2: 'Server status request',
  4: 'Zone change notification',
  5: 'Dynamic update',
};
export const responseCodes: ValueNames = {
  0: 'No error',
  1: 'Format error',
  2: 'Server failure',
  3: 'No such name',
  4: 'Not implemented',
  5: 'Refused',
  6: 'Name exists',
  7: 'RRset exists',
  8: 'RRset does not exist',
  9: 'Not authoritative',
  10: 'Name out of zone',
};
