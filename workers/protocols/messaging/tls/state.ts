import type { CarriedMessage } from '../../../core/model/packet.ts';
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { tlsSettings } from './settings.ts';

export type Config = ConfigOf<typeof tlsSettings>;

type Said = {
  /** Identifies one of several connections to the same node. */
  readonly connection: number;
  readonly by: 'client' | 'server';
};
/** `tag` is the authentication tag of the content (RFC 8446, section 5.2), which cannot be forged without the key. */
export type Data = Said & { readonly kind: 'Record'; readonly parcel: CarriedMessage; readonly tag: string };
export type Alert = Said & {
  readonly kind: 'Alert';
  readonly alert: 'unknown_ca' | 'certificate_required' | 'bad_record_mac';
};
/** `requests`: the server also requests the client's certificate (4.3.2). */
export type ServerHello = Said & { readonly kind: 'ServerHello'; readonly requests?: true };
/**
 * The end of the client's handshake, with its certificate where one was requested (4.4.2): an empty list where it has
 * none.
 */
export type Finished = Said & {
  readonly kind: 'Finished';
  readonly certificate?: Exclude<Config['clientCertificate'], 'not-requested'>;
};
export type Message = (Said & { readonly kind: 'ClientHello' }) | ServerHello | Finished | Data | Alert;

export type Session = {
  readonly peer: NodeId;
  readonly connection: number;
  readonly role: 'client' | 'server';
  /** Whether both have the keys. */
  readonly open: boolean;
  /** A server remembers that a session has ended, so that a late answer starts no handshake. */
  readonly ended?: true;
  /** The programs' messages that wait for the handshake. */
  readonly waiting: readonly CarriedMessage[];
};

/** The numbers of records encrypted, and of records rejected for a wrong tag. */
export type State = { readonly sessions: readonly Session[]; readonly records: number; readonly refused: number };

export type Process = Self<Config, Message, never>;
