/** `netsplit run` beside ns-3: TCP Reno with SACK over a link that loses data segments. */
import { DAY, SECOND } from '../../../core/model/time.ts';
import { socketScenario } from '../../../protocols/messaging/scenarios/tcp/build.ts';
import { table } from '../support/table.ts';
import { atMost, cpuTime, inFolder, netsplit, succeeds, summaryIn } from './programs.ts';
import model from './tcp.cc?raw';

const BYTES = 50_000 * 1448;
const LOSS = 0.001;
const ROUNDS = 3;
const LIBRARIES = ['core', 'network', 'internet', 'point-to-point', 'applications'].map((name) => `-lns3-${name}`);
const words = { title: 'ns-3', watch: '', try: '' };

export function lossyStream() {
  const text = { en: words, zh: words };
  const plain = socketScenario({
    id: 'message-bench',
    text,
    config: { bytes: BYTES },
    parameters: [],
    links: [],
    horizon: DAY,
  });
  const link = plain.topology.links[0]!;
  const [there, back] = link.directions;
  return {
    ...plain,
    topology: { ...plain.topology, links: [{ ...link, directions: [{ ...there, loss: LOSS }, back] }] },
  };
}

export function benchNs3(): string {
  if (!succeeds(['pkg-config', 'ns3-internet']) || !succeeds(['g++', '--version'])) {
    return 'ns-3 is not installed (Debian: libns3-dev, g++, pkg-config).';
  }
  return inFolder((folder) => {
    folder.write('tcp.cc', model);
    folder.write('tcp.json', JSON.stringify(lossyStream()));
    folder.output(['g++', '-std=c++17', '-O2', 'tcp.cc', '-o', 'tcp', ...LIBRARIES]);
    const run = netsplit('run', 'tcp.json', '--json');
    const [peer, whole, metrics] = folder.race(
      [['./tcp', `${BYTES}`, `${LOSS}`], run, [...run, '--no-digest']],
      ROUNDS,
      cpuTime,
    );
    const theirs = (JSON.parse(peer!.output) as { readonly seconds: number }).seconds;
    const ours = summaryIn(whole!.output).time / SECOND;
    return table(
      ['program', 'virtual seconds', 'seconds', 'times as long', 'goal'],
      [
        ['ns-3', theirs, peer!.seconds, 1],
        ['run: checks, metrics, digest', ours, whole!.seconds, whole!.ratio, atMost(1, whole!.ratio)],
        ['run --no-digest', ours, metrics!.seconds, metrics!.ratio, atMost(1, metrics!.ratio)],
      ],
    );
  });
}
