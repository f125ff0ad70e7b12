// What protocols and the network say: found by the names of the files, so that a new family is checked from its first
// text on.
import { describe, expect, test } from 'vitest';
import { filesUnder, isTest } from '../dev/testing/sources.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { builtinScenarios, registry } from './registry.ts';

type Texts = { readonly [key: string]: string };
const english: Texts = Object.assign(
  {},
  ...Object.values(
    import.meta.glob(['./**/text.en.ts', '../core/kernel/text.en.ts'], { eager: true, import: 'texts' }),
  ),
);
const chinese: Texts = Object.assign(
  {},
  ...Object.values(
    import.meta.glob(['./**/text.zh.ts', '../core/kernel/text.zh.ts'], { eager: true, import: 'texts' }),
  ),
);

const slotsOf = (template: string): string[] =>
  [...new Set([...template.matchAll(/\{(\w+)\}/g)].map((match) => match[1]!))].sort();
const plain = (template: string): string => template.replace(/<\/?[nhvb]>/g, '');
/** A plural's forms are one text: Chinese has one form only. */
const oneText = (key: string): string => key.replace(/_(one|other)$/, '');
/** An algorithm in code has its texts in its definition. */
const inDefinitions = new Set(registry.flatMap(({ texts }) => Object.keys(texts?.en ?? {})));
const has = (key: string): boolean => key in english || `${key}_other` in english || inDefinitions.has(key);

describe('the notes of all protocols', () => {
  const notes = registry.flatMap(({ presenter }) => Object.entries(presenter.notes));

  test('have a sentence in both languages, and the same lines in both', () => {
    const wanting = notes.filter(
      ([key]) =>
        !(`${key}.sentence` in english && `${key}.sentence` in chinese) ||
        `${key}.why` in english !== `${key}.why` in chinese,
    );
    expect(wanting.map(([key]) => key)).toEqual([]);
  });

  test('fill every slot of their texts', () => {
    const unfilled = notes.flatMap(([key, { slots, forms = {} }]) =>
      [['', []] as const, ...Object.entries(forms).map(([form, more]) => [`_${form}`, more] as const)].flatMap(
        ([form, more]) =>
          ['sentence', 'why', 'soon'].flatMap((part) =>
            [english, chinese].flatMap((texts) =>
              slotsOf(texts[`${key}.${part}${form}`] ?? '')
                .filter((slot) => ![...slots, ...more].includes(slot))
                .map((slot) => `${key}.${part}${form}: ${slot}`),
            ),
          ),
      ),
    );
    expect(unfilled).toEqual([]);
  });

  test('have texts for each of their forms, and for no others', () => {
    const wrong = notes.filter(([key, { forms = {} }]) => {
      const written = Object.keys(english).flatMap((name) =>
        name.startsWith(`${key}.sentence_`) || name.startsWith(`${key}.why_`)
          ? [name.slice(name.indexOf('_') + 1)]
          : [],
      );
      return [...new Set(written)].sort().join() !== Object.keys(forms).sort().join();
    });
    expect(wrong.map(([key]) => key)).toEqual([]);
  });

  test('are at most 110 characters long, and not so short as to say nothing', () => {
    // The note of an algorithm with the public interface is its author's sentence and nothing else.
    const lengths = notes
      .filter(([key]) => key !== 'own.note')
      .map(([key]) => [key, plain(english[`${key}.sentence`] ?? '').replace(/\{\w+\}/g, '').length] as const);
    expect(lengths.filter(([, length]) => length > 110 || length <= 15)).toEqual([]);
  });

  test('weigh 0 to 100', () => {
    expect(notes.filter(([, { weight }]) => !(weight >= 0 && weight <= 100))).toEqual([]);
  });
});

describe('all texts', () => {
  test('exist in both languages', () => {
    const keysOf = (texts: Texts): string[] => [...new Set(Object.keys(texts).map(oneText))].sort();
    expect(keysOf(chinese)).toEqual(keysOf(english));
  });

  test('have the same slots in both languages, and words of their own language', () => {
    const wrong = Object.entries(english).filter(([key, text]) => {
      const other = chinese[key] ?? chinese[`${oneText(key)}_other`] ?? '';
      const worded = /[A-Za-z]{2}/.test(plain(text).replace(/\{\w+\}/g, ''));
      return (
        (slotsOf(other).join() !== slotsOf(text).join() && other !== '{zh}') ||
        /\p{Script=Han}/u.test(text) ||
        (worded && !/\p{Script=Han}/u.test(other))
      );
    });
    expect(wrong.map(([key]) => key)).toEqual([]);
  });

  test('have full-width punctuation beside Chinese, and a space between Han and Latin', () => {
    const wrong = Object.entries(chinese).filter(([, text]) =>
      /\p{Script=Han}[,;:?!]|[,;?!]\p{Script=Han}|\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u.test(
        plain(text),
      ),
    );
    expect(wrong.map(([key]) => key)).toEqual([]);
  });
});

