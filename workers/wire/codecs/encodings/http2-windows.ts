/**
 * The first frames of an HTTP/2 endpoint that does without flow control: the largest windows for streams and for the
 * connection, which begins with 65,535 bytes (RFC 9113, sections 5.2.2 and 6.9.2).
 */
export const unlimitedWindows = [
  { type: 4, flags: {}, streamid: 0, settings: { id: 4, initial_window_size: 0x7fff_ffff } },
  { type: 8, flags: {}, streamid: 0, window_size_increment: 0x7fff_ffff - 65_535 },
] as const;
