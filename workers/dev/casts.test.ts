// The compiler cannot check a cast. Protocols need a few, where a disk or another layer hands them JSON.
import { parseSync, Visitor } from 'oxc-parser';
import { expect, test } from 'vitest';
import { filesUnder, isTest, lineAt, type SourceFile } from './testing/sources.ts';

/**
 * Lower this number when a cast goes. A new protocol may raise it for its disk and for what other layers tell it. Folds
 * need no cast: see `workers/protocols/shared/folds/access.ts`.
 */
const CASTS_MAX = 71;

/** The places of a file's casts; `as const` claims nothing. */
function castsIn({ path, text }: SourceFile): string[] {
  const places: string[] = [];
  new Visitor({
    TSAsExpression({ start, typeAnnotation }) {
      const type = text.slice(typeAnnotation.start, typeAnnotation.end);
      if (type !== 'const') places.push(`${path}:${lineAt(text, start)}`);
    },
  }).visit(parseSync(path, text).program);
  return places;
}

test('a cast is found, but not `as const` or the renaming of an import', () => {
  const text = "import { a as b } from './a.ts';\nconst one = [b] as const;\nconst other = (b as State).count;";
  expect(castsIn({ path: 'a.ts', text })).toEqual(['a.ts:3']);
});

test('the protocols get no more casts', () => {
  const sources = filesUnder('workers/protocols', /\.ts$/).filter(({ path }) => !isTest(path));
  expect(sources.length).toBeGreaterThan(100);
  expect(sources.flatMap(castsIn)).toSatisfy((casts: string[]) => casts.length <= CASTS_MAX);
});