describe('there are words for', () => {
  test('every key that a protocol names: titles and columns of panels and charts, fields, warnings', () => {
    const spaces = new Set(Object.keys(english).map((key) => key.split('.')[0]));
    const code = filesUnder('workers/protocols', /\.ts$/).filter(
      ({ path }) => !isTest(path) && !/(text\.\w+|sliders|key-steps(\/\w+)?)\.ts$/.test(path),
    );
    // The first argument of `lineChart` is the chart's name, which is no key.
    const named = code.flatMap(({ path, text }) =>
      [...text.matchAll(/(?<!lineChart\()'([a-z][\w-]*(?:\.[\w-]+)+)'/g)].map((match) => ({ path, key: match[1]! })),
    );
    expect(named.length).toBeGreaterThan(100);
    const names = new Set(
      registry
        .flatMap(({ settings }) => Object.entries(settings))
        .flatMap(([name, setting]) => [name, ...('fields' in setting ? Object.keys(setting.fields) : [])]),
    );
    // Notes and invariants have texts of which their keys are a part.
    const worded = (key: string): boolean => has(key) || has(`${key}.sentence`) || has(`invariant.${key}`);
    const wanting = named.filter(({ key }) => spaces.has(key.split('.')[0]) && !worded(key) && !names.has(key));
    expect(wanting.map(({ path, key }) => `${path}: ${key}`)).toEqual([]);
  });

  test('every invariant, metric, rule and role', () => {
    const keys = registry.flatMap(({ invariants, metrics, bugs, presenter }) => [
      ...bugs.map(({ name }) => `rule.${name}`),
      ...invariants.flatMap(({ name }) => [`invariant.${name}`, `invariant.${name}.broken`]),
      ...metrics.map(({ name }) => `metric.${name}`),
      ...Object.keys(presenter.roles ?? {}).map((role) => `role.${role}`),
      ...(presenter.asks ?? []).flatMap(({ id, fields }) => [
        `ask.${id}`,
        ...fields.map(({ name }) => `ask.field.${name}`),
      ]),
    ]);
    expect(keys.filter((key) => !has(key))).toEqual([]);
  });

  test('every parameter of a scenario: a setting in a group is called by its name, any other also by its protocol', () => {
    const settingsOf = new Map(registry.map(({ protocol, settings }) => [protocol.name, settings]));
    const keys = builtinScenarios.flatMap(({ parameters }) =>
      parameters.flatMap(({ sets: [goes] }) =>
        goes
          ? [
              settingsOf.get(goes.protocol)?.[goes.config]?.group === undefined
                ? `setting.${goes.protocol}.${goes.config}`
                : `setting.${goes.config}`,
            ]
          : [],
      ),
    );
    expect([...new Set(keys)].filter((key) => !has(key))).toEqual([]);
  });

  test('every setting that can be changed while a run plays, its choices, and the groups in which settings stand', () => {
    const keys = registry.flatMap(({ settings }) =>
      Object.entries(settings).flatMap(([name, { live, group, ...shape }]) => [
        ...(live
          ? [
              `setting.${name}`,
              ...('choices' in shape ? (shape.choices ?? []).map((choice) => `setting.${name}.${choice}`) : []),
            ]
          : []),
        ...(live?.groups ?? []).map(({ id }) => `setting.${name}.group.${id}`),
        ...(group === undefined || group === 'first' ? [] : [`setting.group.${group}`]),
      ]),
    );
    expect(keys.filter((key) => !has(key))).toEqual([]);
  });
});

test('every check says what has happened where it fails', () => {
  const names = registry.flatMap(({ invariants }) => invariants.map(({ name }) => name));
  expect(names.filter((name) => !has(`invariant.${name}.violated`))).toEqual([]);
});

describe('what a title names is in the run', () => {
  const protocolsByName: { readonly [name: string]: readonly string[] } = {
    OSPF: ['link-state'],
    RIP: ['distance-vector'],
    BGP: ['path-vector'],
    Dijkstra: ['dijkstra'],
    Raft: ['raft'],
    'Multi-Paxos': ['multi-paxos'],
    Paxos: ['paxos', 'multi-paxos'],
    Viewstamped: ['viewstamped'],
    TCP: ['tcp'],
    TLS: ['tls'],
    QUIC: ['quic'],
    HTTP: ['http'],
    gRPC: ['grpc', 'calls'],
    Kafka: ['kafka'],
    RabbitMQ: ['rabbitmq'],
    MQTT: ['mqtt'],
    ZeroMQ: ['zeromq'],
    ZooKeeper: ['zookeeper'],
    Consul: ['consul'],
    Gossip: ['gossip'],
    BitTorrent: ['bittorrent'],
    Maelstrom: ['maelstrom'],
  };
  const cases = builtinScenarios.map((scenario) => {
    const { beside } = scenario.opening;
    const runs = beside ? [scenario, applySettings(scenario, { set: beside }, registry)] : [scenario];
    return { id: scenario.id, text: scenario.text, runs };
  });

  test('a protocol', () => {
    const absent = cases.flatMap(({ id, text, runs }) => {
      const running = runs.flatMap(({ processes }) => processes.map(({ protocol }) => protocol));
      return Object.entries(protocolsByName)
        .filter(([name]) => `${text.en.title} ${text.zh.title}`.includes(name))
        .filter(([, protocols]) => !protocols.some((protocol) => running.includes(protocol)))
        .map(([name]) => `${id}: ${name}`);
    });
    expect(absent).toEqual([]);
  });

  /** "Weighted round-robin" names no plain round-robin: a name may be part of that of a choice in use. */
  test.each([
    ['en', english],
    ['zh', chinese],
  ] as const)('a choice of a setting, in the subject before the colon (%s)', (language, texts) => {
    const absent = cases.flatMap(({ id, text, runs }) => {
      const subject = text[language].title.split(/[:：]/)[0]!.toLowerCase();
      return runs[0]!.parameters.flatMap(({ name, choices = [] }) => {
        const nameOf = (choice: unknown) => texts[`setting.${name}.${String(choice)}`]?.toLowerCase() ?? '';
        const used = runs.map(({ parameters }) => nameOf(parameters.find((each) => each.name === name)?.default));
        const named = choices.map(nameOf).filter((choice) => choice !== '' && subject.includes(choice));
        return named
          .filter((choice) => !used.some((each) => each.includes(choice)))
          .map((choice) => `${id}: ${choice}`);
      });
    });
    expect(absent).toEqual([]);
  });
});
