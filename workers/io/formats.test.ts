// What takes its list from the table of formats. `npx vitest run workers/io/formats -u` writes both files again.
import { expect, test } from 'vitest';
import { formats } from './formats.ts';

const [manifest] = Object.values(
  import.meta.glob<string>('/public/manifest.webmanifest', { eager: true, query: '?raw', import: 'default' }),
);

test('the installed page offers to open every format that has a media type', async () => {
  const accept: { [mediaType: string]: string[] } = {};
  for (const { mediaType, endings } of formats) {
    if (mediaType) accept[mediaType] = [...new Set([...(accept[mediaType] ?? []), ...endings])];
  }
  const written = { ...(JSON.parse(manifest!) as object), file_handlers: [{ action: './', accept }] };
  await expect(`${JSON.stringify(written, null, 2)}\n`).toMatchFileSnapshot('../../public/manifest.webmanifest');
});

test('docs/format-list.md lists the formats', async () => {
  const rows = formats.map(
    ({ name, holds, endings }) => `| ${name} | ${holds} | ${endings.map((ending) => `\`${ending}\``).join(' ')} |\n`,
  );
  const page = `# List of formats

A file is read as the first of these formats that recognises its content. If none does, the file name’s ending decides. Any file may be compressed
with gzip. [File formats](file-formats.md) describes them; this page is written from \`workers/io/formats.ts\`.

| format | holds | usual endings |
| --- | --- | --- |
${rows.join('')}`;
  await expect(page).toMatchFileSnapshot('../../docs/format-list.md');
});
