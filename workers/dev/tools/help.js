// The documents as pages in `help/` of the built page, where "Help" leads and the service worker keeps them.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Marked } from 'marked';
import { gfmHeadingId } from 'marked-gfm-heading-id';
import { root } from './sources.js';

const docs = path.join(root, 'docs');

/** Only the README shows the animations, so they need not be kept offline. */
const isLeftOut = /\.gif$/;

/**
 * Part of every build of the page (vite.config.ts).
 * @returns {import('vite').Plugin}
 */
export function helpPages() {
  return {
    name: 'netsplit:help',
    apply: 'build',
    generateBundle() {
      for (const entry of readdirSync(docs, { recursive: true, withFileTypes: true })) {
        if (!entry.isFile() || isLeftOut.test(entry.name)) continue;
        const name = path.relative(docs, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/');
        const content = readFileSync(path.join(docs, name));
        const source = name.endsWith('.md') ? pageOf(name, content.toString()) : content;
        this.emitFile({ type: 'asset', fileName: `help/${name.replace(/\.md$/, '.html')}`, source });
      }
    },
  };
}

/**
 * A link to another document leads to its page. A link to the rest of the repository is only its text.
 * @param {string} name of the document that has the links, from `docs/`
 * @returns {import('marked').MarkedExtension}
 */
function linksFrom(name) {
  return {
    renderer: {
      link({ href, tokens }) {
        const text = this.parser.parseInline(tokens);
        if (/^https?:/.test(href)) return `<a href="${href}" rel="noreferrer">${text}</a>`;
        if (path.posix.join(path.posix.dirname(name), href).startsWith('..')) return text;
        return `<a href="${href.replace(/\.md(?=#|$)/, '.html')}">${text}</a>`;
      },
    },
  };
}

/**
 * @param {string} name
 * @param {string} markdown
 */
function pageOf(name, markdown) {
  const body = new Marked(gfmHeadingId(), linksFrom(name)).parse(markdown, { async: false });
  const up = '../'.repeat(name.split('/').length);
  const [language, suffix, guide] = name.includes('.zh-CN.') ? ['zh-Hans', '.zh-CN', '使用指南'] : ['en', '', 'Guide'];
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'self'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${/^# (.*)/m.exec(markdown)?.[1]} · Netsplit</title>
<link rel="icon" href="${up}icon.svg">
<link rel="stylesheet" href="${up}help.css">
<script src="${up}theme.js"></script>
<nav><a href="${up}#/">Netsplit</a> <a href="${up}help/guide${suffix}.html">${guide}</a></nav>
<main>${body}</main>
</html>
`;
}
