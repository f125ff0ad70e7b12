/** `netsplit run` beside tshark, on a capture of 40,000 packets of HTTP. */
import { table } from '../support/table.ts';
import { atMost, cpuTime, inFolder, netsplit, succeeds } from './programs.ts';

const ROUNDS = 3;
export const WRITE_CAPTURE = [
  'run',
  'balance',
  '--set',
  'requests=10000',
  '--until',
  '120s',
  '--pcapng',
  'http.pcapng',
];

export function benchTshark(): string {
  if (!succeeds(['tshark', '--version'])) return 'tshark is not installed (Debian: tshark).';
  return inFolder((folder) => {
    folder.output(netsplit(...WRITE_CAPTURE));
    const [peer, ours] = folder.race(
      [['tshark', '-n', '-r', 'http.pcapng'], netsplit('run', 'http.pcapng', '--events', '10')],
      ROUNDS,
      cpuTime,
    );
    return table(
      ['program', 'seconds', 'times as long', 'goal'],
      [
        ['tshark -n -r', peer!.seconds, 1],
        ['run --events 10', ours!.seconds, ours!.ratio, atMost(2, ours!.ratio)],
      ],
    );
  });
}
