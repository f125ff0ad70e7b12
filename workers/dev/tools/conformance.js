// `npm run conformance`: see workers/dev/conformance/main.ts.
import { pathToFileURL } from 'node:url';
import { bundled } from './build.js';

await import(pathToFileURL(await bundled('conformance')).href);
