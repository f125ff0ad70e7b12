// One sentence and one line of arithmetic for every kind of event.
import { describe as group, expect, test } from 'vitest';
import type { EventChunk } from '../../../workers/service/contract.ts';
import { shownArgs, type Effect, type Input, type TapeEvent } from '../../../workers/core/model/event.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { DropReason } from '../../../workers/core/model/packet.ts';
import { defaultDirection, DEFAULT_DETECTION, type LinkSpec } from '../../../workers/core/model/topology.ts';
import type { Frame } from '../../run/state/types.ts';
import { eagerTexts, importDeferredTexts, importProtocolTexts } from '../../base/i18n/catalogue.ts';
import { importAllTexts } from '../../base/testing/texts.ts';
import { listSlots } from '../../../workers/core/model/presentation/template.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Sentence } from '../../run/interventions/sentences.ts';
import { describe, describeNext, type CaptionContext } from './describe.ts';

const slotsOf = (wording: string) => [...new Set(listSlots(wording).map(({ slot }) => slot))];

const chinese = await importAllTexts('zh');
const protocols = ['link-state', 'dijkstra', 'probe'];
const english = {
  ...eagerTexts,
  ...(await importDeferredTexts('en')),
  ...(await importProtocolTexts('en', protocols)),
};

const link: LinkSpec = {
  id: 'a-b',
  ends: ['a', 'b'],
  directions: [{ ...defaultDirection, loss: 0.1 }, defaultDirection],
  detection: DEFAULT_DETECTION,
};
const flight = {
  link: 'a-b',
  from: 'a',
  to: 'b',
  queuedAt: 0,
  transmitStart: 0,
  transmitEnd: 1_000_000,
  arrive: 5_000_000,
};
const sent: Effect = { kind: 'send', packet: 'a.1', to: 'b', link: 'a-b', bytes: 76, message: { kind: 'LSA' }, flight };

function event(number: number, input: Input, rest: Partial<TapeEvent> = {}): TapeEvent {
  return {
    event: number,
    time: number * 1_000_000,
    cause: null,
    node: 'a',
    process: 'link-state',
    input,
    effects: [],
    ...rest,
  };
}

const first = event(0, { kind: 'start', reason: 'boot' }, { effects: [sent] });
const chunk: EventChunk = {
  run: 'r',
  branch: 0,
  watch: null,
  nextTime: null,
  panels: [],
  opening: { event: -1, time: 0, nodes: [], links: [], flights: [], panels: [] },
  events: [first],
};
const frame: Frame = {
  playhead: { event: 2, time: 2_000_000 },
  topology: 0,
  nodes: [],
  torn: [],
  current: null,
  panels: [],
  links: [{ spec: link, state: { cut: [0.5, 0.5], directions: link.directions } }],
  flights: [{ packet: 'a.1', process: 'link-state', to: 'b', bytes: 76, message: { kind: 'LSA' }, flight, sent: 0 }],
};
const scene: CaptionContext = {
  chunk,
  frame,
  ttl: 64,
  who: ({ id }) => (id === 'scripted' ? 'scenario' : 'you'),
  label: ({ key, args }) => translate(key, args),
};

const reasons: { readonly [Reason in DropReason]: true } = {
  loss: true,
  cut: true,
  queue: true,
  'no-route': true,
  ttl: true,
  'receiver-down': true,
  'sender-down': true,
  'no-process': true,
  removed: true,
  connection: true,
  hand: true,
  checksum: true,
};

