/** What the browser tests need of the simulator in Node. They load it as one bundle: see `e2e/support/bundle.ts`. */
export { pageServer, portOf } from '../../cli/commands/serve/serve.ts';
export { udpCapture } from '../../io/captures/testing/files.ts';
export { readLink, writeLink } from '../../io/recordings/share.ts';
export { builtinScenarios, catalog, families, registry } from '../../protocols/registry.ts';
export { createSimulator } from '../../service/simulator.ts';
export { renamed } from './renaming.ts';
