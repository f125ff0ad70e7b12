// npm runs this after each installation in a checkout, where everything is built when it is first used, and when it has
// fetched the repository to install it somewhere else: then what the package holds is built here, for npm packs it
// next.
import path from 'node:path';

const root = path.join(import.meta.dirname, '../../..');
const typedIn = process.env.INIT_CWD ?? root;

if (path.relative(root, typedIn).startsWith('..') || path.isAbsolute(path.relative(root, typedIn))) {
  const { builtPage, bundled } = await import('./build.js');
  await builtPage();
  await bundled('netsplit');
  (await import('./library.js')).writeDeclarations();
  // npm packs its own clone of a git address without `prepack`. A checkout that is installed by its path stays as it is.
  if (root.split(path.sep).includes('_cacache')) (await import('./packed-links.js')).rewriteLinks();
}
