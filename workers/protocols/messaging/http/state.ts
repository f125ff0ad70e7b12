/**
 * Loading a page over HTTP/1.1 (RFC 9112) and HTTP/2 (RFC 9113): the page first, then all the files that it names. Its
 * messages are made to travel over TCP, where one lost segment holds up all later data on the same connection.
 */
import type { Self } from '../../../core/model/protocol.ts';
import type { ConfigOf } from '../../../core/model/setting.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { httpSettings } from './settings.ts';

export type Config = ConfigOf<typeof httpSettings>;
export type Version = Config['version'];

/** `connection`: which connection between the two nodes. `stream`: which of the responses on that connection. */
type Place = { readonly version: Version; readonly path: string; readonly connection: number; readonly stream: number };
/**
 * The browser's flow-control windows, per stream and per connection. SETTINGS announces them when a connection opens; a
 * request repeats them for a restarted server.
 */
export type Windows = { readonly stream: number; readonly connection: number };
export type Get = Place & { readonly kind: 'GET'; readonly windows?: Windows };
/** `type` is its `Content-Type`. */
export type Post = Place & {
  readonly kind: 'POST';
  readonly type: string;
  readonly body: string;
  readonly windows?: Windows;
};
export type Request = Get | Post;
/** The status codes of a response to a POST. */
export type Status = 201 | 400 | 415 | 422;

/** The result of a POST, with the response's body. */
export type Outcome = { readonly status: Status; readonly location?: string; readonly text: string };
/**
 * A piece of a response. A chunked response has no known length (`of` is 0); its last chunk is empty, and reports the
 * server's working time (ms).
 */
export type Data = Place & {
  readonly kind: 'Data';
  readonly from: number;
  readonly to: number;
  readonly of: number;
  readonly chunk?: 'more' | 'last';
  readonly worked?: number;
  /** The server's settings were sent before. */
  readonly greeted?: true;
  readonly outcome?: Outcome;
};
/** HTTP/2 control frames, named as in RFC 9113. They concern the connection or, for a window update, one stream. */
export type Control =
  /** Acknowledged settings; the server's own come first. */
  | { readonly kind: 'SETTINGS'; readonly version: '2'; readonly connection: number; readonly by: 'browser' | 'server' }
  | {
      readonly kind: 'WINDOW_UPDATE';
      readonly version: '2';
      readonly connection: number;
      readonly stream: number;
      readonly increment: number;
    }
  | { readonly kind: 'GOAWAY'; readonly version: '2'; readonly connection: number; readonly last: number };
export type Message = Request | Data | Control;

/**
 * A requested file: its readable bytes, and its length (0 while unknown). For flow control, `kept` bytes are unread by
 * the program, and `owed` bytes are read but not yet returned by a window update.
 */
export type File = {
  readonly path: string;
  readonly server: NodeId;
  readonly connection: number;
  readonly stream: number;
  readonly read: number;
  readonly of: number;
  readonly askedAt: Nanoseconds;
  readonly doneAt: Nanoseconds | null;
  readonly kept: number;
  readonly owed: number;
  /** Its connection broke, so it was asked for once more. */
  readonly again?: true;
};
export type BrowserState = {
  readonly role: 'browser';
  readonly files: readonly File[];
  /** Files that wait for a connection, or have not been found in the page yet. */
  readonly waiting: readonly string[];
  /** Files that were given up. */
  readonly failed: number;
  /** The number of HTTP/2 requests on the connection to each server. */
  readonly streams: { readonly [server: NodeId]: number };
  /** For each connection, the bytes that were read but not yet returned to its flow-control window. */
  readonly owed: { readonly [server: NodeId]: number };
  /** Whether the server has sent GOAWAY. */
  readonly leaves: boolean;
  /** When it began to look up the name of the server, if it did. */
  readonly lookedUpAt?: Nanoseconds;
};
/**
 * A response that is being prepared or written. `number`: the number of its request; `window`: bytes that may still be
 * sent, null without a limit.
 */
export type Answer = {
  readonly request: Request;
  /** Only a POST has an outcome. */
  readonly outcome?: Outcome;
  readonly number: number;
  readonly written: number;
  readonly of: number;
  readonly made: boolean;
  readonly askedAt: Nanoseconds;
  readonly window: number | null;
};
export type ServerState = {
  readonly role: 'server';
  readonly answers: readonly Answer[];
  /** Orders that were accepted: they are on the disk. */
  readonly orders: number;
  /** The number of requests so far, and their highest stream id. */
  readonly requests: number;
  readonly newest: number;
  readonly writing: boolean;
  readonly windows: Windows | null;
  /** The remainder of the connection's flow-control window. */
  readonly window: number | null;
  /** The last stream id of the server's GOAWAY; null before a GOAWAY. */
  readonly last: number | null;
  /** The setting `goAwayAt` as last seen, to notice a change. */
  readonly goAwayAt: Nanoseconds;
  /** With HTTP/2: its settings, which come before all other frames, were sent on this connection. */
  readonly greeted: boolean;
};

export type State = BrowserState | ServerState;
export type Timer = 'write' | 'find' | 'away' | `make:${string}` | `take:${string}`;
export type Process = Self<Config, Message, Timer>;
