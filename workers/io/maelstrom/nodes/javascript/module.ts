/** Compiles a JavaScript, TypeScript or JSON file to a CommonJS module, keeping its line numbers. */
import { parse, type AnyNode, type Pattern, type Program } from 'acorn';
import { ancestor } from 'acorn-walk';
import { transform } from 'sucrase';
import { syntaxError } from '../../../code/compile.ts';

export type Import = {
  readonly specifier: string;
  readonly line: number;
  /** Whether the import runs unconditionally at startup: not in a function, a condition or a `try`. */
  readonly isCertain: boolean;
};

export type Module = {
  /** The body of a function of `exports`, `require`, `module`, `__filename`, `__dirname`, `__meta` and `__show`. */
  readonly body: string;
  readonly imports: readonly Import[];
  readonly isEsModule: boolean;
  /** Whether the body has an `await` at the top level. */
  readonly awaits: boolean;
};

const treeOf = (code: string): Program =>
  parse(code, {
    ecmaVersion: 'latest',
    locations: true,
    allowReturnOutsideFunction: true,
    allowAwaitOutsideFunction: true,
    allowImportExportEverywhere: true,
  });

const hasImportOrExport = (tree: Program): boolean => tree.body.some(({ type }) => /^(Import|Export)/.test(type));

/** Sucrase is used only where needed: it makes a file strict, and many CommonJS nodes are not. */
function asCommonJs(text: string, name: string): { code: string; tree: Program; isEsModule: boolean } {
  let isTypeScript = /\.[cm]?ts$/.test(name);
  if (!isTypeScript) {
    try {
      const tree = treeOf(text);
      if (!hasImportOrExport(tree) && !/\bimport\s*\(/.test(text)) return { code: text, tree, isEsModule: false };
    } catch (error) {
      // Code typed into the page has no file extension, and may be JavaScript or TypeScript.
      if (/\.[cm]?js$/.test(name)) throw error;
      isTypeScript = true;
    }
  }
  // An ES module may make a `require` of its own, which would hide the one that its imports are turned into.
  const source = text.replace(/\b(const|let|var) require(?= *= *[\w.]*createRequire\()/, '$1 __require');
  const { code } = transform(source, {
    transforms: isTypeScript ? ['typescript', 'imports'] : ['imports'],
    disableESTransforms: true,
  });
  return { code, tree: treeOf(code), isEsModule: true };
}

function namesIn(pattern: Pattern | null): readonly string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((part) => namesIn(part.type === 'Property' ? part.value : part));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'RestElement':
      return namesIn(pattern.argument);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    default:
      return [];
  }
}

/** A statement that hands the inspector a getter for each top-level variable that is no import. */
function showVariables(tree: Program, code: string): string {
  const names = tree.body
    .flatMap((statement) => (statement.type === 'VariableDeclaration' ? statement.declarations : []))
    .filter(({ init }) => !init || !/^(require|_interopRequire\w+)\(/.test(code.slice(init.start, init.end)))
    .flatMap(({ id }) => namesIn(id));
  return `;__show([${names.map((name) => `['${name}', () => ${name}]`).join()}]);`;
}

function analyse(code: string, tree: Program): Omit<Module, 'isEsModule'> {
  const imports: Import[] = [];
  const start = tree.body.findLast((statement) => 'directive' in statement)?.end ?? 0;
  const edits: (readonly [start: number, end: number, text: string])[] = [[start, start, showVariables(tree, code)]];
  let awaits = false;
  const isWithin = (path: readonly AnyNode[], types: RegExp): boolean => path.some(({ type }) => types.test(type));
  ancestor(tree, {
    CallExpression({ callee, arguments: [first], loc }, _state, path) {
      if (callee.type !== 'Identifier' || callee.name !== 'require') return;
      if (first?.type !== 'Literal' || typeof first.value !== 'string') return;
      const isCertain = !isWithin(path, /Function|Try|If|Switch|Conditional|Logical/);
      imports.push({ specifier: first.value, line: loc!.start.line, isCertain });
    },
    AwaitExpression(_node, _state, path) {
      awaits ||= !isWithin(path, /Function/);
    },
    ForOfStatement(node, _state, path) {
      awaits ||= node.await && !isWithin(path, /Function/);
    },
    MetaProperty(node) {
      if (node.meta.name === 'import') edits.push([node.start, node.end, '__meta']);
    },
  });
  const body = edits
    .toSorted(([a, aEnd], [b, bEnd]) => b - a || bEnd - aEnd)
    .reduce((edited, [from, to, text]) => edited.slice(0, from) + text + edited.slice(to), code);
  return { body, imports, awaits };
}

/** @throws InputError with the line of a syntax error */
export function moduleOf(text: string, name: string): Module {
  if (name.endsWith('.json')) {
    const body = `module.exports = JSON.parse(${JSON.stringify(text)});`;
    return { body, imports: [], isEsModule: false, awaits: false };
  }
  try {
    const { code, tree, isEsModule } = asCommonJs(text.replace(/^\uFEFF?#!/, '//'), name);
    return { ...analyse(code, tree), isEsModule };
  } catch (error) {
    throw syntaxError(name, error);
  }
}
