// Before a command runs in a checkout: builds the command line, and for `serve` the page, if their sources changed.
import { install } from './install.js';

install();
const { builtPage, bundled } = await import('./build.js');
await bundled('netsplit');
if (process.argv[2] === 'serve') await builtPage();
// npm runs a script in the top folder, but paths in its arguments are relative to the folder where it was typed.
if (process.env.npm_lifecycle_event === 'netsplit' && process.env.INIT_CWD) process.chdir(process.env.INIT_CWD);
