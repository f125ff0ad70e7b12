/** Masks what may be a secret in the files of real systems, before it becomes part of a run that can be shared. */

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

/** The name of a span, which may be a URL or a statement. Escapes differ by dialect, so all from the first quote on goes. */
export const maskStatement = (text: string): string => maskUrls(text.replace(/'.*/s, `'${MASK}'`));

/** Headers that say how a message is carried and cached. Any other may hold a credential. */
const OPEN_HEADER =
  /^(accept(-(encoding|language|ranges))?|age|allow|cache-control|connection|content-(encoding|language|length|range|type)|date|expires|host|keep-alive|last-modified|pragma|range|retry-after|server|transfer-encoding|upgrade|user-agent|vary)$/i;

export const maskHeader = (name: string, value: string): string => (OPEN_HEADER.test(name) ? value : MASK);

/** Of JSON the keys and the structure stay, and of any other text only the length. */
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
