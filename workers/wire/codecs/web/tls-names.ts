/** Numbers of TLS (IANA), by the names that network analysers give them. */
import type { ValueNames } from '../../kinds/kind.ts';

export const contentTypes: ValueNames = {
  20: 'Change Cipher Spec',
  21: 'Alert',
  22: 'Handshake',
  23: 'Application Data',
  24: 'Heartbeat',
};
export const versions: ValueNames = {
  '0x0300': 'SSL 3.0',
  '0x0301': 'TLS 1.0',
  '0x0302': 'TLS 1.1',
  '0x0303': 'TLS 1.2',
  '0x0304': 'TLS 1.3',
};
export const handshakeTypes: ValueNames = {
  0: 'Hello Request',
  1: 'Client Hello',
  2: 'Server Hello',
  4: 'New Session Ticket',
  5: 'End of Early Data',
  8: 'Encrypted Extensions',
  11: 'Certificate',
  12: 'Server Key Exchange',
  13: 'Certificate Request',
  14: 'Server Hello Done',
  15: 'Certificate Verify',
  16: 'Client Key Exchange',
  20: 'Finished',
  22: 'Certificate Status',
  24: 'Key Update',
};
export const extensionTypes: ValueNames = {
  0: 'server_name',
  1: 'max_fragment_length',
  5: 'status_request',
  10: 'supported_groups',
  11: 'ec_point_formats',
  13: 'signature_algorithms',
  14: 'use_srtp',
  15: 'heartbeat',
  16: 'application_layer_protocol_negotiation',
  18: 'signed_certificate_timestamp',
  21: 'padding',
  22: 'encrypt_then_mac',
  23: 'extended_master_secret',
  27: 'compress_certificate',
  28: 'record_size_limit',
  35: 'session_ticket',
  41: 'pre_shared_key',
  42: 'early_data',
  43: 'supported_versions',
  44: 'cookie',
  45: 'psk_key_exchange_modes',
  47: 'certificate_authorities',
  49: 'post_handshake_auth',
  50: 'signature_algorithms_cert',
  51: 'key_share',
  57: 'quic_transport_parameters',
  65037: 'encrypted_client_hello',
  65281: 'renegotiation_info',
};
const groupNumbers: readonly (readonly [number, string])[] = [
  [23, 'secp256r1'],
  [24, 'secp384r1'],
  [25, 'secp521r1'],
  [29, 'x25519'],
  [30, 'x448'],
  [256, 'ffdhe2048'],
  [257, 'ffdhe3072'],
  [258, 'ffdhe4096'],
  [259, 'ffdhe6144'],
  [260, 'ffdhe8192'],
  [4588, 'X25519MLKEM768'],
];
export const groups: ValueNames = Object.fromEntries(groupNumbers);
export const groupsByDigits: ValueNames = Object.fromEntries(
  groupNumbers.map(([number, name]) => [`0x${number.toString(16).padStart(4, '0')}`, name]),
);
export const pointFormats: ValueNames = {
  0: 'uncompressed',
  1: 'ansiX962_compressed_prime',
  2: 'ansiX962_compressed_char2',
};
export const signatures: ValueNames = {
  '0x0201': 'rsa_pkcs1_sha1',
  '0x0203': 'ecdsa_sha1',
  '0x0301': 'SHA224 RSA',
  '0x0302': 'SHA224 DSA',
  '0x0303': 'SHA224 ECDSA',
  '0x0401': 'rsa_pkcs1_sha256',
  '0x0402': 'SHA256 DSA',
  '0x0403': 'ecdsa_secp256r1_sha256',
  '0x0501': 'rsa_pkcs1_sha384',
  '0x0502': 'SHA384 DSA',
  '0x0503': 'ecdsa_secp384r1_sha384',
  '0x0601': 'rsa_pkcs1_sha512',
  '0x0602': 'SHA512 DSA',
  '0x0603': 'ecdsa_secp521r1_sha512',
  '0x0804': 'rsa_pss_rsae_sha256',
  '0x0805': 'rsa_pss_rsae_sha384',
  '0x0806': 'rsa_pss_rsae_sha512',
  '0x0807': 'ed25519',
  '0x0808': 'ed448',
  '0x0809': 'rsa_pss_pss_sha256',
  '0x080a': 'rsa_pss_pss_sha384',
  '0x080b': 'rsa_pss_pss_sha512',
};
export const hashes: ValueNames = {
  0: 'None',
  1: 'MD5',
  2: 'SHA1',
  3: 'SHA224',
  4: 'SHA256',
  5: 'SHA384',
  6: 'SHA512',
  8: 'Intrinsic',
};
export const signers: ValueNames = { 0: 'Anonymous', 1: 'RSA', 2: 'DSA', 3: 'ECDSA', 7: 'ED25519', 8: 'ED448' };
export const alertLevels: ValueNames = { 1: 'Warning', 2: 'Fatal' };
export const alerts: ValueNames = {
  0: 'Close Notify',
  10: 'Unexpected Message',
  20: 'Bad Record MAC',
  21: 'Decryption Failed',
  22: 'Record Overflow',
  30: 'Decompression Failure',
  40: 'Handshake Failure',
  42: 'Bad Certificate',
  43: 'Unsupported Certificate',
  44: 'Certificate Revoked',
  45: 'Certificate Expired',
  46: 'Certificate Unknown',
  47: 'Illegal Parameter',
  48: 'Unknown CA',
  49: 'Access Denied',
  50: 'Decode Error',
  51: 'Decrypt Error',
  70: 'Protocol Version',
  71: 'Insufficient Security',
  80: 'Internal Error',
  86: 'Inappropriate Fallback',
  90: 'User Canceled',
  100: 'No Renegotiation',
  109: 'Missing Extension',
  110: 'Unsupported Extension',
  112: 'Unrecognized Name',
  113: 'Bad Certificate Status Response',
  115: 'Unknown PSK Identity',
  116: 'Certificate Required',
  120: 'No application Protocol',
};

