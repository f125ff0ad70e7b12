// Names are only names: a scenario with awkward names runs, is judged, shown, saved and exported as one with plain
// names.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CausesReader } from '../analysis/causes/reader.ts';
import { readRecording } from '../io/recordings/recording.ts';
import { readScenario } from '../io/scenarios/scenario.ts';
import { nameWords } from '../core/kernel/draws.ts';
import { Kernel } from '../core/kernel/kernel.ts';
import type { Setup } from '../core/kernel/world.ts';
import type { Json, JsonObject } from '../core/util/json.ts';
import { lookUp } from '../core/util/names.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { registry } from '../protocols/registry.ts';
import { recordRun } from '../service/record-run.ts';
import { Run } from '../service/run.ts';
import { renamed, type Named } from './testing/renaming.ts';
import { faultsDuring, testedScenarios } from './testing/scenarios.ts';
import { eventsOf, finish, setupOf } from './testing/small.ts';
import { captureOf } from '../io/packets/capture.ts';
import { encodeUtf8 } from '../wire/kinds/utf8.ts';

const EVENTS = 800;
/** Each scenario is tried with so many of the sets of names; with 8, with all. */
const ROUNDS = Number(process.env['NETSPLIT_NAME_ROUNDS'] ?? 1);

/** `a`, `a-a`, `a-a-a`: joined by the same separator, any two of them can be taken for two others. */
const repeated = (first: string, next: string): string[] =>
  Array.from({ length: 12 }, (_name, at) => first + next.repeat(at));

/** Each has three bytes or more, as a plain name needs. */
const nameSets: readonly (readonly string[])[] = [
  [
    '__proto__',
    'constructor',
    'toString',
    'valueOf',
    'hasOwnProperty',
    'prototype',
    'length',
    'toJSON',
    'null',
    'undefined',
  ],
  repeated('abc', ' abc'),
  repeated('100', '.1'),
  ['New York', 'New_York', 'new york', 'New  York', ' New York', 'New\tYork', 'New\nYork', 'New\\ York', 'York\\'],
  [
    ...repeated('abc', '-abc').slice(0, 4),
    ...[':', '/', '|', ',', '>', '@', '#', '→'].flatMap((sign) => [`abc${sign}1`, `abc${sign}abc`]),
  ],
  [
    '{node}',
    '<n>x',
    '</b>',
    '<img src=x>',
    '&amp;',
    '"a"',
    "it's",
    '=1+1',
    '@SUM(1,2)',
    '$&$1',
    '%20',
    '(.*',
    'inspector.was',
  ],
  ['007', '100', '1000', '099', '1e3', '0x10', '-10', 'NaN', '10.0.0.1', '4294967296'],
  ['北京', '上海', 'Zürich', 'Zu\u0308rich', 'Москва', 'القاهرة', 'ירושלים', '🙂', '🙂🙂', '👩‍💻'],
];

