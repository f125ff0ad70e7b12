/** Writes `docs/command-line.md` from the program. */
import type { Command, Option } from 'commander';
import { examples, program } from '../../cli/command.ts';
import { catalog } from '../../protocols/registry.ts';
import { cell, tableOf } from './markdown.ts';

const commandLineIntroduction = `# Command line

The same simulator as the page, without a page. This page is written from the program: \`netsplit COMMAND --help\` says the same.

In any folder of a checkout, type \`npm run -s netsplit --\` for \`netsplit\`. To install the command, run \`npm pack\`, and then \`npm install --global FILE\` with the file that it names. Where Node belongs to the system, that needs \`sudo\`.

SCENARIO is the id of a [built-in scenario](scenarios.md) or a file. [File formats](file-formats.md) describes networks, histories and traces.

| exit status | means |
| --- | --- |
| 0 | fine |
| 1 | an invariant was violated, a check failed, an expectation was missed or [not checked](#checks), or a run stopped itself |
| 2 | bad input, or an algorithm's code that fails or runs away: one line on standard error names the place and what was expected. Further errors of a file follow, a line each |
| 130 | interrupted before anything was violated (143 after \`kill\`) |

A reader that stops early, as \`| head -1\` does, changes no status: the command goes on to its end without printing.

## Checks

**An [expectation](expectations.md) is met only if it was checked, and holds.** Wherever a command has expectations, an incomplete check gives status 1, and standard error says why. For example:

| command | fails because |
| --- | --- |
| \`run design.yaml --until 2s\` | the run ends before the scenario does, so a planned crash never happens |
| \`run shop.pcap --expect 'failed==0'\` | a part of the capture is encrypted or missing |
| \`compare a.yaml b.yaml\` | \`b.yaml\` misses its expectation when it runs as it is written. Searches change a scenario's events, load or length, so they judge that run too |
| \`weak-spots design.yaml\` | a failure could not be tested |
| \`hunt --merge 1.json\` | a shard is missing |

A share or a percentile needs [enough requests](expectations.md#enough-requests), for which further seeds run.

\`--strict\` adds that there must be something to check: a system needs \`expect\`. It also applies the rule above where there are no expectations, as to an invariant without a verdict, or to the lines that \`check\` leaves out.

An option that has no effect is named on standard error. If other options rule it out, as \`--merge\` does \`--seeds\`, \`--strict\` refuses it with status 2.

\`--merge\` cannot judge a new expectation: \`--expect\` passes there only if the shards were run with it.

## Files that a command writes

An output (\`--tape\`, \`--pcapng\`, \`--har\`, \`--shiviz\`, \`--timeseries\`, \`--out\`, \`--csv\`, \`--svg\`) is checked before the work begins. It is refused with status 2 if it cannot be
written, or if it is an input or another output, under any name or link. If a run has nothing for a file, standard error says why.

A file is written under a temporary name in its folder and then renamed, so after a failure an earlier file is as it was. A symbolic link is
followed and stays a link. \`/dev/stdout\`, \`/dev/null\` and pipes are written directly. A file that can be written but not replaced
(its folder is read-only, or it is mounted by itself) is overwritten when the work is done.

## Progress and Ctrl+C

Where standard error is a terminal, long commands show there how far they have come. After Ctrl+C or \`kill\`, these commands say that their
result is partial, and their JSON has \`"interrupted": true\`. A second Ctrl+C ends a command at once, and so does the first while the command still reads or plans.

| command | after Ctrl+C |
| --- | --- |
| \`hunt\` | prints the seeds tried so far, and writes the first failure among them to \`--out\`, without shrinking it. Merged results stay partial |
| \`sweep\` | prints the finished runs, and writes them to \`--csv\` and \`--svg\`. \`--merge\` takes such a result too |
| \`weak-spots\` | prints the failures tried so far; \`report\` writes no file |
| \`maelstrom\` | prints the seeds tried so far and the first failure among them, without shrinking it; a single test has the verdict \`unknown\` |
| \`explore\` | prints the states and violations found so far, and writes the way to the first violation to \`--out\` |
| \`run\` | prints the run so far and writes no file; it names the \`--events\` with which the files are written up to there |
`;