const actions: { readonly [Kind in Intervention['kind']]: Extract<Intervention, { kind: Kind }> } = {
  cut: { kind: 'cut', link: 'a-b' },
  restore: { kind: 'restore', link: 'a-b' },
  partition: { kind: 'partition', cuts: [{ link: 'a-b' }, { link: 'b-c' }] },
  heal: { kind: 'heal', links: ['a-b', 'b-c'] },
  'set-link': { kind: 'set-link', link: 'a-b', set: { cost: 7, loss: 0.25 } },
  crash: { kind: 'crash', node: 'a' },
  pause: { kind: 'pause', node: 'a', for: 1_000_000 },
  resume: { kind: 'resume', node: 'a' },
  restart: { kind: 'restart', node: 'a' },
  stop: { kind: 'stop', node: 'a' },
  'set-clock': { kind: 'set-clock', node: 'a', offset: -200_000_000, drift: 500 },
  drop: { kind: 'drop', packet: 'a.1' },
  delay: { kind: 'delay', packet: 'a.1', by: 2_000_000 },
  hold: { kind: 'hold', packet: 'a.1' },
  release: { kind: 'release', packet: 'a.1' },
  duplicate: { kind: 'duplicate', packet: 'a.1' },
  change: { kind: 'change', packet: 'a.1', message: { kind: 'LSA' } },
  damage: { kind: 'damage', packet: 'a.1', offset: 40, bytes: 'ff' },
  'drop-next': { kind: 'drop-next', message: { kind: 'Accept' } },
  'set-breakpoint': { kind: 'set-breakpoint', filter: 'ip.dst == 10.0.0.2' },
  'clear-breakpoint': { kind: 'clear-breakpoint', filter: 'ip.dst == 10.0.0.2' },
  'add-node': { kind: 'add-node', node: { id: 'c', label: 'C' } },
  'remove-node': { kind: 'remove-node', node: 'a' },
  'add-link': { kind: 'add-link', link },
  'remove-link': { kind: 'remove-link', link: 'a-b' },
  redraw: {
    kind: 'redraw',
    changes: [
      { kind: 'remove-link', link: 'a-b' },
      { kind: 'add-link', link },
    ],
  },
  request: { kind: 'request', node: 'a', process: 'link-state', request: { get: 'x' } },
  configure: { kind: 'configure', process: 'link-state', set: { helloInterval: 5 } },
};

function intervention(action: Intervention, applied = true): Input {
  return { kind: 'intervention', intervention: { id: 'i1', at: { time: 0, done: 0, order: 0 }, do: action }, applied };
}

const inputs: { readonly [Kind in Input['kind']]: readonly Input[] } = {
  supervise: [
    { kind: 'supervise', action: 'stop' },
    { kind: 'supervise', action: 'restart' },
  ],
  start: [
    { kind: 'start', reason: 'boot' },
    { kind: 'start', reason: 'restart' },
  ],
  receive: [
    {
      kind: 'receive',
      packet: 'a.1',
      from: 'b',
      link: 'a-b',
      message: { kind: 'LSA' },
      bytes: 76,
      queueing: 1_000_000,
      transmission: 2_000_000,
      propagation: 4_000_000,
    },
    {
      kind: 'receive',
      packet: 'a.1',
      from: 'a',
      link: null,
      message: 'ping',
      bytes: 0,
      queueing: 0,
      transmission: 0,
      propagation: 0,
    },
  ],
  timer: [{ kind: 'timer', timer: 'hello' }],
  request: [{ kind: 'request', request: { get: 'x' } }],
  told: [{ kind: 'told', layer: 'config', data: { helloInterval: 5 } }],
  stop: [{ kind: 'stop' }],
  wait: (['message', 'timer', 'other'] as const).map((what) => ({ kind: 'wait', what })),
  resume: [{ kind: 'resume' }],
  exit: [
    { kind: 'exit', killed: false },
    { kind: 'exit', killed: true },
  ],
  link: [
    { kind: 'link', link: 'a-b', up: true, cost: 1 },
    { kind: 'link', link: 'a-b', up: false, cost: 1 },
  ],
  hop: [{ kind: 'hop', packet: 'a.1', from: 'a', to: 'b', ttl: 63 }],
  drop: (Object.keys(reasons) as DropReason[]).map((reason) => ({
    kind: 'drop',
    packet: 'a.1',
    reason,
    to: 'b',
    link: 'a-b',
    position: 0.5,
  })),
  intervention: [
    ...Object.values(actions).map((action) => intervention(action)),
    intervention({ kind: 'cut', link: 'a-b', from: 'a' }),
    intervention({ kind: 'set-clock', node: 'a', drift: -1_000_000 }),
    intervention({ kind: 'set-clock', node: 'a', drift: 0 }),
    intervention({ kind: 'crash', node: 'a', disk: 'lost' }),
    intervention({ kind: 'crash', node: 'a', disk: 'synced' }),
    intervention(actions.crash, false),
  ],
};

