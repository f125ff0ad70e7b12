/** Random YAML files, whose lines know what they are about. Written without a YAML library. */
import type { Json, JsonObject } from '../../core/util/json.ts';

export type Path = readonly (string | number)[];
/** Draws a whole number below the limit. */
export type Draw = (limit: number) => number;

export type Line = {
  readonly text: string;
  readonly path: Path;
  /** Whether the line holds the value at its path, and not only a key, a bracket or a comment. */
  readonly holdsValue?: boolean;
  /** A line between brackets gains or loses its comma with its neighbours. */
  readonly inFlow?: boolean;
};

export const pick = <Item>(draw: Draw, items: readonly Item[]): Item => items[draw(items.length)]!;

export class YamlFile {
  readonly lines: Line[] = [];
  readonly anchors: { readonly name: string; readonly path: Path; readonly value: Json }[] = [];
  readonly value: Json;
  readonly #draw: Draw;
  readonly #step: string;
  #names = 0;

  constructor(draw: Draw) {
    this.#draw = draw;
    this.#step = pick(draw, ['  ', '    ']);
    if (draw(4) === 3) this.lines.push({ text: '---', path: [] });
    this.value = this.#entries([], '', { isList: false, inFlow: false });
    this.#remark([], '');
  }

  #name = (stem: string): string => `${stem}${this.#names++}_`;
  #comment = (): string => pick(this.#draw, ['', ` # ${this.#name('用户')}`, '   #cafe\u0301:\u00a0x', '  ']);

  #remark(path: Path, indent: string): void {
    const texts = pick(this.#draw, [[], [], [''], [`${indent}# ${this.#name('c')}`], [`${indent}#  a: b`, '']]);
    this.lines.push(...texts.map((text) => ({ text, path })));
  }

  #inline(path: Path): [text: string, value: Json] {
    const kind = this.#draw(path.length > 3 ? 3 : 6);
    const word = this.#name('v');
    if (kind === 2 && this.anchors.length > 0 && typeof path.at(-1) === 'string') {
      const { name, value } = pick(this.#draw, this.anchors);
      return [`*${name}`, value];
    }
    const [text, value] = kind < 3 ? [pick(this.#draw, [word, `'${word}'`, `"${word}"`]), word] : this.#flow(path);
    if (this.#draw(3) < 2) return [text, value];
    this.anchors.push({ name: word, path, value });
    return [`&${word} ${text}`, value];
  }

  #merge(): [texts: string[], inherited: JsonObject] {
    const maps = this.anchors.filter(({ value }) => typeof value === 'object' && !Array.isArray(value));
    const merged = Array.from({ length: maps.length > 0 ? this.#draw(3) : 0 }, () => pick(this.#draw, maps));
    if (merged.length === 0) return [[], {}];
    const aliases = merged.map(({ name }) => `*${name}`).join(', ');
    const text = merged.length === 1 ? `<<: ${aliases}` : `<<: [${aliases}]`;
    return [[text], Object.assign({}, ...merged.toReversed().map(({ value }) => value))];
  }

  #flow(path: Path): [text: string, value: Json] {
    const length = 1 + this.#draw(3);
    const pad = pick(this.#draw, ['', ' ']);
    if (this.#draw(2) === 0) {
      const items = Array.from({ length }, (_, at) => this.#inline([...path, at]));
      return [`[${pad}${items.map(([text]) => text).join(`,${pad}`)}${pad}]`, items.map(([, value]) => value)];
    }
    const [texts, inherited] = this.#merge();
    const pairs = Array.from({ length }, () => {
      const key = this.#name('k');
      const [text, value] = this.#inline([...path, key]);
      texts.push(`${key}: ${text}`);
      return [key, value];
    });
    return [`{${pad}${texts.join(', ')}${pad}}`, { ...inherited, ...Object.fromEntries(pairs) }];
  }

  #entries(path: Path, indent: string, { isList, inFlow }: { isList: boolean; inFlow: boolean }): Json {
    const [merges, inherited] = isList || inFlow ? [[], {}] : this.#merge();
    this.lines.push(...merges.map((text) => ({ text: indent + text, path, holdsValue: true })));
    const length = 1 + this.#draw(4);
    const pairs = Array.from({ length }, (_, at): [string | number, Json] => {
      this.#remark(path, indent);
      const key = isList ? at : pick(this.#draw, [this.#name('k'), ...Object.keys(inherited).slice(at, at + 1)]);
      const head = indent + (isList ? (inFlow ? '' : '- ') : `${key}:${pick(this.#draw, [' ', '   '])}`);
      if (!inFlow && path.length < 3 && this.#draw(2) === 1) return [key, this.#nested([...path, key], head, indent)];
      const [text, value] = this.#inline([...path, key]);
      const comma = inFlow && (at < length - 1 || this.#draw(2) === 1) ? ',' : '';
      this.lines.push({ text: head + text + comma + this.#comment(), path: [...path, key], holdsValue: true, inFlow });
      return [key, value];
    });
    return isList ? pairs.map(([, value]) => value) : { ...inherited, ...Object.fromEntries(pairs) };
  }

  #nested(path: Path, head: string, indent: string): Json {
    const isList = this.#draw(2) === 1;
    const inFlow = this.#draw(4) === 3;
    const isItem = head.endsWith('- ');
    const start = this.lines.length;
    if (isItem && !inFlow && this.#draw(4) < 3) {
      const compact = this.#entries(path, `${indent}  `, { isList, inFlow });
      const first = this.lines[start]!;
      this.lines[start] = { text: head + first.text.trimStart(), path, holdsValue: true };
      return compact;
    }
    const name = pick(this.#draw, ['', this.#name('a')]);
    const [open = '', close] = inFlow ? (isList ? '[]' : '{}') : '';
    this.lines.push({ text: `${head}${name && `&${name} `}${open}`.trimEnd() + this.#comment(), path });
    const step = isList && !inFlow && !isItem ? pick(this.#draw, [this.#step, '']) : this.#step;
    const value = this.#entries(path, indent + step, { isList, inFlow });
    if (close) this.lines.push({ text: indent + step + close, path });
    if (name) this.anchors.push({ name, path, value });
    return value;
  }
}
