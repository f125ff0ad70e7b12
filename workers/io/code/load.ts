/** From an algorithm's source, or its definition, to a protocol in a registry. */
import { Kernel } from '../../core/kernel/kernel.ts';
import type { ProtocolEntry, ProtocolWarning, Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { definitionKeys, descriptionOf } from '../../protocols/algorithms/own/description.ts';
import { entryOf } from '../../protocols/algorithms/own/entry.ts';
import type { Mistake, Result, Runner } from '../../protocols/algorithms/own/runner.ts';
import { InputError } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';
import { texts } from '../text/text.en.ts';
import type { Compiled } from './compile.ts';

/** Metadata of a source; null for a definition that a program passes in. */
type Origin = Omit<Compiled, 'body'> | null;

/** The innermost stack frame in the algorithm's file; without a source, the first frame outside Netsplit. */
function placeIn(stack: string, origin: Origin): readonly [file: string, line: number] | undefined {
  const frames = [...stack.matchAll(/([^\s(@]+):(\d+):\d+\)?$/gm)].map(
    ([, file, line]) => [file!, Number(line)] as const,
  );
  if (origin) {
    return frames.find(([file]) => file === origin.file || file.endsWith(`/${origin.file.replace(/^.*[ /\\]/, '')}`));
  }
  return frames.find(([file]) => !/node_modules|own[/\\]runner|^node:/.test(file));
}

function nearestOrAll(word: string, known: readonly string[]): string {
  return nearest(word, known) ?? (known.join(', ') || '–');
}

function errorOf({ kind, what, line, stack }: Mistake, within: string, origin: Origin): InputError {
  // A wrong result is detected after the function has returned, so the stack does not show it.
  const found = kind === 'loop' && line > 0 ? undefined : placeIn(stack, origin);
  const named = ['no-result', 'unknown-key', 'definition'].includes(kind) ? what : within;
  const at = found?.[1] ?? (line || (origin?.keys.get(named)?.[0] ?? 0));
  const file = (origin?.file ?? found?.[0] ?? '').replace(/^.*[/\\]/, '');
  const key = Object.hasOwn(texts, `code.${kind}`) ? (`code.${kind}` as const) : 'code.error';
  const meant = nearestOrAll(what, definitionKeys);
  return new InputError(key, {
    place: at > 0 ? `${file}:${at}` : within || file,
    line: at,
    what: what.slice(0, 300),
    meant,
  });
}

const TRIED_EVENTS = 200;

/** Whether the beginning of a run comes out differently the second time. */
function isImpure(scenario: Scenario, registry: Registry): boolean {
  const [first, second] = [1, 2].map(() => {
    const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: [], folds: 'none' });
    kernel.detail = { views: false, states: true };
    return JSON.stringify(Array.from({ length: TRIED_EVENTS }, () => kernel.step(scenario.horizon)));
  });
  return first !== second;
}

function warningsOf(scenario: Scenario, registry: Registry, origin: Origin): readonly ProtocolWarning[] {
  const unportable = [...(origin?.unportable ?? [])].map(
    ([what, line]) => ({ key: 'warning.code-unportable', args: { what, line } }) as const,
  );
  return isImpure(scenario, registry) ? [{ key: 'warning.code-impure', args: {} }, ...unportable] : unportable;
}

/** An undeclared switch is always off, which would hide a typo. */
function undeclaredBugWarnings(code: string, declared: readonly string[]): readonly ProtocolWarning[] {
  const read = new Set([...code.matchAll(/\.bug\(\s*(['"])([^'"\n]*)\1\s*\)/g)].map(([, , name]) => name!));
  return [...read]
    .filter((what) => !declared.includes(what))
    .map((what) => ({ key: 'warning.code-unknown-bug', args: { what, declared: declared.join(', ') || '–' } }));
}

/** The algorithm comes last, and an example of its name is left out. */
export const withOwn = (builtin: Registry, own: ProtocolEntry): Registry => [
  ...builtin.filter(({ protocol }) => protocol.name !== own.protocol.name),
  own,
];

/**
 * @param builtin the protocols beside which the algorithm runs; a clashing name gets the prefix `my-`, except an
 * example's, which the algorithm replaces
 * @param text the algorithm's text, as far as it is known
 * @throws InputError where the definition is wrong
 */
export function ownProtocolOf(loaded: Result<Runner>, origin: Origin, builtin: Registry, text: string): ProtocolEntry {
  const failed = (mistake: Pick<Mistake, 'kind' | 'what'>): InputError =>
    errorOf({ line: 0, stack: '', ...mistake }, '', origin);
  if ('mistake' in loaded) throw failed(loaded.mistake);
  const runner = loaded.value;
  const declared = runner.describe();
  const description = 'mistake' in declared ? declared.mistake : descriptionOf(declared.value);
  if ('kind' in description) throw failed(description);
  const taken = builtin
    .filter(({ code }) => !code)
    .flatMap(({ protocol, placements = [] }) => [protocol, ...placements].map(({ name }) => name));
  const name = [...taken, 'link', 'own', 'config'].includes(description.name)
    ? `my-${description.name}`
    : description.name;
  const entry: ProtocolEntry = {
    ...entryOf({
      ...description,
      name,
      runner,
      errorOf: (mistake, within) => errorOf(mistake, within, origin),
    }),
    code: {
      keys: Object.fromEntries(origin?.keys ?? []),
      scenario: { title: description.name, ...description.scenario },
    },
    warnings: (scenario) => [
      ...warningsOf(scenario, withOwn(builtin, entry), origin),
      ...undeclaredBugWarnings(text, [...description.bugs.keys()]),
    ],
  };
  return entry;
}