const every = Object.values(inputs).flat();
const titled = every.map((input, index) => [`${input.kind} ${index}`, input] as const);

/** Texts of a line in both languages, and the slots that nothing fills. */
function written({ key, args }: Sentence): {
  readonly texts: readonly (string | undefined)[];
  readonly unfilled: readonly string[];
} {
  const plural = 'count' in args ? '_other' : '';
  const texts = [english, chinese].map((language) => language[key] ?? language[`${key}${plural}`]);
  return {
    texts,
    unfilled: texts.flatMap((text) =>
      text === undefined ? [] : slotsOf(text).filter((slot) => args[slot] === undefined),
    ),
  };
}

group('every kind of event', () => {
  test.each(titled)('%s has a sentence, filled, in both languages', (_, input) => {
    const { sentence, why } = describe(event(3, input, { cause: 0 }), scene);
    for (const line of why ? [sentence, why] : [sentence]) {
      expect(written(line).texts).not.toContain(undefined);
      expect(written(line).unfilled).toEqual([]);
    }
  });

  test.each(titled)('%s can be announced as the next one', (_, input) => {
    const line = describeNext(event(3, input, { cause: 2 }), scene);
    expect(written(line).texts).not.toContain(undefined);
    expect(written(line).unfilled).toEqual([]);
  });
});

test('a timer says what it is for, where its protocol has written that', () => {
  const effects = [{ kind: 'routes', changed: 1 }] as const;
  const next = describeNext(event(3, { kind: 'timer', timer: 'spf' }, { effects }), scene);
  expect(translate(next.key, next.args)).toBe('a computes its shortest paths');
  const watching = describeNext(event(3, { kind: 'timer', timer: 'dead:a-b' }, { effects }), scene);
  expect(translate(watching.key, watching.args)).toBe('a checks whether a neighbour’s Hellos still come');
  const unwritten = describeNext(event(3, { kind: 'timer', timer: 'x' }), scene);
  expect(translate(unwritten.key, unwritten.args)).toBe('a timer of a expires');
});

test('a timer that will find nothing to do does not announce its purpose', () => {
  const idle = describeNext(event(3, { kind: 'timer', timer: 'spf' }), scene);
  expect(translate(idle.key, idle.args)).toBe('a timer of a expires');
});

function said(input: Input, rest: Partial<TapeEvent> = {}): { readonly sentence: string; readonly why: string | null } {
  const { sentence, why } = describe(event(3, input, rest), scene);
  return { sentence: translate(sentence.key, sentence.args), why: why && translate(why.key, why.args) };
}

group('the arithmetic', () => {
  test('of a receipt adds up the three parts of its delay', () => {
    const [input] = inputs.receive;
    expect(said(input!).why).toBe('delay = queueing 1 ms + transmission 2 ms + propagation 4 ms = 7 ms');
  });

  test('of a timer is when it was set, and how long it ran', () => {
    expect(said({ kind: 'timer', timer: 'hello' }, { cause: 0 }).why).toBe(
      'timer “hello” = set at 0.0000 s + 3 ms = 0.0030 s',
    );
  });

  test('of a cut counts the packets that have not passed it', () => {
    expect(said(intervention(actions.cut)).why).toBe('packets on the way there = 1; still before the cut: 1');
  });

  test('of a loss is the share that the link loses', () => {
    expect(said({ kind: 'drop', packet: 'a.1', reason: 'loss', to: 'b', link: 'a-b', position: 0.25 }).why).toBe(
      'loss = 10% of all packets; this one got 25% of the way',
    );
  });
});

group('who did it', () => {
  test('is you, or the scenario where it belongs to that', () => {
    expect(said(intervention(actions.crash)).sentence).toMatch(/^You crashed a:.* gone\.$/);
    const scripted: Input = {
      kind: 'intervention',
      intervention: { id: 'scripted', at: { time: 0, done: 0, order: 0 }, do: actions.crash },
      applied: true,
    };
    expect(said(scripted).sentence).toBe('The scenario crashed a: what it held in memory is gone.');
  });

  test('does not matter where it had no effect', () => {
    expect(said(intervention(actions.crash, false)).sentence).toBe(
      '“Crash a” has no effect here: its target is gone, or already in that state.',
    );
  });
});

