// The pages under docs/ that are written from the program. `npx vitest run workers/cli/reference.test.ts -u` writes
// them again.
import { expect, test } from 'vitest';
import { commandLinePage, scenariosPage } from './reference.ts';

const texts: { readonly [key: string]: string } = Object.assign(
  {},
  ...Object.values(
    import.meta.glob(['../protocols/**/text.en.ts', '../core/kernel/text.en.ts'], { eager: true, import: 'texts' }),
  ),
);

test('docs/command-line.md is what the program says of itself (-u writes it again)', async () => {
  await expect(commandLinePage()).toMatchFileSnapshot('../../docs/command-line.md');
});

test('docs/scenarios.md tells of all scenarios and settings (-u writes it again)', async () => {
  await expect(scenariosPage(texts)).toMatchFileSnapshot('../../docs/scenarios.md');
});
