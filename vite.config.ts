import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setFlagsFromString } from 'node:v8';
import react from '@vitejs/plugin-react';
import { normalizePath, type Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import type { TestSequencer, TestSpecification } from 'vitest/node';
import { gzippedFiles } from './workers/dev/tools/gzipped.js';
import { helpPages } from './workers/dev/tools/help.js';
import { keptOffline } from './workers/dev/tools/offline.js';
import { prefetching } from './workers/dev/tools/prefetch.js';
import { notePageSources } from './workers/dev/tools/sources.js';

/** Everything comes from the page's own files: nothing inline, nothing from elsewhere, no eval. */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "font-src 'self'",
  "worker-src 'self'",
  "connect-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** Puts the policy into the built page. The development server needs inline scripts and styles, so it goes without. */
function strictPolicy(): Plugin {
  return {
    name: 'netsplit:content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityPolicy },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/**
 * A module that takes all files of a kind (`import.meta.glob`) changes with those files. Vitest sees that only where
 * the call has no type. Nor does it see the file behind a `?gzip` import.
 */
function globsAnew(): Plugin {
  return {
    name: 'netsplit:globs-anew',
    configureVitest: ({ experimental_defineCacheKeyGenerator: decide }) =>
      decide(({ id, sourceCode }) =>
        sourceCode.includes('import.meta.glob') || id.includes('?gzip') ? false : undefined,
      ),
  };
}

/**
 * Vitest makes a getter of each export, on an object that V8 keeps as a dictionary, so no call into another module is
 * inlined. The linter allows no export to change. So a module ends by making its exports values, and their object a
 * prototype, which V8 gives a fixed shape when it is enumerated.
 */
function plainExports(): Plugin {
  const ending = `;((exports) => {
    for (const [name, value] of Object.entries(exports)) Object.defineProperty(exports, name, { value, writable: true });
    for (const name in Object.create(exports));
  })(__vite_ssr_exports__);`;
  return {
    name: 'netsplit:plain-exports',
    apply: (_config, { mode }) => mode === 'test',
    enforce: 'post',
    transform: {
      filter: { id: /[\\/]workers[\\/].*\.ts$/ },
      handler: (code) => ({ code: `${code}\n${ending}`, map: null }),
    },
  };
}

/** V8 optimises code and collects garbage on other threads, as if a core were idle. In a test run none is. */
function fewerBackgroundJobs(): Plugin {
  return {
    name: 'netsplit:fewer-background-jobs',
    configureVitest() {
      // Later versions have other flags, and a cheaper compiler for code that is only warm.
      if (!process.version.startsWith('v20.')) return;
      setFlagsFromString('--interrupt-budget=500000');
      setFlagsFromString('--min-semi-space-size=64 --max-semi-space-size=64 --no-parallel-scavenge');
    },
  };
}

/** The readers of scenarios call the short form synchronously. The worker gives them a stand-in that loads it later. */
function shortFormOnDemand(): Plugin {
  return {
    name: 'netsplit:short-form-on-demand',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^\.(\/short\/source|\/maelstrom|\.\/instances)\.ts$/ },
      handler: () => normalizePath(path.join(import.meta.dirname, 'workers/service/short-form.ts')),
    },
  };
}

/** The kernel needs SHA-256, whose module also has SHA-512. Maelstrom's nodes get a copy, so only they load both. */
function sha512OnDemand(): Plugin {
  return {
    name: 'netsplit:sha512-on-demand',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^@noble\/hashes\/sha2\.js$/ },
      async handler(id, importer) {
        return importer?.includes('/maelstrom/') ? `${(await this.resolve(id, importer))!.id}?copy` : null;
      },
    },
  };
}

/** The JSON Schemas are indented in `public/` for the sake of diffs, which more than doubles their size. */
function compactSchemas(): Plugin {
  return {
    name: 'netsplit:compact-schemas',
    apply: 'build',
    writeBundle({ dir = 'dist' }) {
      for (const name of readdirSync(path.join(dir, 'schema'))) {
        const file = path.join(dir, 'schema', name);
        writeFileSync(file, JSON.stringify(JSON.parse(readFileSync(file, 'utf8'))));
      }
    },
  };
}

const LICENSES = 'licenses.md';

