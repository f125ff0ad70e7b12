/** Masks possible secrets in the files of real systems, before they become part of a run that can be shared. */

const MASK = '***';

/** A text with a star for each of its characters, so that sizes stay. */
const stars = (text: string): string => '*'.repeat(text.length);

/** `a=1&b` as `a=***&***`. A name that is followed by nothing but `=` may be Base64 with its padding. */
function maskParameters(parameters: string): string {
  return parameters.replace(/[^&;]+/g, (one) => `${/^[\w.[\]%-]{1,40}=(?=[^=])/.exec(one)?.[0] ?? ''}${MASK}`);
}

/** A text without the credentials, the parameters' values and the fragments of the URLs and paths in it. */
export function maskUrls(text: string): string {
  return text
    .replace(/\/\/[^\s/?#]*@/g, `//${MASK}@`)
    .replace(/(?<![^\s])[^\s/?#:@]{1,100}:[^\s/?#@]{1,200}@/g, `${MASK}@`)
    .replace(
      /(\?(?=[\w%])|(?<=[^\s(,=])\?(?=[^\s,)])|(?<=\S)[;#&](?=[\w.-]{1,40}=))(\S+)/g,
      (_all, mark: string, rest: string) => mark + maskParameters(rest),
    );
}

/** Six digits in a row or in groups, or a long word in which digits and letters alternate. */
const isToken = (word: string): boolean => /\d(-?\d){5}/.test(word) || (word.length >= 16 && /\d\D+\d/.test(word));

/** A text without its long numbers and tokens. In a path they are `{id}`, as in the template of a route. */
export function maskTokens(text: string): string {
  return text
    .replace(/\b\d{4}( \d{4}){2,}/g, MASK)
    .replace(/(\/?)([\w+-]+)/g, (all, slash: string, word: string) => (isToken(word) ? (slash ? '/{id}' : MASK) : all));
}

/**
 * Group 1 is a quoted name of a table or column, which stays. Group 2 opens a string. SQL dialects escape quotes
 * differently, so everything after that quote is masked.
 */
const QUOTED = /((?:\b(?:select|from|into|update|join) |\.)"\w+")|(['"]|\$\$).*/gis;

/** The name of a span, which may be a URL, a statement or a command, without its literals. Placeholders stay. */
export function maskStatement(text: string): string {
  const unquoted = text.replace(QUOTED, (_all, name?: string, quote?: string) => name ?? `${quote}${MASK}${quote}`);
  return maskTokens(maskUrls(unquoted))
    .replace(/(?<!\S)(AUTH|Bearer|Basic) .*/s, `$1 ${MASK}`)
    .replace(/(= ?)\w[^\s,;&)]*/g, `$1${MASK}`);
}

/** A command to Redis or a similar store keeps its verb and its key. */
export const maskCommand = (text: string): string => text.replace(/^(auth|\S+ \S+) .*/is, `$1 ${MASK}`);

/** Headers about transport and caching. Any other may hold a credential. */
const OPEN_HEADER =
  /^(accept(-(encoding|language|ranges))?|age|allow|cache-control|connection|content-(encoding|language|length|range|type)|date|expires|host|keep-alive|last-modified|pragma|range|retry-after|server|transfer-encoding|upgrade|user-agent|vary)$/i;

export const maskHeader = (name: string, value: string): string => (OPEN_HEADER.test(name) ? value : MASK);

/** JSON keeps its keys and its structure, and any other text only its length. */
export function maskBody(text: string): string {
  try {
    JSON.parse(text);
  } catch {
    return stars(text);
  }
  // Escapes go first, so that every quotation mark that is left begins or ends a string.
  return text
    .replace(/\\./g, '**')
    .replace(/"([^"]*)"(\s*:)?|-?\d[\d.eE+-]*/g, (all, inner?: string, colon?: string) =>
      colon ? all : inner === undefined ? stars(all) : `"${stars(inner)}"`,
    );
}
