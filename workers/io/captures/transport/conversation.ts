/** The messages of one TCP connection: detects its protocol, and decodes each message. */
import type { Json, JsonObject } from '../../../core/util/json.ts';
import { decodeBeginning } from '../../../wire/decode.ts';
import { codecs } from '../../../wire/codecs.ts';
import { valuesOf } from '../../../wire/field.ts';
import { joined } from '../../../wire/joined.ts';
import type { Sender } from '../../../wire/wire.ts';
import { beganBefore, senderOf, setSender, type Connection } from './connections.ts';
import { framerOf, type Framer } from '../framing/framer.ts';
import { NONE } from '../framing/framing.ts';
import { framings } from '../framing/framings.ts';
import { Http1Framer } from '../framing/http1.ts';
import { isGrpcData } from '../framing/internet.ts';
import { nameOf, nameOfData, type Named } from '../naming.ts';
import { byFirstBytes, byOpening, byRunning, type Recognized } from '../recognition.ts';
import { Splitter, type Listener, type Span } from './splitter.ts';

/** All that is needed to decode a message again. */
export type Source = {
  readonly format: string;
  readonly conversation: Json;
  readonly pieces: readonly Uint8Array[];
  /** Includes the bytes that were not captured. */
  readonly length: number;
  /** Where it begins in its stream. */
  readonly position: number;
};

export type Message = Named & {
  /** Absent for undecoded data. */
  readonly source?: Source;
  /** Why it was read only in part: bytes of it were not captured, or they are not what its codec expects. */
  readonly flaw?: 'incomplete' | 'malformed';
  /** Its sender closed the connection before its end. */
  readonly isBrokenOff?: boolean;
  /** As in `Part`. */
  readonly unanswered?: number;
  readonly endsAtClose?: boolean;
};

type Side = 0 | 1;

const upgrades: { readonly [protocol: string]: string } = { websocket: 'websocket', h2c: 'http-2' };

/** Segments in which a protocol is looked for. Each further one is another chance to mistake data for a message. */
const RECOGNITIONS_MAX = 100;

const dataOf = (bytes: Uint8Array): Message => ({ name: 'data', about: nameOfData(bytes).about, length: bytes.length });

/** The first `length` bytes. */
function headOf(pieces: readonly Uint8Array[], length: number): Uint8Array {
  let size = 0;
  for (const [index, piece] of pieces.entries()) {
    size += piece.length;
    if (size >= length) return joined(pieces.slice(0, index + 1)).subarray(0, length);
  }
  return joined(pieces);
}

export class Conversation {
  /** The name of its codec; null while unknown. */
  format: string | null = null;
  readonly splitters: readonly [Splitter, Splitter];
  readonly #connection: Connection;
  readonly #isBrief: boolean;
  #framer: Framer | null = null;
  #state: Json = null;
  #messages: Message[] = [];
  /** The segments examined for a protocol, and whether the format is only a guess from the port. */
  #recognitions = 0;
  #isByPort = false;