/** Vite lists the licences of the page's own scripts. The packages in its worker go with the page too. */
function licensesOfWorkers(): { readonly collect: Plugin; readonly append: Plugin } {
  const folders = new Set<string>();
  const collect: Plugin = {
    name: 'netsplit:packages-of-workers',
    renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) {
        for (const folder of /^[^\0]*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id) ?? []) folders.add(folder);
      }
    },
  };
  const append: Plugin = {
    name: 'netsplit:licenses-of-workers',
    generateBundle: {
      order: 'post',
      handler(_options, { [LICENSES]: listed }) {
        if (listed?.type !== 'asset') return;
        const known = String(listed.source);
        listed.source = [
          known,
          ...[...folders]
            .toSorted()
            .map(licenseOf)
            .filter((section) => !known.includes(section.split('\n', 1)[0]!)),
        ].join('\n');
      },
    },
  };
  return { collect, append };
}

/** A section in the form of Vite's. */
function licenseOf(folder: string): string {
  const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json')) as {
    readonly name: string;
    readonly version: string;
    readonly license: string;
  };
  const texts = readdirSync(folder)
    .filter((file) => /^licen[cs]e/i.test(file))
    .map(read);
  return `${[`## ${name} - ${version} (${license})`, ...texts].join('\n\n')}\n`;
}

/** What takes long begins first, so that no core waits for it in the end. */
class SlowFirst implements TestSequencer {
  async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files;
  }

  async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification): number => Number(/\.(slow|property)\.|pins\.test/.test(moduleId));
    return files.toSorted((a, b) => isSlow(b) - isSlow(a) || a.moduleId.localeCompare(b.moduleId));
  }
}

const licenses = licensesOfWorkers();
const prefetch = prefetching();

