/** Compiles JavaScript or TypeScript to a function body over `exports`, `require` and the probes, keeping its lines. */
import { parse, type AnyNode, type Program } from 'acorn';
import { simple } from 'acorn-walk';
import { transform } from 'sucrase';
import { InputError } from '../text/input-error.ts';

/** Characters of a source. */
export const CODE_LENGTH_MAX = 200_000;
export const PARAMETERS = ['exports', 'require', '__probes'] as const;

export type Compiled = {
  readonly file: string;
  readonly body: string;
  /** The first and last line of each key of an object: handlers, invariants, groups of them. */
  readonly keys: ReadonlyMap<string, readonly [first: number, last: number]>;
  /** Functions whose results differ between JavaScript engines, each with a line that uses it. */
  readonly unportable: ReadonlyMap<string, number>;
};

const acting = new Set(['send', 'setTimer', 'clearTimer', 'persist', 'note', 'reply', 'redirect']);
const UNPORTABLE =
  /^(a?(sin|cos|tan)h?|atan2|exp|expm1|log|log2|log10|log1p|cbrt|pow|hypot|localeCompare|toLocale\w+)$/;

export function syntaxError(file: string, error: unknown): InputError {
  const message = error instanceof Error ? error.message : String(error);
  const [, what = message, line = '1'] = /^(?:Error transforming .*?: )?(.*?) \((\d+):\d+\)$/.exec(message) ?? [];
  return new InputError('code.syntax', { place: `${file.replace(/^.*[/\\]/, '')}:${line}`, line: Number(line), what });
}

/** Without types, and with `require` and `exports` for `import` and `export`. @throws InputError */
export function toCommonJs(source: string, file: string): string {
  try {
    return transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code;
  } catch (error) {
    throw syntaxError(file, error);
  }
}

function treeOf(code: string, file: string): Program {
  try {
    return parse(code, { ecmaVersion: 'latest', locations: true });
  } catch (error) {
    throw syntaxError(file, error);
  }
}

/** @throws InputError with the line of a syntax error */
export function compile(source: string, file: string): Compiled {
  if (source.length > CODE_LENGTH_MAX) throw new InputError('code.too-long', { maximum: CODE_LENGTH_MAX });
  const code = toCommonJs(source, file);
  const insertions: (readonly [at: number, text: string])[] = [];
  const keys = new Map<string, readonly [number, number]>();
  const unportable = new Map<string, number>();
  const lineOf = (node: AnyNode): number => node.loc!.start.line;
  // Nodes are visited from the inside out, so insertions at one offset nest correctly.
  const wrap = ({ start, end }: AnyNode, before: string, after: string): void => {
    insertions.unshift([start, before]);
    insertions.push([end, after]);
  };
  const loop = (node: AnyNode & { readonly body: AnyNode }): void =>
    wrap(node.body, `{__probes.loop(${lineOf(node)});`, '}');
  simple(treeOf(code, file), {
    WhileStatement: loop,
    DoWhileStatement: loop,
    ForStatement: loop,
    ForInStatement: loop,
    ForOfStatement: loop,
    CallExpression(node) {
      const { callee } = node;
      if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return;
      const { name } = callee.property;
      const [first] = node.arguments;
      // Around the first argument: a parenthesis at the start of a line would continue the line before.
      if (acting.has(name) && first && first.type !== 'SpreadElement') {
        wrap(first, `(__probes.at(${lineOf(node)}),`, ')');
      }
      const isOfConsole = callee.object.type === 'Identifier' && callee.object.name === 'console';
      if (UNPORTABLE.test(name) && !isOfConsole) unportable.set(name, lineOf(node));
    },
    Property(node) {
      const { key, value } = node;
      const name = key.type === 'Identifier' ? key.name : key.type === 'Literal' ? String(key.value) : '';
      if (value.type.includes('Function') || !keys.has(name)) keys.set(name, [lineOf(node), node.loc!.end.line]);
    },
  });
  const sorted = insertions.toSorted(([a], [b]) => a - b);
  const pieces = sorted.map(([at, text], index) => code.slice(sorted[index - 1]?.[0] ?? 0, at) + text);
  return { file, body: pieces.join('') + code.slice(sorted.at(-1)?.[0] ?? 0), keys, unportable };
}