  /** @param isBrief whether to decode only enough of a message to name it */
  constructor(connection: Connection, isBrief: boolean) {
    this.#connection = connection;
    this.#isBrief = isBrief;
    this.splitters = [new Splitter(this.#listenerOf(0)), new Splitter(this.#listenerOf(1))];
  }

  /** The messages that have ended since the last call. */
  drain(): readonly Message[] {
    return this.#messages.splice(0);
  }

  /** Reads all that follows in this format, whatever it looks like. */
  decodeAs(format: string): void {
    this.#recognitions = RECOGNITIONS_MAX;
    this.#use(format);
  }

  /** @param ofPort the format that is usual on its port */
  take(side: Side, bytes: Uint8Array, ofPort: string | null): void {
    if ((this.format === null || this.#isByPort) && this.#recognitions < RECOGNITIONS_MAX) {
      this.#recognize(side, bytes, ofPort);
    }
    const splitter = this.splitters[side];
    if (this.#framer) return splitter.take(bytes);
    splitter.position += bytes.length;
    splitter.isInStep = false;
    this.#messages.push(dataOf(bytes));
  }

  #recognize(side: Side, bytes: Uint8Array, ofPort: string | null): void {
    const { isInStep, isWaiting, position } = this.splitters[side];
    if (isWaiting) return;
    this.#recognitions += 1;
    const isFirst = isInStep && position === 0;
    const hasGap = this.#connection.initial[side] === null || (!isInStep && this.#recognitions === 1);
    const found: Recognized | null =
      byOpening(bytes) ?? (isFirst ? byFirstBytes(bytes) : hasGap ? byRunning(bytes) : null);
    if (found?.sender && beganBefore(this.#connection)) setSender({ connection: this.#connection, side }, found.sender);
    if (found) {
      this.#isByPort = false;
      if (found.format !== this.format) this.#use(found.format);
      this.splitters[side].isInStep = true;
    } else if (ofPort !== null && this.#recognitions === 1) {
      this.#isByPort = true;
      this.#use(ofPort);
    }
  }

  #use(format: string | null): void {
    const framing = framings.get(format ?? '');
    const codec = codecs.get(format ?? '');
    this.#framer = framing ? framerOf(framing) : format === 'http-1.1' ? new Http1Framer() : null;
    this.format = this.#framer && format;
    this.#state = codec?.begin ?? null;
    for (const side of [0, 1] as const) if (!this.splitters[side].isInStep) this.#forget(side);
  }

  #senderAt(side: Side): Sender {
    return senderOf({ connection: this.#connection, side });
  }

  #forget(side: Side): void {
    this.#state = codecs.get(this.format ?? '')?.afterGap?.(this.#state, this.#senderAt(side)) ?? this.#state;
  }

  #listenerOf(side: Side): Listener {
    return {
      next: (bytes, at) => {
        // If its headers were not captured, gRPC is recognised by its data.
        if (this.format === 'http-2' && beganBefore(this.#connection) && isGrpcData(bytes, at)) this.format = 'grpc';
        return this.#framer?.next(bytes, at, this.#senderAt(side)) ?? NONE;
      },
      isStart: (bytes, at) => this.#framer?.isStart(bytes, at, this.#senderAt(side), this.#state) ?? false,
      lost: (begun) => {
        this.#framer?.abandon?.(this.#senderAt(side), begun);
        this.#forget(side);
      },
      message: (span) => this.#read(span, side),
      data: (bytes) => void this.#messages.push(dataOf(bytes)),
    };
  }

  #read({ pieces, length, position, isWhole, first }: Span, side: Side): void {
    const { format } = this;
    if (format === null) return;
    const { conversation = this.#state, head = Infinity, unanswered = 0, endsAtClose = false } = first ?? {};
    const bytes = this.#isBrief ? headOf(pieces, head) : joined(pieces);
    const isCut = !isWhole || bytes.length < length;
    const found = decodeBeginning(codecs.get(format)!, bytes, this.#senderAt(side), conversation, isCut);
    if (format !== 'http-1.1') this.#state = found.conversation;
    if (found.isMalformed || (!isWhole && head === Infinity)) this.#forget(side);
    const fields = valuesOf(found.fields);
    const flaw: Message['flaw'] | false = isWhole ? found.isMalformed && 'malformed' : 'incomplete';
    const source = { format, conversation, pieces, length, position };
    const named = first === null && format !== 'http-1.1' ? nameOfData(bytes) : nameOf(format, fields);
    const message: Message = Object.assign(named, { length, source, unanswered, endsAtClose });
    this.#messages.push(flaw ? { ...message, flaw } : message);
    if (!flaw) this.#isByPort = false;
    this.#follow(fields);
  }

  /** A message may announce a switch to another protocol. */
  #follow(fields: JsonObject): void {
    // gRPC identifies itself in the headers of its first request.
    if (this.format === 'http-2' && JSON.stringify(fields['header'] ?? null).includes('"application/grpc')) {
      this.format = 'grpc';
    }
    if (this.#framer instanceof Http1Framer && this.#framer.upgrade !== null) this.#upgrade(this.#framer.upgrade);
  }

  #upgrade(protocol: string): void {
    for (const splitter of this.splitters) splitter.isInStep = true;
    this.#use(Object.hasOwn(upgrades, protocol) ? upgrades[protocol]! : null);
    // The port does not identify a tunnel's payload.
    this.#recognitions = 1;
  }
}