/** Where a real system gives characters a meaning in a name, or forbids them, no name has them. */
const reserved: { readonly [protocol: string]: { readonly [Kind in Named]?: RegExp } } = {
  // `%c` puts a client's name into a topic.
  mqtt: { word: /[/+#]|^\$/, node: /[/+#]|^\$/ },
  rabbitmq: { word: /[.*#]/ },
  patterns: { word: /[.*#]/ },
  zookeeper: { word: /\//, node: /\// },
  dns: { word: /\./ },
  // Any id that begins with `c` is a client's.
  maelstrom: { node: /^c/ },
};

const forms = ['pcapng', 'har', 'shiviz'] as const;
const sizedAsJson = ['replication', 'raft', 'multi-paxos', 'viewstamped', 'kafka', 'maelstrom'];

const runs = ({ processes }: Scenario, protocols: readonly string[]): boolean =>
  processes.some(({ protocol }) => protocols.includes(protocol));

/** On a hash ring, a server with another name stands elsewhere; and a cache's key is drawn by the request's name. */
function withoutHashing(scenario: Scenario): Scenario {
  const processes = scenario.processes.map((one) => {
    const { policy, calls } = one.config;
    const oneKey = Array.isArray(calls) && { calls: calls.map((call) => (call.keys ? { ...call, keys: 1 } : call)) };
    return { ...one, config: { ...one.config, ...(policy === 'ring-hash' && { policy: 'source-hash' }), ...oneKey } };
  });
  return { ...scenario, processes };
}

type Names = { readonly [Kind in Named]: readonly string[] };

/** The names in a scenario, each kind in ascending order. A word that is a node's name counts as that. */
function namesIn(scenario: Scenario): Names {
  const found = { node: new Set<string>(), link: new Set<string>(), word: new Set<string>() };
  renamed(scenario, registry, (name, named) => (found[named].add(name), name));
  const word = [...found.word].filter((name) => !found.node.has(name));
  return { node: [...found.node].sort(), link: [...found.link].sort(), word: word.sort() };
}

/**
 * As many awkward names of each kind, in ascending order. Where a set has too few, its names come again with letters
 * before them.
 */
function awkwardNames(scenario: Scenario, set: readonly string[], seed: number): Names {
  const names = namesIn(scenario);
  const [shuffled] = fc.sample(fc.shuffledSubarray([...set], { minLength: set.length }), { seed, numRuns: 1 });
  const more = Array.from({ length: 400 }, (_name, at) => [`x${at}x${set[at % set.length]}`, `x${at}x`]).flat();
  const pick = (named: Named, taken: readonly string[] = []): string[] => {
    const isFree = (name: string): boolean =>
      scenario.processes.every(({ protocol }) => !reserved[protocol]?.[named]?.test(name));
    return [...shuffled!, ...more]
      .filter((name) => isFree(name) && !taken.includes(name))
      .slice(0, names[named].length)
      .sort();
  };
  // Nodes and words take turns at having the first choice.
  const word = pick('word', seed % 2 === 0 ? [] : pick('node'));
  return { node: pick('node', word), link: pick('link'), word };
}

/**
 * For each name one of letters alone, with as many bytes and in the same order: messages keep their sizes, and ties
 * their winners.
 */
function plainNames({ node, link, word }: Names, sizeOf: (name: string) => number): ReadonlyMap<string, string> {
  const letter = (number: number): string => String.fromCodePoint(65 + (number % 26));
  const all = [...new Set([...node, ...link, ...word])].sort();
  return new Map(
    all.map((name, at) => [name, `Q${letter(Math.floor(at / 26))}${letter(at)}`.padEnd(sizeOf(name), 'q')]),
  );
}

function withNames(
  scenario: Scenario,
  names: Names,
  spell = (name: string, _field?: string): string => name,
): Scenario {
  const before = namesIn(scenario);
  return renamed(scenario, registry, (name, named, field) => {
    const kind = named === 'word' && before.node.includes(name) ? 'node' : named;
    // The first number in a node's name is its place on Chord's ring, and its rank in an election.
    const place = kind === 'node' && runs(scenario, ['chord', 'bully', 'ring-election']) ? `${name}_` : '';
    return place + spell(names[kind][before[kind].indexOf(name)]!, field);
  });
}

/**
 * In the middle of the run a link is cut and a node crashes. Every third seed turns on one of the bugs that the checks
 * are there for.
 */
function disturbed(scenario: Scenario, seed: number): Scenario {
  const events = eventsOf(new Kernel({ ...setupOf(scenario, registry), folds: 'none' }), Infinity, EVENTS);
  const { nodes, links } = scenario.topology;
  const faults = faultsDuring(events, nodes[seed % nodes.length]!.id, links[seed % links.length]!.id);
  const bugs = registry
    .filter(({ protocol }) => scenario.processes.some((one) => one.protocol === protocol.name))
    .flatMap((entry) => entry.bugs);
  const bug = seed % 3 === 0 ? bugs[(seed / 3) % bugs.length]?.name : undefined;
  const interventions = [...scenario.interventions, ...faults];
  return { ...scenario, interventions, bugs: bug === undefined ? scenario.bugs : [bug] };
}

/** TCP lists its connections by `PEER:PORT`, which has another order where one name begins with another. */
const isCompared = (process: string | null): boolean => process !== 'tcp';

/** What the page is told of a run. Random draws are keyed by names: it takes those of the original scenario. */
function observed(scenario: Scenario, original: Scenario): Json[] {
  const kernel = new Kernel(setupOf(scenario, registry));
  const { world, folds, worldView } = kernel;
  const keyed = new Kernel(setupOf(original, registry)).world;
  for (const kind of ['nodes', 'links', 'processes'] as const) {
    for (const [at, record] of world[kind].entries()) Object.assign(record, { words: keyed[kind][at]!.words });
  }
  kernel.detail = { views: true, states: false };
  const seen: Json[] = [];
  for (let done = 0; done < EVENTS; done += 100) {
    for (const { time, node, process, input, effects, view } of eventsOf(kernel, scenario.horizon, 100)) {
      const said = effects.map((effect) =>
        effect.kind === 'note' ? effect : effect.kind === 'send' ? [effect.to, effect.bytes] : effect.kind,
      );
      seen.push({ time, node, input: input.kind, said, view: isCompared(process) ? (view ?? null) : null });
    }
    const panels = world.processes.flatMap(({ entry, state }) =>
      (state === undefined ? [] : entry.presenter.panels(state)).filter(() => isCompared(entry.protocol.name)),
    );
    const { violations, losses, halt } = world;
    seen.push({
      halt,
      violations,
      losses,
      metrics: folds.metricValues(world),
      panels,
      ...folds.chartReading(world, worldView),
    });
  }
  return seen;
}

/** Joined names have backslashes where plain ones need none. */
const unescaped = (text: string): string => text.replaceAll('\\', '');

/** The cut of a shortened text, with what is left of a plain name on either side. */
const CUT = /(?:Q[A-Z]{0,2}q*)?…(?:[A-Z]{0,2}q+|[A-Z]{1,2}\b)?/;

/** A plain name has a letter for each byte, so a text with plain names is cut no later: all that it shows must be found. */
function agreesWhereNotCut(found: string, plain: string, translate: (text: string) => string): boolean {
  if (plain === '…') return found === plain;
  const parts = plain.split(CUT).map((part) => unescaped(translate(part)).replace(/[$()*+.?[\]^{|}]/g, '\\$&'));
  return new RegExp(`^${parts.join('.+')}$`, 's').test(unescaped(found));
}

/** Fails where two values differ first. The texts of the second are read through `translate`. */
function expectSame(found: unknown, expected: unknown, translate: (text: string) => string, path = ''): void {
  if (typeof found === 'object' && typeof expected === 'object' && found && expected) {
    const [ours, theirs] = [Object.entries(found), Object.entries(expected)];
    for (const [at, [key, value]] of theirs.entries()) expectSame(ours[at]?.[1], value, translate, `${path}.${key}`);
    if (ours.length === theirs.length) return;
  }
  const wanted = typeof expected === 'string' ? translate(expected) : expected;
  if (Object.is(found, wanted)) return;
  const areTexts = typeof found === 'string' && typeof expected === 'string';
  if (areTexts && agreesWhereNotCut(found, expected, translate)) return;
  expect.fail(`${path} is ${JSON.stringify(found)}, expected ${JSON.stringify(wanted)}`);
}

/** Each node has a name of its own in every file for another program. */
function checkExports(setup: Setup, events: number): void {
  const [pcapng = '', har = '', shiviz = ''] = forms.map((form) =>
    new TextDecoder().decode(finish(captureOf(setup, events, form))),
  );
  const ids = setup.scenario.topology.nodes.map(({ id }) => id);
  expect(ids.filter((id) => !pcapng.includes(`${id}\0`))).toEqual([]);
  const { entries } = (JSON.parse(har) as { log: { entries: readonly { _from: string; _to: string }[] } }).log;
  expect(ids).toEqual(expect.arrayContaining(entries.flatMap(({ _from, _to }) => [_from, _to])));
  // ShiViz reads two lines an event, and wants each host to count its own events from 1.
  const counts = new Map<string, number>();
  for (const line of shiviz
    .split('\n')
    .slice(0, -1)
    .filter((_line, at) => at % 2 === 0)) {
    const [, host = '', clock = ''] = /^(\S+) (\{.*\})$/.exec(line) ?? [];
    counts.set(host, (counts.get(host) ?? 0) + 1);
    expect(lookUp(JSON.parse(clock) as JsonObject, host)).toBe(counts.get(host));
  }
}

test.each([
  ['to 北京, 上海…', 'to QAAqqq, QA…', true],
  ['…海 and 北京', '…Bqqq and QAAqqq', true],
  ['to 上海, 上海…', 'to QAAqqq, QA…', false],
  ['…海 and 上海', '…Bqqq and QAAqqq', false],
  ['…, 1, …', '…, 2, …', false],
])('the shortened texts "%s" and "%s" agree: %s', (found, plain, agree) => {
  expect(agreesWhereNotCut(found, plain, (text) => text.replace('QAAqqq', '北京'))).toBe(agree);
});

const cases = testedScenarios.flatMap((scenario) => {
  // From the id, so that a new scenario changes no other one's case.
  const [seed, set] = nameWords(scenario.id);
  return Array.from({ length: ROUNDS }, (_round, round) => ({
    id: scenario.id,
    scenario,
    seed: (seed % 1000) + round * 3,
    set: (set + round) % nameSets.length,
  }));
});

describe.each(cases)('$id with the names of set $set, seed $seed', ({ scenario, set, seed }) => {
  test('does, judges and shows what it does with plain names', () => {
    const original = disturbed(withoutHashing(scenario), seed);
    // JSON in a log or a message takes more bytes for these characters, and so more time.
    const hasControlPlane = scenario.processes.some(({ config }) => 'controlPlane' in config);
    const hasJson = runs(scenario, sizedAsJson) || hasControlPlane || scenario.id.startsWith('algorithm-');
    // HTTP escapes what brokers and stores do not, so beside these no plain name has the size of an escaped one.
    const isMixed = runs(scenario, ['service']) && runs(scenario, ['kafka', 'rabbitmq', 'mqtt', 'kv']);
    const usable = isMixed ? nameSets.flat().filter((name) => encodeURIComponent(name) === name) : nameSets[set]!;
    // LSAs are sent in the order of their keys, in which a leading space is escaped and so sorts elsewhere.
    const keepsOrder = (name: string): boolean => !runs(scenario, ['link-state']) || !name.startsWith(' ');
    const names = awkwardNames(
      scenario,
      usable.filter(keepsOrder).filter((name) => !hasJson || !/["\\\t\n]/.test(name)),
      seed,
    );
    const plain = plainNames(
      names,
      (name) => (runs(scenario, ['balance', 'service']) ? encodeURIComponent(name) : encodeUtf8(name)).length,
    );
    // The hash of a key decides its partition, and the names of topics decide the order of their partitions.
    const isHashed = (field = ''): boolean =>
      runs(scenario, ['kafka']) &&
      ['messageKeys', 'key', 'group.id', 'topic', 'output', 'name', 'publishes', 'subscribe'].includes(field);
    const awkward = new Map([...plain].map(([name, other]) => [other, name]));
    const translate = (text: string): string => text.replace(/Q[A-Z]{2}q*/g, (name) => awkward.get(name) ?? name);
    const withPlain = withNames(original, names, (name, field) => (isHashed(field) ? name : plain.get(name)!));
    const withAwkward = withNames(original, names);
    expect(namesIn(withPlain).node).not.toEqual(namesIn(withAwkward).node);
    const expected = observed(withPlain, original);
    expect(expected.length).toBeGreaterThan(EVENTS / 100);
    expectSame(observed(withAwkward, original), expected, translate);
  });

  test('is read from a file, explained, saved, opened again and exported', () => {
    const written = withNames(scenario, awkwardNames(scenario, nameSets[set]!, seed));
    const run = new Run('run', readScenario(JSON.parse(JSON.stringify(written)) as Json, registry), registry);
    expect(run.scenario).toEqual(written);
    const branch = run.branches[0]!;
    const last = eventsOf(new Kernel(branch.tape.setup), Infinity, 200).length - 1;
    const saved = finish(recordRun(run, branch, last));
    const opened = readRecording(JSON.parse(JSON.stringify(saved)) as Json, registry);
    expect(
      finish(new Run('again', opened.scenario, registry, undefined, opened).branches[0]!.tape.digest(last + 1)),
    ).toBe(saved.digest);
    expect(finish(new CausesReader(branch.tape).why(last, null)).happened.map(({ event }) => event.event)).toContain(
      last,
    );
    expect(branch.tape.head.halt).toBeNull();
    checkExports(branch.tape.setup, last + 1);
  });
});
