import type { FamilyDefinition } from '../../core/model/protocol.ts';
import { callsDefinition } from './calls/definition.ts';
import { dnsDefinition } from './dns/definition.ts';
import { grpcDefinition } from './grpc/definition.ts';
import { httpDefinition } from './http/definition.ts';
import { patternsDefinition } from './patterns/definition.ts';
import { captureDefinition } from './capture/definition.ts';
import { family } from './scenarios.ts';
import { quicDefinition } from './quic/definition.ts';
import { tcpDefinition } from './tcp/definition.ts';
import { tlsDefinition } from './tls/definition.ts';
import { udpDefinition } from './udp/definition.ts';

export const definition: FamilyDefinition = {
  ...family,
  protocols: [
    patternsDefinition,
    tcpDefinition,
    tlsDefinition,
    udpDefinition,
    httpDefinition,
    callsDefinition,
    grpcDefinition,
    quicDefinition,
    captureDefinition,
    dnsDefinition,
  ],
};
