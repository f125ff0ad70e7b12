import { isMainThread } from 'node:worker_threads';
import { netsplit } from './command.ts';
import type { WorkerPool } from './commands/shared/worker-pool.ts';
import { catchInterrupt } from './system/interrupt.ts';
import { progressLine } from './system/progress.ts';
import type { Terminal } from './system/terminal.ts';
import { createCatalog } from '../protocols/catalog.ts';
import { familyLoaders } from '../protocols/families.ts';

function processTerminal(): Terminal {
  const { stdout, stderr } = process;
  const progress = stderr.isTTY && process.env['TERM'] !== 'dumb' ? progressLine(stderr) : undefined;
  let isClosed = false;
  // A reader may stop early (`| head`). The command goes on without one, because its exit status is still wanted.
  const failed = (error: NodeJS.ErrnoException): void => {
    if (error.code !== 'EPIPE' && error.code !== 'ECONNRESET') process.exit(2);
  };
  stdout.on('error', failed);
  stderr.on('error', failed);
  return {
    async write(text) {
      if (isClosed) return;
      progress?.('');
      isClosed = await new Promise((resolve) => stdout.write(text, (error) => resolve(Boolean(error))));
    },
    fail(line) {
      progress?.('');
      stderr.write(`${line}\n`);
    },
    ...(progress && { progress }),
    ...(stdout.isTTY && stdout.columns > 0 && { columns: stdout.columns }),
    isClosed: () => isClosed,
    catchInterrupt,
  };
}

const catalog = createCatalog(familyLoaders);

async function threadPool(): Promise<WorkerPool> {
  const { threads } = await import('./commands/shared/worker-pool.ts');
  return threads(import.meta.filename);
}

async function work(): Promise<void> {
  const { serve } = await import('./commands/shared/worker-pool.ts');
  (await import('./system/algorithm.ts')).inheritTrust();
  serve(catalog);
}

async function main(): Promise<void> {
  const terminal = processTerminal();
  process.exitCode = await netsplit(process.argv.slice(2), terminal, catalog, threadPool);
  terminal.progress?.('');
}

// The threads of a hunt run this same file. No `await` here: a chunk that imports this file would wait for it for ever.
void (isMainThread ? main() : work());
