// Playwright would translate the simulator's sources file by file, which takes many times as long as bundling them.
import { pathToFileURL } from 'node:url';
import type * as Bundle from '../../workers/dev/testing/for-browser-tests.ts';
import { bundled } from '../../workers/dev/tools/build.js';

const bundle: typeof Bundle = await import(pathToFileURL(await bundled('browser-tests')).href);

export const { builtinScenarios, catalog, createSimulator, families, registry, renamed } = bundle;
export const { pageServer, portOf, readLink, udpCapture, writeLink } = bundle;