export default defineConfig({
  // Relative addresses: the built page works from any folder of any plain static host.
  base: './',
  plugins: [
    globsAnew(),
    plainExports(),
    fewerBackgroundJobs(),
    gzippedFiles(),
    react(),
    prefetch.emit,
    strictPolicy(),
    licenses.append,
    helpPages(),
    compactSchemas(),
    keptOffline(),
    notePageSources(),
  ],
  worker: {
    format: 'es',
    plugins: () => [shortFormOnDemand(), sha512OnDemand(), gzippedFiles(), licenses.collect, prefetch.collect],
    // Safari runs a worker's entry a second time when a chunk imports it, so the entry holds nothing that chunks share.
    rolldownOptions: {
      // Settings and builders of scenarios only declare, so those that a family's `public.ts` passes on load only where they are used.
      treeshake: {
        moduleSideEffects: [{ test: /protocols[\\/].*[\\/](settings|scenarios[\\/]build)\.ts$/, sideEffects: false }],
      },
      output: {
        chunkFileNames: 'assets/worker-[name]-[hash:7].js',
        // No bundler reads the worker's scripts again, so its marks for tree shaking are dead weight.
        comments: { annotation: false },
        codeSplitting: {
          groups: [
            { name: 'simulator', tags: ['$initial'], test: (id) => !id.includes('.worker.') },
            // Nearly every protocol needs most of these, and each request costs a round trip.
            {
              name: 'shared',
              test: /workers[\\/](core[\\/](model[\\/]protocol|util[\\/]binary-search)\.|wire[\\/](kinds[\\/](?!addresses)|encoder|codec\.|wire\.)|protocols[\\/]shared[\\/](folds[\\/](?!log-headline|quorum)|charts[\\/](curves|readings)|variates|tables|streams[\\/]message-id|step-words|packets[\\/]json-size|layers[\\/](lower-layers|replicated-log|application)|scenarios[\\/](builder|topology|configs|conflicts|givens|question|reachability)))/,
            },
            // Small modules that load together compress better as one.
            ...Object.entries({
              figures: /workers.*(util[\\/]share|presentation[\\/](answer|language|panel))\.ts/,
              roles: /workers.*(shared[\\/]results|model[\\/]placement)\.ts/,
              grpc: /workers[\\/].*[\\/](packets[\\/]grpc|grpc-messages|raft-service|protobuf|http2-windows)\.ts/,
              brokers:
                /protocols[\\/]brokers[\\/](workload|requests|public|publish-results|.*definitions[\\/]keys|(kafka|rabbitmq|mqtt)[\\/](settings|field-table))\.ts/,
              consensus:
                /protocols[\\/](consensus[\\/](public|nodes|raft[\\/]log|(raft|kv)[\\/]settings)|.*(election-timing|command-text|log-headline|folds[\\/]quorum|charts[\\/]leadership))\.ts/,
              coordination: /protocols[\\/]coordination[\\/](\w+[\\/]settings|warnings)\.ts/,
              recorded:
                /workers.*(model[\\/](recorded|retarget)|measured-times|autoscaler|scenarios[\\/]expanded|service[\\/](cache|settings|trace))\.ts/,
              applications: /protocols[\\/]applications[\\/].*[\\/]settings\.ts/,
              messaging: /protocols[\\/]messaging[\\/](calls|dns|grpc|http|patterns|tls|udp)[\\/](settings|paths)\.ts/,
              routing:
                /protocols[\\/]routing[\\/]([\w-]+[\\/]settings|nodes|route-oracle|judge-routes|forwarding-panel)\.ts/,
              paxos: /protocols[\\/]paxos[\\/](?!.*(scenarios|key-steps|tracer|text\.))/,
              web: /workers[\\/](protocols[\\/]messaging[\\/](dns|tls|quic|udp)[\\/](?!text\.)|wire[\\/]codecs[\\/]web[\\/]tls)/,
              'definition-service':
                /protocols[\\/]systems[\\/]service[\\/](?!(cache|settings|tracer?)\.ts|text\.|load[\\/](text|words)\.)/,
              'short-form':
                /workers[\\/](io[\\/]text[\\/]short-error(\.|s[\\/]text\.en)|io[\\/]scenarios[\\/](target-members\.|short[\\/](?!hints|(describe|detect|entries|events-line|maelstrom|patch|punctuation|shorten|write|yaml)\.))|protocols[\\/]systems[\\/]parts[\\/](brokers|calls|capacity|compose|ineffective|keys|kinds|part|problems|services|wiring)\.)/,
              tcp: /protocols[\\/].*(tcp[\\/]settings|connection-metrics)\.ts/,
              traffic:
                /workers[\\/].*[\\/](requests[\\/]arrivals|message-rows|presentation[\\/]messages|streams[\\/]duplicates)\.ts/,
            }).map(([name, test]) => ({ name, test, includeDependenciesRecursively: false })),
          ],
        },
      },
    },
  },
  build: {
    target: 'es2023',
    // An inlined asset would be a data: address, which the policy allows for pictures only.
    assetsInlineLimit: 0,
    // One style sheet: a part that is loaded later cannot be had without its looks.
    cssCodeSplit: false,
    // A browser that could not load something ahead of time never tries again: what a later part needs is asked for
    // with it.
    modulePreload: {
      polyfill: false,
      resolveDependencies: (_file, needed, { hostType }) => (hostType === 'html' ? needed : []),
    },
    rolldownOptions: {
      output: {
        // The first scripts name hundreds of others, and hashes do not compress.
        chunkFileNames: 'assets/[name]-[hash:7].js',
        codeSplitting: {
          groups: [
            { name: 'index', test: /src[\\/]app[\\/]main\.tsx/, priority: 2 },
            // Views, layouts and a second run need these before the first picture, and the deferred UI after it.
            { name: 'util', test: /workers[\\/]core[\\/]util[\\/](json|names)\.ts/, priority: 1 },
            { name: 'branches', test: /[\\/](retarget|recorded-branches|counterparts|same-action)\.ts/, priority: 1 },
            { name: 'forces', test: /stage[\\/]layout[\\/]layout\.ts/, priority: 1 },
            { name: 'parts', test: /[\\/]diagram[\\/]boxes\.ts/, priority: 1 },
            { name: 'deferred-ui', test: /src[\\/].*[\\/]deferred-(ui|texts)\.ts/ },
          ],
        },
      },
    },
    // What the first screen loads is held by a test (e2e/built-page.spec.ts), not by a warning about one file.
    chunkSizeWarningLimit: 1_000,
    // The page holds other people's work: their licences go with it.
    license: { fileName: LICENSES },
  },
  test: {
    environment: 'node',
    setupFiles: ['src/base/testing/setup.ts'],
    include: ['{workers,src,e2e}/**/*.test.{ts,tsx}'],
    // Loading the protocols anew for each file would take longer than the tests. What a file leaves behind is cleared
    // away in `setupFiles`.
    pool: 'threads',
    isolate: false,
    // What was transformed once is kept for the next run, in node_modules/.
    experimental: { fsModuleCache: true },
    // Vitest would leave one core idle.
    maxWorkers: os.availableParallelism(),
    sequence: { sequencer: SlowFirst },
    // For what hangs. No test is about time, and a busy machine is no failure.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    coverage: {
      include: ['{workers,src}/**/*.{ts,tsx}'],
      exclude: ['workers/dev/**', '**/testing/**'],
      reporter: ['text-summary', 'html'],
      reportsDirectory: 'build/coverage',
    },
    // Node would otherwise be asked to import a package's gzipped file itself.
    server: { deps: { inline: [/\?gzip/] } },
  },
});