test('a carrier event that an administrator caused tells the new cost', () => {
  const cause = event(0, intervention(actions['set-link']));
  const withCause: CaptionContext = { ...scene, chunk: { ...chunk, events: [cause] } };
  const { sentence } = describe(event(1, { kind: 'link', link: 'a-b', up: true, cost: 7 }, { cause: 0 }), withCause);
  expect(translate(sentence.key, sentence.args)).toBe('a is told that a-b now costs 7.');
});

test('a note of the protocol goes before what is said of the input, and the heaviest note before the others', () => {
  const notes: Effect[] = [
    { kind: 'note', key: 'dijkstra.keep', args: { via: 'a', to: 'b', distanceVia: 1, cost: 2, distance: 3, was: 2 } },
    {
      kind: 'note',
      key: 'dijkstra.settle',
      args: { node: 'b', source: 'a', distance: 3, settled: 2, nodes: 5, queued: 1, edges: 2 },
    },
  ];
  expect(describe(event(3, { kind: 'timer', timer: 'step' }, { effects: notes }), scene).sentence.key).toBe(
    'dijkstra.settle.sentence',
  );
});

group('a lost message', () => {
  test('is said to reach a receiver that is down, whether or not its link is known', () => {
    const input: Input = { kind: 'drop', packet: 'a.1', reason: 'receiver-down', to: 'b' };
    expect(said(input, { node: 'b' }).sentence).toBe('“LSA” reaches b, which is down, and is lost.');
    expect(said(input, { node: 'c' }).sentence).toBe('“LSA” for b is lost, because a node on its path is down.');
  });

  test('of which only the id is known is called a packet', () => {
    const next = describeNext(event(3, { kind: 'drop', packet: 'a.103', reason: 'connection', to: 'b' }), scene);
    expect(translate(next.key, next.args)).toBe('“Packet a.103” is lost');
  });
});

test('a message is called as in the legend, not as on the wire', () => {
  const [receipt] = inputs.receive;
  const update = { ...receipt, message: { kind: 'LinkStateUpdate' } } as Input;
  expect(said(update).sentence).toMatch(/^a receives “Route update” from/);
  const next = describeNext(event(3, update), scene);
  expect(translate(next.key, next.args)).toBe('“Route update” reaches a');
});

test('a note may give a slot a value that is only shown', () => {
  expect(shownArgs({ request: 470, requestShown: 'users/235', attempt: 1 })).toMatchObject({
    request: 'users/235',
    attempt: 1,
  });
});

test('a switch forwards without a word of the TTL', () => {
  const hop = event(1, { kind: 'hop', packet: 'a.1', from: 'b', to: 'c', ttl: 63 });
  const at = (glyph: string) => {
    const processes = [{ process: 'link-state', view: { glyph, numbers: {} } }];
    const nodes = [{ spec: { id: 'a', label: 'A' }, up: true, processes }];
    return describe(hop, { ...scene, frame: { ...frame, nodes } });
  };
  expect(at('segment')).toMatchObject({ sentence: { key: 'link-state.hop.segment' }, why: null });
  expect(at('router').why?.key).toBe('caption.hop.why');
});

test.each<[Intervention, string]>([
  [{ kind: 'add-node', node: { id: 'c', label: 'c' }, like: 'b' }, 'a learns of the change “Add c”'],
  [{ kind: 'remove-node', node: 'b', leaves: true }, 'a learns of the change “Remove b”'],
  [actions.configure, 'a is given new settings'],
])('a node that is told of %j has the caption: %s', (action, words) => {
  const after = { ...scene, chunk: { ...chunk, events: [event(0, intervention(action))] } };
  const told = event(1, inputs.told[0]!, { cause: 0 });
  expect(scene.label(describe(told, after).sentence)).toContain(words);
  expect(scene.label(describeNext(told, after))).toBe(words);
});
