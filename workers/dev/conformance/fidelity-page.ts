/** docs/fidelity.md, written from the suites and their fixtures. */
import type { Suite, Verdict } from './suite.ts';

type Result = { readonly suite: Suite; readonly system: string; readonly verdicts: readonly Verdict[] };

function rowOf({ suite, system, verdicts }: Result): string {
  const agreeing = verdicts.filter(({ differences }) => differences.length === 0).length;
  const departures = Object.entries(suite.departures).map(([warning, text]) => `\`${warning}\`: ${text}`);
  const cells = [`\`${suite.name}\``, system, suite.compares, verdicts.length, agreeing, departures.join('<br>')];
  return `| ${cells.map((cell) => (cell === '' ? 'none found' : cell)).join(' | ')} |`;
}

export const fidelityPage = (results: readonly Result[]): string => `# Fidelity

Each suite generates seeded cases, runs them on a real system and on Netsplit, and compares what a user would see. A protocol or a
setting that the table does not name has not been compared in this way; [families.md](families.md) says what each model leaves out.

| Suite | System | Compared | Cases | Agree | Known departures, by the warning that a run gives |
| --- | --- | --- | --- | --- | --- |
${results.map(rowOf).join('\n')}

The cases of the table are recorded in \`workers/dev/conformance/fixtures/\`, and \`npm run test:full\` replays them without any server. To try fresh ones:

\`\`\`sh
npm run conformance                             # 20 fresh cases of each suite
npm run conformance -- nginx --cases 100 --seed 1
\`\`\`

This needs Linux and root: it installs missing systems from Debian, or from conda-forge with \`micromamba\`, and starts and stops them on Unix sockets, on loopback or in network
namespaces of its own. The exit status is 1 if a case differs and its run gives none of the warnings above.

Run \`tcp\` on an idle machine: Linux's CUBIC reacts to the delays that other load causes. About one TCP case in 300 (3 of seeds 1 to 400 and 50001 to 50500) differs
without a warning. After losses, the window may differ from Linux's by one segment, which can add a round trip. Without SACK, three duplicate ACKs for the first segment
may not cause a fast retransmit on Linux.

In \`rabbitmq\`, 2 of 100 fresh cases (seeds 70001 to 70100) differ without a warning: one in a queue's length after a crash, one in the order of a queue that gets dead letters.
Where a declaration differs from the existing queue in several arguments, the error may name any of them. Before the broker is killed, all consumers but one leave, because the order in which it closes channels varies.

## Kafka

No Kafka broker is run, because neither Debian nor conda-forge has one. The model takes its rules and defaults from the source and tests of Kafka 4.0 and from the KIPs.
The tests in \`workers/protocols/brokers/kafka/\` name the classes, KIPs and documents that they follow. They show that the model does what those say, not that a real cluster gives the same times.
`;