/** Suites by their digits, without the TLS_ before them. */
const suites = `
0000 NULL_WITH_NULL_NULL
000a RSA_WITH_3DES_EDE_CBC_SHA
002f RSA_WITH_AES_128_CBC_SHA
0032 DHE_DSS_WITH_AES_128_CBC_SHA
0033 DHE_RSA_WITH_AES_128_CBC_SHA
0035 RSA_WITH_AES_256_CBC_SHA
0038 DHE_DSS_WITH_AES_256_CBC_SHA
0039 DHE_RSA_WITH_AES_256_CBC_SHA
003c RSA_WITH_AES_128_CBC_SHA256
003d RSA_WITH_AES_256_CBC_SHA256
0040 DHE_DSS_WITH_AES_128_CBC_SHA256
0067 DHE_RSA_WITH_AES_128_CBC_SHA256
006a DHE_DSS_WITH_AES_256_CBC_SHA256
006b DHE_RSA_WITH_AES_256_CBC_SHA256
009c RSA_WITH_AES_128_GCM_SHA256
009d RSA_WITH_AES_256_GCM_SHA384
009e DHE_RSA_WITH_AES_128_GCM_SHA256
009f DHE_RSA_WITH_AES_256_GCM_SHA384
00a2 DHE_DSS_WITH_AES_128_GCM_SHA256
00a3 DHE_DSS_WITH_AES_256_GCM_SHA384
00ff EMPTY_RENEGOTIATION_INFO_SCSV
1301 AES_128_GCM_SHA256
1302 AES_256_GCM_SHA384
1303 CHACHA20_POLY1305_SHA256
1304 AES_128_CCM_SHA256
1305 AES_128_CCM_8_SHA256
5600 FALLBACK_SCSV
c009 ECDHE_ECDSA_WITH_AES_128_CBC_SHA
c00a ECDHE_ECDSA_WITH_AES_256_CBC_SHA
c013 ECDHE_RSA_WITH_AES_128_CBC_SHA
c014 ECDHE_RSA_WITH_AES_256_CBC_SHA
c023 ECDHE_ECDSA_WITH_AES_128_CBC_SHA256
c024 ECDHE_ECDSA_WITH_AES_256_CBC_SHA384
c027 ECDHE_RSA_WITH_AES_128_CBC_SHA256
c028 ECDHE_RSA_WITH_AES_256_CBC_SHA384
c02b ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
c02c ECDHE_ECDSA_WITH_AES_256_GCM_SHA384
c02f ECDHE_RSA_WITH_AES_128_GCM_SHA256
c030 ECDHE_RSA_WITH_AES_256_GCM_SHA384
c050 RSA_WITH_ARIA_128_GCM_SHA256
c051 RSA_WITH_ARIA_256_GCM_SHA384
c052 DHE_RSA_WITH_ARIA_128_GCM_SHA256
c053 DHE_RSA_WITH_ARIA_256_GCM_SHA384
c056 DHE_DSS_WITH_ARIA_128_GCM_SHA256
c057 DHE_DSS_WITH_ARIA_256_GCM_SHA384
c05c ECDHE_ECDSA_WITH_ARIA_128_GCM_SHA256
c05d ECDHE_ECDSA_WITH_ARIA_256_GCM_SHA384
c060 ECDHE_RSA_WITH_ARIA_128_GCM_SHA256
c061 ECDHE_RSA_WITH_ARIA_256_GCM_SHA384
c09c RSA_WITH_AES_128_CCM
c09d RSA_WITH_AES_256_CCM
c09e DHE_RSA_WITH_AES_128_CCM
c09f DHE_RSA_WITH_AES_256_CCM
c0a0 RSA_WITH_AES_128_CCM_8
c0a1 RSA_WITH_AES_256_CCM_8
c0a2 DHE_RSA_WITH_AES_128_CCM_8
c0a3 DHE_RSA_WITH_AES_256_CCM_8
c0ac ECDHE_ECDSA_WITH_AES_128_CCM
c0ad ECDHE_ECDSA_WITH_AES_256_CCM
c0ae ECDHE_ECDSA_WITH_AES_128_CCM_8
c0af ECDHE_ECDSA_WITH_AES_256_CCM_8
cca8 ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256
cca9 ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256
ccaa DHE_RSA_WITH_CHACHA20_POLY1305_SHA256`;
export const cipherSuites: ValueNames = Object.fromEntries(
  suites
    .trim()
    .split('\n')
    .map((line) => [`0x${line.slice(0, 4)}`, `TLS_${line.slice(5)}`]),
);
