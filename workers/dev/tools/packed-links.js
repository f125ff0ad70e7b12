// The package holds the manual once, as the page's help, and no animations. So the links of its top documents are
// rewritten while npm packs them (`prepack`), and are put back afterwards (`postpack`).
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { output, root, writeWhole } from './sources.js';

const documents = ['README.md', 'README.zh-CN.md', 'CHANGELOG.md', 'SECURITY.md'];
const originals = path.join(output, 'unpacked');

/**
 * A link into `docs/` leads to the help. A link to a file that is not packed becomes plain text.
 * @param {string} markdown
 */
function withPackedLinks(markdown) {
  return markdown
    .split('\n\n')
    .filter((paragraph) => !/]\(\S+\.gif\)/.test(paragraph))
    .join('\n\n')
    .replaceAll(/\[([^\]]*)\]\((?!https?:|#)([^)#]+)([^)]*)\)/g, (link, text, file, fragment) => {
      if (file.startsWith('docs/')) return `[${text}](dist/help/${file.slice(5).replace(/\.md$/, '.html')}${fragment})`;
      return [...documents, 'LICENSE'].includes(file) || file.startsWith('dist/') ? link : text;
    });
}

export function rewriteLinks() {
  for (const name of documents) {
    const original = readFileSync(path.join(root, name), 'utf8');
    const packed = withPackedLinks(original);
    if (packed === original) continue;
    writeWhole(path.join(originals, name), original);
    writeWhole(path.join(root, name), packed);
  }
}

function restoreLinks() {
  for (const name of documents.filter((each) => existsSync(path.join(originals, each)))) {
    const original = readFileSync(path.join(originals, name), 'utf8');
    // After an interrupted `npm pack`, somebody may have edited the document.
    const isUnedited = readFileSync(path.join(root, name), 'utf8') === withPackedLinks(original);
    if (isUnedited) writeWhole(path.join(root, name), original);
  }
  rmSync(originals, { recursive: true, force: true });
}

if (process.argv[1] === import.meta.filename) (process.argv[2] === 'restore' ? restoreLinks : rewriteLinks)();
