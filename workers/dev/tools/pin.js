// `npm run pin`: arguments are beginnings of ids; without any, all built-in scenarios are run.
import { pathToFileURL } from 'node:url';
import { bundled } from './build.js';

await import(pathToFileURL(await bundled('pin')).href);
