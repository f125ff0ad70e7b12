import type { Settings } from '../../../core/model/setting.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';

/** The largest window, and the highest stream id (RFC 9113, sections 5.1.1 and 6.9.1). */
export const LARGEST = 0x7fff_ffff;
/** The default window size (RFC 9113, section 6.9.2). */
export const DEFAULT_WINDOW = 65_535;

/**
 * A browser that loads a page, and the files that the page references. In per-resource lists the page comes first, and
 * the last entry applies to the remaining files.
 */
export const httpSettings = {
  browser: { type: 'node', default: '' },
  server: { type: 'node', default: '' },
  /** The browser first looks up the name of the server, by the protocol `dns` on its node. */
  looksUp: { type: 'boolean', default: false },
  /** HTTP/1.1 has one response at a time per connection; HTTP/2 interleaves all responses on one connection. */
  version: { type: 'text', choices: ['1.1', '2'], default: '1.1' },
  /** With HTTP/1.1: the browser's limit of parallel connections. */
  connections: { type: 'integer', minimum: 1, maximum: 64, default: 6 },
  /** With HTTP/1.1: the browser asks for all files at once, and does not wait for the answers before them. */
  pipelined: { type: 'boolean', default: false },
  /** Bytes of the page itself, and of each file that it names. */
  pageBytes: { type: 'integer', minimum: 1, maximum: 10_000_000, default: 12_000 },
  fileBytes: {
    type: 'integer',
    list: true,
    minimum: 1,
    maximum: 10_000_000,
    default: [8_000, 26_000, 17_000, 22_000, 15_000, 4_000],
  },
  /** The JSON order that the browser posts once the page is complete, such as {"sku":"tea","qty":2}; empty: none. */
  posts: { type: 'text', default: '' },
  /** The `Content-Type` of the POST. */
  postedAs: {
    type: 'text',
    choices: ['application/json', 'application/x-www-form-urlencoded', 'text/plain'],
    default: 'application/json',
  },
  /** The time between the browser's discoveries of files in the page. */
  findInterval: { type: 'duration', maximum: DAY, default: 0 },
  /** How long the server works on each answer before it has the first byte. */
  making: { type: 'duration', list: true, filled: true, maximum: DAY, default: [0] },
  /** The size of each of the server's writes, and the interval between them. */
  pieceBytes: { type: 'integer', minimum: 100, maximum: 16_384, default: 1_400 },
  pieceInterval: { type: 'duration', minimum: 1000, maximum: DAY, default: MILLISECOND },
  /** With HTTP/1.1: the body has a known `Content-Length`, is chunked, or is buffered until its length is known. */
  body: { type: 'text', choices: ['length', 'chunked', 'buffered'], default: 'length' },
  /**
   * With HTTP/2: the window of each stream (SETTINGS_INITIAL_WINDOW_SIZE) and that of the connection; 0: larger than
   * all requested data.
   */
  streamWindow: { type: 'integer', minimum: 0, maximum: LARGEST, default: 0 },
  connectionWindow: { type: 'integer', minimum: DEFAULT_WINDOW, maximum: LARGEST, default: DEFAULT_WINDOW },
  /** The delay from each file's request until the program begins to read it. */
  readAfter: { type: 'duration', list: true, filled: true, maximum: DAY, default: [0] },
  /**
   * With HTTP/2: when the server sends its final GOAWAY (0: never), and how much earlier it sends one without a last
   * stream.
   */
  goAwayAt: { type: 'duration', maximum: DAY, default: 0 },
  goAwayNotice: { type: 'duration', maximum: DAY, default: 0 },
  /** The server that the browser turns to after GOAWAY. */
  spare: { type: 'node', default: '' },
} as const satisfies Settings;
