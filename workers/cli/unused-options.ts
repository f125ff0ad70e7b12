/** Names each option that has no effect beside the other options of its command. */
import type { Command, OptionValues } from 'commander';
import { isGoal } from '../core/model/stated-failures.ts';
import { lookUp } from '../core/util/names.ts';
import { challenges } from '../protocols/maelstrom/challenges.ts';
import { CommandError, type Terminal } from './system/terminal.ts';

/** Why an option has no effect; false where it has one. */
type Rule = (name: string, options: OptionValues) => string | false;

export const noEffect = (flag: string, why: string): string => `${flag} has no effect ${why}.`;

const USED_BY_MERGE = ['merge', 'expect', 'strict', 'json', 'format', 'verbose', 'out', 'csv', 'svg'];

const ofMerge: Rule = (name, { merge }) =>
  merge !== undefined && !USED_BY_MERGE.includes(name) && 'with --merge, which runs nothing: give it to each shard';

const ofWeakSpots: Rule = (name, options) =>
  ofMerge(name, options) || (name === 'verbose' && options['json'] === true && 'with --json, which has everything');

const ofRun: Rule = (name, { json, steps }) =>
  name === 'verbose' && (json ? 'with --json, which has everything' : steps === true && 'with --steps');

const ofHunt: Rule = (name, options) =>
  ofMerge(name, options) || (name === 'effort' && options['faults'] === 'none' && 'with --faults none');

const workloadsUsing = {
  topology: /^broadcast$/,
  'consistency-models': /^txn-/,
  'max-txn-length': /^txn-/,
  'key-count': /^txn-|^kafka$/,
  'max-writes-per-key': /^txn-|^kafka$/,
};

const ofMaelstrom: Rule = (name, given) => {
  const challenge = lookUp(challenges, String(given['challenge']).toLowerCase());
  const { workload = 'lin-kv', latency = '0', nemesis = 'none' }: OptionValues = { ...challenge?.options, ...given };
  if (name === 'latency-dist') return Number.parseFloat(latency) === 0 && 'without --latency';
  if (name === 'nemesis-interval') return nemesis === 'none' && 'without --nemesis';
  if (['node', 'nodes', 'nodes-file'].includes(name)) return 'nodeCount' in given && 'with --node-count';
  return lookUp(workloadsUsing, name)?.test(workload) === false && `on the workload ${workload}`;
};

const ofRoutes: Rule = (name, { steps, set = [] }) => {
  const hasOthers = set.some((text: string) => !/^(infinity|splitHorizon)=/.test(text));
  return name === 'set' && steps === true && hasOthers && 'with --steps, but for infinity and splitHorizon';
};

const rules = {
  run: ofRun,
  routes: ofRoutes,
  hunt: ofHunt,
  sweep: ofMerge,
  'weak-spots': ofWeakSpots,
  maelstrom: ofMaelstrom,
};

/** Takes the goals of availability out of `--expect`, unless the command measures that. @returns a sentence for each */
function skipGoals(command: Command): string[] {
  const { expect = [] }: { expect?: string[] } = command.opts();
  const goals = ['availability', 'report'].includes(command.name()) ? [] : expect.filter(isGoal);
  const others = expect.filter((text) => !goals.includes(text));
  if (goals.length > 0) command.setOptionValue('expect', others.length > 0 ? others : undefined);
  return goals.map((goal) => noEffect(`--expect '${goal}'`, 'here: "netsplit availability" judges it'));
}

/** Warns of each given option that has no effect. `--strict` refuses it, since the check is not the one asked for. */
export function watchUnusedOptions(command: Command, terminal: Terminal): void {
  const given = new Map<string, string | undefined>();
  const sentences: string[] = [];
  for (const option of command.options) {
    const name = option.name();
    const mayRepeat = option.variadic || option.parseArg !== undefined;
    command.on(`option:${name}`, (value?: string) => {
      const earlier = given.get(name) ?? value;
      if (earlier !== value && !mayRepeat) sentences.push(noEffect(`--${name} ${earlier}`, `before another --${name}`));
      given.set(name, value);
    });
  }
  command.hook('preAction', () => {
    sentences.push(...skipGoals(command));
    for (const name of given.keys()) {
      const why = lookUp(rules, command.name())?.(name, command.opts());
      if (why) sentences.push(noEffect(`--${name}`, why));
    }
    const [first, ...others] = sentences;
    if (first && given.has('strict')) throw new CommandError('--strict: {first}', { first }, others);
    for (const sentence of sentences) terminal.fail(`netsplit: ${sentence}`);
  });
}
