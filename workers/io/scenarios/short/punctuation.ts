/** YAML as it comes from a Chinese keyboard, a chat or a hurried hand. */

const FENCE = /^\s*(```|~~~)/;
/** The values of these keys are prose or a program, whose punctuation stays. */
const PROSE = /^(title|watch|try|code|suggestion|description)[:：]/;
const QUOTED_OR_COMMENT = /("[^"]*"|'[^']*'|(?<!\S)#.*)/;
const signs: { readonly [wide: string]: string } = { '、': ',', '【': '[', '】': ']' };

function plainSigns(text: string): string {
  return text
    .replace(/：(?=\S)/g, ': ')
    .replace(/[！-～、【】\u3000]/g, (sign) => signs[sign] ?? sign.normalize('NFKC'))
    .replace(/((?:^ *(?:- )?|[{,] *)[\p{L}_][\p{L}\w-]*):(?=[^\s/])/gu, '$1: ');
}

function plainLine(line: string): string {
  const indented = line.replace(/^\s+/, (indent) => indent.replace(/[\t\u3000]/g, '  '));
  const pieces = indented.replace(/[“”]/g, '"').split(QUOTED_OR_COMMENT);
  return pieces.map((piece, at) => (at % 2 === 0 ? plainSigns(piece) : piece)).join('');
}

/** A Markdown fence, and the text around it, become comments. */
function unfenced(lines: readonly string[]): readonly string[] {
  const [open, close = lines.length, another] = lines.flatMap((line, at) => (FENCE.test(line) ? at : []));
  if (open === undefined || another !== undefined) return lines;
  const isOutside = (at: number): boolean => (close === lines.length ? at === open : at <= open || at >= close);
  return lines.map((line, at) => (isOutside(at) && line !== '' ? `# ${line}` : line));
}

/** The same lines without a fence, with ASCII for full-width signs, spaces for tabs, and a space after each key. */
export function withPlainPunctuation(text: string): string {
  let isProse = false;
  const lines = unfenced(text.split('\n')).map((line) => {
    if (/^[^\s#]/.test(line)) isProse = PROSE.test(line);
    return isProse ? line.replace(/^(\w+)[:：] ?(?=.)/, '$1: ') : plainLine(line);
  });
  return lines.join('\n');
}
