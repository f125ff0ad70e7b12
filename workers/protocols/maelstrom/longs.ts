/** Integers of 64 bits in messages, which `JSON.parse` would round. */

/** The prefix of a string that encodes an integer beyond 2^53, such as a 64-bit id. A Unicode noncharacter. */
export const LONG = '\uFFFF';

export function withLongsAsTexts(line: string): string {
  if (!/\d{16}/.test(line)) return line;
  return line.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${LONG}${token}"` : token,
  );
}

/** JSON in which long integers are numbers again. */
export function withLongs(json: string): string {
  return json.includes(LONG) ? json.replace(/"\uFFFF(-?\d+)"/g, '$1') : json;
}