const commandLineOutputs = `## What \`--json\` prints

With \`--json\`, standard output is one JSON document and nothing else. Simulated times are whole nanoseconds.

\`--shard\` runs one part of a search, and \`--merge\` joins the parts. For that, a part's JSON also has its expectations (\`expect\`), what it has left unchecked (\`gaps\`), and the \`versions\` of Netsplit. \`--merge\` warns if the versions differ.

| command | fields |
| --- | --- |
| \`list\` | a list of \`id\`, \`family\`, \`title\`, \`protocols\`, \`bugs\` |
| \`run\` | \`scenario\`, \`seed\`, \`events\`, \`time\`, \`digest\` (SHA-256 of all events, the same in every browser and in Node), \`violations\` (\`invariant\`, \`event\`, \`time\`; a state that stays wrong is listed once), \`losses\` (the same, where the system as it is set does not promise what the invariant says), \`headline\` (\`delayMeanMs\`, \`delayP50Ms\`, \`delayP95Ms\`, \`delayP99Ms\`, \`throughputPerS\`, \`reliability\`, \`offered\`, \`done\`, \`failed\`, \`overdue\`, \`pending\`, \`state\`: see [Live metrics](metrics.md)), \`groups\` (the same for each group), \`outages\` (\`from\`, \`to\`, \`failed\`, \`late\`, \`groups\`, \`after\`: an intervention's id), \`conditions\` (see [Conditions](conditions.md)), \`bottleneck\`, \`parts\` and \`places\` (of a system), \`expectations\` (\`text\`, \`value\`, \`met\`; \`sample\`: the \`count\` of requests in so many \`seeds\`, and those \`needed\`; \`incomplete\`: why one that holds is not met), \`metrics\`, \`drops\` (by reason), \`warnings\` (\`code\`, \`text\`: also said on standard error before the run; they change no exit status), \`halted\` (true where an error has ended the run, so an empty \`violations\` is no verdict) |
| \`routes\` | \`nodes\`, \`routes\` (\`from\`, \`to\`, \`cost\`, \`next\`: all next hops of equal cost, \`path\`), \`events\`, \`time\`, \`messages\`, \`warnings\` |
| \`hunt\` | \`hunt\` (the version of this document), what was tried (\`scenario\`, \`of\`: its SHA-256 with all settings, \`bugs\`, \`faults\`, \`seeds\`, \`shards\` of \`shardCount\`), \`tried\`, \`fine\`, \`violations\` (\`seed\`, \`invariant\`, \`event\`, \`time\`), \`unknown\`, \`halted\`, \`seconds\`, \`seedsPerSecond\`, \`recording\` and \`story\` of the first failure |
| \`sweep\` | \`points\` (\`settings\`; \`metrics\`, each with \`mean\`, \`median\`, \`min\` and \`max\` over the seeds, or null; the numbers of \`runs\` and of \`unsteady\` ones), \`runs\` (\`point\`: an index into \`points\`, \`seed\`, \`metrics\`, \`steady\`, \`violation\`, \`halted\`, \`missed\`, \`gaps\`; \`pooled\`: the verdicts for which further seeds ran), \`expectations\` (\`text\`, \`met\`, \`metAt\`, \`lastMet\`), \`warnings\`, and what was asked: \`axes\`, \`metrics\`, \`seeds\`, \`until\`, \`warmUp\`, \`shards\` of \`shardCount\`. See [Sweeps](sweeps.md) |
| \`compare\` | \`answer\`, \`metrics\` (for each name the means \`a\` and \`b\`, their \`difference\`, \`low\` and \`high\` of the 95% interval of b − a, and \`isClear\`), \`seeds\`, \`remarks\`, \`warnings\`. With \`--weak-spots\`: \`answer\`, \`changes\` (each with its \`change\`, and the spots \`a\` and \`b\` or \`null\`), and both results of \`weak-spots\` as \`a\` and \`b\` |
| \`weak-spots\` | \`baseline\`, \`spots\` ([their fields](weak-spots.md#what-is-measured)), \`tried\` of \`total\`, \`warnings\`, and what \`--merge\` checks |
| \`explore\` | \`scenario\`, \`bugs\`, \`states\` (different ones), \`transitions\`, \`depth\` (steps to the farthest), \`complete\` (whether these are all), \`always\` and \`eventually\` (the invariants that are judged in every state, and at rest), \`checks\` (how many statements each state is judged by), \`ends\` (states in which nothing can happen any more), \`violations\` (\`invariant\`, \`depth\`, \`args\`, \`steps\`: the shortest way), \`first\` (after how many steps each kind of note can be written), \`seconds\` |
| \`maelstrom\` | \`valid\`, \`strictlyValid\`, \`findings\`, \`messagesPerOperation\`, \`stableLatencyMs\`, \`digest\` and more: see [Maelstrom](maelstrom.md#the-result) |
| \`replay\` | \`scenario\`, \`seed\`, \`events\`, \`same\`, \`digest\`, \`recorded\`, \`changed\` (protocols whose behaviour has changed since, or \`network\`), \`scenarioChanged\` (whether the built-in scenario has; the recorded one is run), \`violations\` (as in \`run\`: the replay goes on until the recorded ones have happened again, or to the end of the run), \`recordedViolations\` (null before version 4) |
| \`try\` | \`scenario\`, \`question\`, \`answer\`, \`keySteps\` (\`time\` in ns, \`text\`), \`isWritten\` (whether it is the scenario's own), \`stoppedAt\` (where long runs were compared only in part), \`figures\` (\`name\`, \`without\`, \`with\`; first those that the page shows, then the suggestion's others or, without a written answer, all that differ), \`expectations\` (\`text\`, \`value\`, \`met\`; \`without\`: the last two for the run without the suggestion). See [A question and its answer](scenario-files.md#a-question-and-its-answer) |
| \`grade\` | \`maximum\`, \`results\` (\`recording\`, \`learner\`, \`points\`, \`refused\`: why it earns nothing, or null; \`steps\`, each with \`step\`, \`kind\`, \`outcome\` and perhaps \`why\`; \`notes\`), \`warnings\`. See [Lessons](lessons.md#grading) |
| \`check\` | \`verdict\`, \`operations\`, \`keys\` (\`key\`, \`operations\`, \`verdict\`, \`steps\`, \`prefix\`, \`value\`, \`blocked\`) |
| \`decode\` | \`protocol\`, \`messages\` (\`direction\`, \`bytes\`, \`fields\`, \`places\`: the \`path\` to a value in \`fields\`, its \`offset\` and \`length\` in bytes, the \`mask\` of its bits; with \`--again\` also \`again\` and \`same\`) |

## The tape

\`run --tape FILE\` writes a line of JSON for each event. The first line says how the run came about: \`netsplit\` (the version of the format),
\`scenario\`, \`seed\`, \`interventions\`. Every other line has:

| field | holds |
| --- | --- |
| \`event\`, \`time\` | its number, and the virtual time (ns) |
| \`cause\` | the number of the event that caused it, or null |
| \`node\`, \`process\` | where it happened |
| \`input\` | what the process received; \`kind\` is \`start\`, \`receive\`, \`timer\`, \`request\`, \`told\`, \`link\`, \`hop\`, \`drop\` or \`intervention\` |
| \`effects\` | what it did: messages sent, timers set, writes to the disk, notes |
| \`view\` | what the page shows of the process |
| \`state\` | its whole state afterwards, with \`--states\` |
`;

/** Text in a cell of a table. */
function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

function optionRow({ flags, description, defaultValue, negate }: Option): readonly string[] {
  const usual = defaultValue === undefined || negate ? '' : ` (default: ${String(defaultValue)})`;
  return [`\`${flags}\``, cell(`${description}${usual}`)];
}

function commandSection(command: Command): string {
  const usage = `netsplit ${command.name()} ${command.usage()}`;
  const lines = examples[command.name()] ?? [];
  return [
    `## ${command.name()}\n\n\`${usage}\`\n\n${sentence(command.description())}\n`,
    ...(command.options.length > 0 ? [tableOf(['option', 'does'], command.options.map(optionRow))] : []),
    ...(lines.length > 0 ? [`\`\`\`sh\n${lines.map((line) => `netsplit ${line}\n`).join('')}\`\`\`\n`] : []),
  ].join('\n');
}

export function commandLinePage(): string {
  const root = program({ write: () => undefined, fail: () => undefined }, catalog);
  return [commandLineIntroduction, ...root.commands.map(commandSection), commandLineOutputs].join('\n');
}
