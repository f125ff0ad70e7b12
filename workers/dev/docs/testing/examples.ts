/** The commands and examples that the documents show, and the reader's own files that those commands name. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { drawioModel } from '../../../io/testing/drawings.ts';
import { catalog } from '../../../protocols/registry.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { filesUnder, root } from '../../testing/sources.ts';

const documents = filesUnder('.', /\.md$/).filter(({ path: file }) => /^(README|docs\/)/.test(file));

export function blocksOf(language: string): readonly { readonly file: string; readonly text: string }[] {
  const fence = new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'gms');
  return documents.flatMap(({ path: file, text }) =>
    [...text.matchAll(fence)].map((match) => ({ file, text: match[1]! })),
  );
}

/** The same command with few seeds and short runs. A shard of GNU parallel becomes the only shard. */
function shortened(command: string): string {
  const isMerge = command.includes('--merge');
  const line = command
    .replace(/ --(seeds|until 600s)( \d\S*)?/g, (_flag, name) => (name === 'seeds' ? ' --seeds 1..3' : ''))
    .replace('{}/20', '1/1')
    .replace('/dev/null', 'shards/1.out');
  if (line.startsWith('netsplit sweep') && !isMerge) return line.replace(/( >|$)/, ' --until 500ms$1');
  if (!line.startsWith('netsplit hunt') || isMerge) return line;
  return line.replace(/( >|$)/, `${line.includes('--seeds') ? '' : ' --seeds 1..3'} --effort 1$1`);
}

/** In the order of the documents. Left out: what never ends, takes minutes, or needs Go. */
export function documentedCommands(): readonly string[] {
  const lines = blocksOf('sh').flatMap(({ text }) => text.split('\n').map((line) => line.replace(/ +#.*/, '').trim()));
  const commands = lines.filter((line) => line.startsWith('netsplit '));
  return [...new Set(commands.filter((line) => !/^netsplit (serve|bench)|\.wasm/.test(line)).map(shortened))];
}

const SMALL_SYSTEM = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service }`;

export async function writeReadersFiles(folder: string): Promise<void> {
  const write = (name: string, content: string | Uint8Array): void => writeFileSync(path.join(folder, name), content);
  const copy = (name: string, source: string): void => copyFileSync(path.join(root, source), path.join(folder, name));
  const first = (language: string, file: string): string => blocksOf(language).find((each) => each.file === file)!.text;
  for (const name of ['results', 'shards', 'examples']) mkdirSync(path.join(folder, name));
  write('my-system.yaml', first('yaml', 'docs/guide.md'));
  for (const name of ['before.yaml', 'after.yaml', 'examples/before.yaml']) write(name, SMALL_SYSTEM);
  const failing = `${SMALL_SYSTEM}\nfailures: [{ crash: api, every: 1y, for: 1min }]\nexpect: [availability >= 99%]`;
  for (const name of ['design.yaml', 'examples/two-zones.yaml']) write(name, failing);
  write('design.mmd', first('text', 'docs/drawings.md'));
  write('architecture.drawio', `<mxfile><diagram>${drawioModel}</diagram></mxfile>`);
  write('election.js', first('js', 'docs/algorithms.md'));
  write('shop.yaml', first('yaml', 'docs/systems.md'));
  write('morning.csv', first('csv', 'docs/request-logs.md'));
  write('roads.csv', first('csv', 'docs/networks.md'));
  write('compose.yaml', first('yaml', 'docs/configurations.md'));
  write('history.jsonl', first('jsonl', 'docs/histories.md'));
  write('messages.txt', '> c000\n< d000\n');
  write('my-network.graphml', first('xml', 'docs/networks.md').replace('Bern', 'A').replace('Basel', 'B'));
  copy('node.js', 'examples/broadcast.js');
  copy('trace.json', 'workers/io/fixtures/models/trace-two-routes.json');
  copy('large.pcap', 'workers/io/fixtures/recorded/kafka-4.pcap');
  copy('orders.pcapng', 'workers/io/fixtures/recorded/running-broker.pcap');
  copy('host.pcap', 'workers/io/fixtures/recorded/running-other-port.pcap');
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: 'raft-election' });
  const run = opened.ok ? opened.value.run : '';
  const [lesson, progress] = [JSON.parse(first('json', 'docs/lessons.md')), { step: 0, responses: [] }];
  const saved = async (extras: object): Promise<string> => JSON.stringify(await simulator.export(run, 0, -1, extras));
  write('week-6.lesson.json', await saved({ lesson }));
  write('results/ada.json', await saved({ lesson, progress }));
  write('ada.result.json', await saved({ lesson: 'who-leads', progress }));
}
