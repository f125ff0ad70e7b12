/** Cuts a long text of JSON into objects that the engine can parse one at a time. */
import type { Json } from '../../core/util/json.ts';
import { SAVED_BYTES_MAX, type TextPlace } from '../text/decode.ts';
import { fileError } from '../text/file-error.ts';
import { InputError, shown } from '../text/input-error.ts';
import { DEPTH_MAX, parseShallowJson } from '../text/json-text.ts';

/** The key of the list that makes up nearly all of a download. */
const LONG_LIST = /"(data|resourceSpans|resource_spans|batches)"\s*:\s*$/;

const [NEWLINE, QUOTE, BACKSLASH] = [0x0a, 0x22, 0x5c];
const [OPEN_BRACKET, CLOSE_BRACKET, OPEN_BRACE, CLOSE_BRACE] = [0x5b, 0x5d, 0x7b, 0x7d];

/** Parses a text that begins at a given position in its file. */
function parseAt(text: string, start: TextPlace): Json {
  try {
    return parseShallowJson(text);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const [line, column] = [Number(error.args['line']), Number(error.args['column'])];
    const place = { line: start.line + line - 1, column: line === 1 ? start.column + column - 1 : column };
    throw fileError(error.key, { ...error.args, ...place });
  }
}

/** Finds the outermost objects, also of documents that follow each other. A long list is cut into lists of one. */
export class ObjectCutter {
  #depth = 0;
  #line = 1;
  /** Counted from the start of the current piece. */
  #lineStart = 0;
  #isInString = false;
  #isEscaped = false;
  /** The object that has begun, with its text from earlier pieces. */
  #open: { text: string; readonly depth: number; readonly place: TextPlace } | null = null;
  #list: { readonly key: string; readonly depth: number } | null = null;

  /** The objects that end in the next piece of text. @throws InputError */
  *cut(text: string): Generator<Json, void, void> {
    let from = 0;
    for (let at = this.#findBracket(text, 0); at < text.length; at = this.#findBracket(text, at + 1)) {
      const [bracket, open] = [text[at], this.#open];
      this.#depth += bracket === '{' || bracket === '[' ? 1 : -1;
      if (this.#depth > DEPTH_MAX) throw fileError('json.too-deep', { maximum: DEPTH_MAX, ...this.#placeOf(at) });
      if (bracket === '{' && !open) {
        from = at;
        this.#open = { text: '', depth: this.#depth, place: this.#placeOf(at) };
      } else if (open && this.#depth < open.depth) {
        const object = parseAt(open.text + text.slice(from, at + 1), open.place);
        this.#open = null;
        yield this.#list ? { [this.#list.key]: [object] } : object;
      } else if (open && bracket === '[' && !this.#list && this.#depth <= open.depth + 2) {
        const key = LONG_LIST.exec((open.text + text.slice(from, at)).slice(-100))?.[1];
        if (key !== undefined) [this.#open, this.#list] = [null, { key, depth: this.#depth }];
      } else if (this.#list && this.#depth < this.#list.depth) this.#list = null;
    }
    this.#lineStart -= text.length;
    if (!this.#open) return;
    this.#open.text += text.slice(from);
    const bytes = this.#open.text.length;
    if (bytes > SAVED_BYTES_MAX) throw new InputError('file.too-large', { bytes, maximum: SAVED_BYTES_MAX });
  }

  /** @throws InputError where a bracket is still open */
  finish(): void {
    if (this.#open) parseAt(this.#open.text, this.#open.place);
    if (this.#depth > 0) throw fileError('json.ends-early', this.#placeOf(0));
  }

  #placeOf(offset: number): TextPlace {
    return { line: this.#line, column: offset - this.#lineStart + 1 };
  }

  /** The offset of the next bracket outside strings, or else the text's length. */
  #findBracket(text: string, from: number): number {
    for (let at = from; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (this.#isEscaped) this.#isEscaped = false;
      else if (this.#isInString) {
        if (code === QUOTE) this.#isInString = false;
        else if (code === BACKSLASH) this.#isEscaped = true;
      } else if (code === OPEN_BRACE || code === OPEN_BRACKET) return at;
      else if (code === NEWLINE) [this.#line, this.#lineStart] = [this.#line + 1, at + 1];
      else if (this.#depth === 0 && text[at]!.trim() !== '') {
        throw fileError('json.expected-end', { ...this.#placeOf(at), found: shown(text.slice(at, at + 20)) });
      } else if (code === CLOSE_BRACE || code === CLOSE_BRACKET) return at;
      else if (code === QUOTE) this.#isInString = true;
    }
    return text.length;
  }
}
