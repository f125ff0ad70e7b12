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
| 1 | an invariant was violated, a check failed, an expectation was missed, or a run stopped itself |
| 2 | bad input, or an algorithm's code that fails or runs away: one line on standard error names the place and what was expected. Further errors of a file follow, a line each |
| 130 | interrupted before anything was violated (143 after \`kill\`) |

A reader that stops early, as \`| head -1\` does, changes no status: the command goes on to its end without printing.

## Strict checks

A check can pass because it has not looked at everything. \`--strict\` prevents that in CI: \`netsplit run design.yaml --until 2s --strict\` fails if the design plans a crash at 7 s. Each case below gives status 1, and a line on standard error.

\`run\`, \`sweep\`, \`compare\`, \`hunt\`, \`weak-spots\` and \`report\` fail if:

- a system, or a scenario without invariants, has no \`expect\`;
- the scenario has no requests or messages, so that delay or reliability would be judged on packets;
- a part of a capture or trace is left out, unfinished or encrypted, or is not HTTP, gRPC or DNS;
- a capture or trace is judged by \`onTime\`, \`late\`, \`overdue\`, \`state\` or \`outages\`. These need a deadline, which it can only take from its own delays.

\`run\`, \`sweep\`, \`compare\` and \`hunt\` also fail if:

- an invariant has no verdict;
- a run ends early, or before its last planned event;
- all the work of a [group](metrics.md#groups) still waits at the end;
- an expectation holds only because stuck requests have not failed yet. A request is stuck if it has waited longer than the expected delay, or twice as long as any other;
- \`waiting\` is expected of a part that is down or has a paused instance.

Most commands change a scenario's events, load, length or seed. So they also run it once as it is written, and fail if that run misses an expectation: \`sweep\` without \`--vary\`, \`compare\`, \`hunt\`, \`weak-spots\`, \`report\`, \`try\` and \`replay\`.

| command | also fails if |
| --- | --- |
| \`sweep\`, \`hunt\`, \`weak-spots\` | a shard is missing. Give \`--strict\` to \`--merge\`, and not to the shards |
| \`sweep\`, \`compare\` | an expectation holds only without the warm-up, or \`--limit\` finds no limit |
| \`compare\` | the second scenario breaks an invariant or its own \`expect\` |
| \`weak-spots\`, \`report\`, \`compare --weak-spots\` | a failure is not tested, or misses an expected \`state\`, \`instances\`, \`waiting\`, \`pending\` or \`overdue\` before the recovery (\`missedDuring\` in the JSON). Failures under \`accept\` do not count |
| \`explore\` | the search is not complete, has no invariant, or leaves an invariant or an expectation unjudged |
| \`replay\` | the recording has a violation, an error, a second run, or no digest |
| \`try\`, \`check\`, \`grade\` | there is nothing to judge, or lines or steps were left out |
| \`maelstrom\` | a stricter check fails, thresholds are not judged, or a flag's value was changed |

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

\`--shard\` runs one part of a search, and \`--merge\` joins the parts. For that, a part's JSON also has its expectations (\`expect\`), what \`--strict\` would fail for (\`gaps\`), and the \`versions\` of Netsplit. \`--merge\` warns if the versions differ.

| command | fields |
| --- | --- |
| \`list\` | a list of \`id\`, \`family\`, \`title\`, \`protocols\`, \`bugs\` |
| \`run\` | \`scenario\`, \`seed\`, \`events\`, \`time\`, \`digest\` (SHA-256 of all events, the same in every browser and in Node), \`violations\` (\`invariant\`, \`event\`, \`time\`), \`losses\` (the same, where the system as it is set does not promise what the invariant says), \`headline\` (\`delayMeanMs\`, \`delayP50Ms\`, \`delayP95Ms\`, \`delayP99Ms\`, \`throughputPerS\`, \`reliability\`, \`offered\`, \`done\`, \`failed\`, \`overdue\`, \`pending\`, \`state\`: see [Live metrics](metrics.md)), \`groups\` (the same for each group), \`outages\` (\`from\`, \`to\`, \`failed\`, \`late\`, \`groups\`, \`after\`: an intervention's id), \`bottleneck\`, \`parts\` (of a system), \`expectations\` (\`text\`, \`value\`, \`met\`), \`metrics\`, \`drops\` (by reason), \`warnings\` (\`code\`, \`text\`: also said on standard error before the run; they change no exit status), \`halted\` (true where an error has ended the run, so an empty \`violations\` is no verdict) |
| \`routes\` | \`nodes\`, \`routes\` (\`from\`, \`to\`, \`cost\`, \`next\`: all next hops of equal cost, \`path\`), \`events\`, \`time\`, \`messages\`, \`warnings\` |
| \`hunt\` | \`hunt\` (the version of this document), what was tried (\`scenario\`, \`of\`: its SHA-256 with all settings, \`bugs\`, \`faults\`, \`seeds\`, \`shards\` of \`shardCount\`), \`tried\`, \`fine\`, \`violations\` (\`seed\`, \`invariant\`, \`event\`, \`time\`), \`unknown\`, \`halted\`, \`seconds\`, \`seedsPerSecond\`, \`recording\` and \`story\` of the first failure |
| \`sweep\` | \`points\` (\`settings\`; \`metrics\`, each with \`mean\`, \`median\`, \`min\` and \`max\` over the seeds, or null; the numbers of \`runs\` and of \`unsteady\` ones), \`runs\` (\`point\`: an index into \`points\`, \`seed\`, \`metrics\`, \`steady\`, \`violation\`, \`halted\`, \`missed\`), \`expectations\` (\`text\`, \`met\`, \`metAt\`, \`lastMet\`), \`warnings\`, and what was asked: \`axes\`, \`metrics\`, \`seeds\`, \`until\`, \`warmUp\`, \`shards\` of \`shardCount\`. See [Sweeps](sweeps.md) |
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
