import { beforeEach, describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { Recorder } from '../testing/recorder.ts';
import { INITIAL_SEQUENCE, MAX_AGE, MAX_SEQUENCE } from './constants.ts';
import { checksumFunction } from './checksum.ts';
import { createLsa, lsaHeader } from './lsa.ts';
import { linkState } from './protocol.ts';
import { linkStateDefaults } from './settings.ts';
import { findLsaRecord } from './records.ts';
import { listedCount } from './retransmission.ts';
import type { Config, Copy, LinkDescription, Message, State, Timer } from './state.ts';

/** Router m with neighbours x and y, both fully adjacent; the LSAs come from a router z behind them. */
let self: Recorder<Config, Message, Timer>;
let state: State;

function receive(from: string, message: Message): void {
  state = linkState.receive(self, state, from, message, `m-${from}`);
}

beforeEach(() => {
  self = new Recorder<Config, Message, Timer>(
    'm',
    linkStateDefaults,
    ['x', 'y'].map((neighbour) => ({ link: `m-${neighbour}`, neighbour, cost: 1, up: true })),
  );
  state = linkState.start(self, self.config);
  for (const neighbour of ['x', 'y']) {
    receive(neighbour, { kind: 'Hello', neighbours: ['m'] });
    receive(neighbour, { kind: 'Database', headers: [], heard: false });
    receive(neighbour, { kind: 'DatabaseAck' });
  }
  self.now = 10 * SECOND;
  state = linkState.expire!(self, state, 'originate');
  acknowledgeAll();
  self.now = 20 * SECOND;
  self.takeSent();
  self.takeNotes();
});

/** Both neighbours acknowledge what m has sent. */
function acknowledgeAll(): void {
  const own = findLsaRecord(state.database, 'm')!.copy;
  for (const neighbour of ['x', 'y']) receive(neighbour, { kind: 'LinkStateAck', headers: [lsaHeader(own)] });
}

const toY: LinkDescription = { neighbour: 'y', link: 'y-z', cost: 7 };
const instance = (sequence: number, age = 1, links: readonly LinkDescription[] = [toY]): Copy => ({
  lsa: createLsa('z', sequence, links),
  age,
});
const update = (...lsas: Copy[]): Message => ({ kind: 'LinkStateUpdate', lsas });
const kinds = (): string[] => self.takeSent().map(({ to, message }) => `${message.kind} to ${to}`);
const held = (): number | undefined => findLsaRecord(state.database, 'z')?.copy.lsa.sequence;

test('an old Database packet begins the exchange anew, and the answer does not do the same to its sender', () => {
  receive('x', { kind: 'Database', headers: [], heard: false });
  const lists = self.takeSent().filter(({ message }) => message.kind === 'Database');
  expect(lists).toMatchObject([{ to: 'x', message: { heard: true } }]);
  receive('x', { kind: 'DatabaseAck' });
  receive('x', { kind: 'Database', headers: [], heard: true });
  expect(kinds()).not.toContain('Database to x');
});

describe('a received LSA (RFC 2328, section 13)', () => {
  test('(1) one whose checksum is wrong is dropped, and not acknowledged', () => {
    const copy = instance(5);
    receive('x', update({ ...copy, lsa: { ...copy.lsa, links: [{ ...toY, cost: 1 }] } }));
    expect(held()).toBeUndefined();
    expect(kinds()).toEqual([]);
    expect(self.takeNotes()).toContain('link-state.damaged');
  });

  test.each(['brief', 'full'] as const)(
    '(1) whichever single bit of its sequence number or of a cost is another one (%s exchange)',
    (databaseExchange) => {
      self.config = { ...self.config, databaseExchange };
      const lsa = createLsa('z', 5, [toY], {}, checksumFunction(self));
      for (let bit = 0; bit < 31; bit++) {
        receive('x', update({ lsa: { ...lsa, sequence: lsa.sequence ^ (1 << bit) }, age: 1 }));
      }
      for (let bit = 0; bit < 16; bit++) {
        receive('x', update({ lsa: { ...lsa, links: [{ ...toY, cost: toY.cost ^ (1 << bit) }] }, age: 1 }));
      }
      expect(held()).toBeUndefined();
      expect(self.takeNotes().filter((note) => note === 'link-state.damaged')).toHaveLength(31 + 16);
      receive('x', update({ lsa: { ...lsa }, age: 1 }));
      expect(held()).toBe(5);
    },
  );

  /** An LSA of a type that the simulator does not have. */
  const ofType = (type: string): Copy => ({
    lsa: createLsa('z', 5, [toY], { other: { type: type as 'network', about: 'z', by: 'z' } }),
    age: 1,
  });

  test('(2) one of an unknown type is dropped, and not acknowledged', () => {
    receive('x', update(ofType('opaque')));
    expect(held()).toBeUndefined();
    expect(kinds()).toEqual([]);
  });

  test('(3) an AS-external-LSA is dropped, as in a stub area: what lies beyond the network is not simulated', () => {
    receive('x', update(ofType('external'), instance(6)));
    expect(held()).toBe(6);
    expect(kinds()).toEqual(['LinkStateUpdate to y']);
  });

  test('(5) an LSA that is not in the database is (b) flooded out of all other interfaces, (d) installed, and (e) acknowledged', () => {
    receive('x', update(instance(5)));
    expect(held()).toBe(5);
    expect(kinds()).toEqual(['LinkStateUpdate to y']);
    expect(self.timers.get('ack:m-x')).toBe(self.now + SECOND);
    state = linkState.expire!(self, state, 'ack:m-x');
    expect(kinds()).toEqual(['LinkStateAck to x']);
  });

  test('13.3 (5): it is older by InfTransDelay, 1 s, on the next link', () => {
    receive('x', update(instance(5, 17)));
    const sent = self.takeSent()[0]?.message;
    expect(sent?.kind === 'LinkStateUpdate' && sent.lsas[0]?.age).toBe(18);
  });

  test('(5)(a) a newer instance that comes within MinLSArrival, 1 s, is dropped without an acknowledgement', () => {
    receive('x', update(instance(5)));
    kinds();
    self.now += 999 * MILLISECOND;
    receive('x', update(instance(6)));
    expect(held()).toBe(5);
    expect(kinds()).toEqual([]);
    expect(self.takeNotes()).toContain('link-state.early');
  });

  test('(5)(a) after MinLSArrival it is accepted', () => {
    receive('x', update(instance(5)));
    self.now += SECOND;
    receive('x', update(instance(6)));
    expect(held()).toBe(6);
  });

  test('(5)(c) a newer instance takes the older one off all retransmission lists', () => {
    receive('x', update(instance(5)));
    self.now += 2 * SECOND;
    kinds();
    receive('y', update(instance(6)));
    expect(kinds()).toEqual(['LinkStateUpdate to x']);
    expect(state.neighbours.map((neighbour) => listedCount(neighbour))).toEqual([1, 0]);
  });

  test('(7)(a) the same instance from a neighbour that we wait for is an implied acknowledgement', () => {
    receive('x', update(instance(5)));
    kinds();
    receive('y', update(instance(5)));
    expect(kinds()).toEqual([]);
    expect(state.neighbours.map((neighbour) => listedCount(neighbour))).toEqual([0, 0]);
    expect(self.timers.has('resend:m-y')).toBe(false);
  });

  test('(7)(b) the same instance from anybody else is acknowledged at once and flooded no further', () => {
    receive('x', update(instance(5)));
    kinds();
    receive('x', update(instance(5)));
    expect(kinds()).toEqual(['LinkStateAck to x']);
  });

  test('(8) an older instance is answered with the newer one', () => {
    receive('x', update(instance(5)));
    kinds();
    receive('x', update(instance(4)));
    expect(held()).toBe(5);
    const sent = self.takeSent();
    expect(
      sent.map(({ to, message }) => [to, message.kind === 'LinkStateUpdate' && message.lsas[0]?.lsa.sequence]),
    ).toEqual([['x', 5]]);
  });

  test('(4) one of age MaxAge that is not in the database is acknowledged and forgotten', () => {
    receive('x', update(instance(5, MAX_AGE)));
    expect(held()).toBeUndefined();
    expect(kinds()).toEqual(['LinkStateAck to x']);
  });

  test('13.1 and 14: one of age MaxAge takes the place of the same instance, is flooded, and forgotten when all have acknowledged', () => {
    receive('x', update(instance(5)));
    receive('y', { kind: 'LinkStateAck', headers: [lsaHeader({ ...instance(5), age: 2 })] });
    self.now += 2 * SECOND;
    kinds();
    receive('x', update(instance(5, MAX_AGE)));
    expect(kinds()).toEqual(['LinkStateUpdate to y']);
    expect(held()).toBe(5);
    // An acknowledgement that was meant for the instance before does not count (13.7).
    receive('y', { kind: 'LinkStateAck', headers: [lsaHeader({ ...instance(5), age: 2 })] });
    expect(held()).toBe(5);
    receive('y', { kind: 'LinkStateAck', headers: [lsaHeader({ ...instance(5), age: MAX_AGE })] });
    expect(held()).toBeUndefined();
  });

  test('(8) an older instance is ignored while the last of all sequence numbers is being flushed', () => {
    receive('x', update(instance(MAX_SEQUENCE)));
    self.now += 2 * SECOND;
    receive('x', update(instance(MAX_SEQUENCE, MAX_AGE)));
    kinds();
    receive('x', update(instance(INITIAL_SEQUENCE)));
    expect(kinds()).toEqual([]);
  });

  test('(5)(f) and 13.4: our own, newer than what we know of, makes us originate above it', () => {
    const stale: Copy = { lsa: createLsa('m', INITIAL_SEQUENCE + 41, []), age: 30 };
    receive('x', update(stale));
    expect(self.takeNotes()).toContain('link-state.own-newer');
    self.now = self.timers.get('originate')!;
    state = linkState.expire!(self, state, 'originate');
    expect(findLsaRecord(state.database, 'm')!.copy.lsa.sequence).toBe(INITIAL_SEQUENCE + 42);
  });

  test('13.3: LSAs that come in one update are flooded on in one update an interface', () => {
    const other: Copy = { lsa: createLsa('w', 1, [toY]), age: 1 };
    receive('x', update(instance(5), other));
    expect(
      self.takeSent().map(({ to, message }) => [to, message.kind === 'LinkStateUpdate' && message.lsas.length]),
    ).toEqual([['y', 2]]);
  });

  test('13.2: a refreshed one that says the same is flooded, but nothing is computed anew', () => {
    receive('x', update(instance(5)));
    self.now += 5 * SECOND;
    state = linkState.expire!(self, state, 'spf');
    self.timers.delete('spf');
    receive('x', update(instance(6)));
    expect(held()).toBe(6);
    expect(self.timers.has('spf')).toBe(false);
  });

  test('from a neighbour below Exchange an update is not taken', () => {
    receive('x', { kind: 'Hello', neighbours: [] });
    kinds();
    receive('x', update(instance(5)));
    expect(held()).toBeUndefined();
    expect(kinds()).toEqual([]);
  });
});

describe('retransmission (RFC 2328 13.6)', () => {
  test('an LSA is sent again every 5 s until it is acknowledged', () => {
    receive('x', update(instance(5)));
    kinds();
    for (let round = 0; round < 3; round++) {
      expect(self.timers.get('resend:m-y')).toBe(self.now + 5 * SECOND);
      self.now += 5 * SECOND;
      state = linkState.expire!(self, state, 'resend:m-y');
      expect(kinds()).toEqual(['LinkStateUpdate to y']);
    }
    receive('y', { kind: 'LinkStateAck', headers: [lsaHeader({ ...instance(5), age: 2 })] });
    expect(self.timers.has('resend:m-y')).toBe(false);
    expect(listedCount(state.neighbours[1]!)).toBe(0);
  });

  test('an acknowledgement of another instance does not count (13.7)', () => {
    receive('x', update(instance(5)));
    receive('y', { kind: 'LinkStateAck', headers: [lsaHeader({ ...instance(4), age: 2 })] });
    expect(listedCount(state.neighbours[1]!)).toBe(1);
  });

  test('what was sent later is not sent again early', () => {
    receive('x', update(instance(5)));
    self.now += 3 * SECOND;
    receive('x', update({ lsa: createLsa('w', 1, [toY]), age: 1 }));
    self.takeSent();
    self.now += 2 * SECOND;
    state = linkState.expire!(self, state, 'resend:m-y');
    const sent = self.takeSent();
    expect(
      sent.map(({ message }) => message.kind === 'LinkStateUpdate' && message.lsas.map(({ lsa }) => lsa.origin)),
    ).toEqual([['z']]);
    expect(self.timers.get('resend:m-y')).toBe(self.now + 3 * SECOND);
  });
});

describe('flooding in paces', () => {
  beforeEach(() => {
    self.config = { ...self.config, floodPacing: 33 * MILLISECOND };
  });

  test('LSAs for one interface are gathered into one update', () => {
    receive('x', update(instance(5)));
    receive('x', update({ lsa: createLsa('w', 1, [toY]), age: 1 }));
    expect(kinds()).toEqual([]);
    expect(self.timers.get('gather:m-y')).toBe(self.now + 33 * MILLISECOND);
    state = linkState.expire!(self, state, 'gather:m-y');
    expect(
      self.takeSent().map(({ to, message }) => [to, message.kind === 'LinkStateUpdate' && message.lsas.length]),
    ).toEqual([['y', 2]]);
    expect(self.timers.get('resend:m-y')).toBe(self.now + 5 * SECOND);
  });

  test('what the neighbour sends meanwhile is acknowledged, and no longer sent to it', () => {
    receive('x', update(instance(5)));
    receive('y', update(instance(5)));
    expect(self.timers.has('ack:m-y')).toBe(true);
    state = linkState.expire!(self, state, 'gather:m-y');
    expect(kinds()).toEqual([]);
    expect(self.timers.has('resend:m-y')).toBe(false);
  });
});

describe('while databases are exchanged (RFC 2328, sections 10 and 13)', () => {
  const headers = [lsaHeader(instance(5))];

  /** x has told m that it has z's LSA, and was asked for it. */
  beforeEach(() => {
    self = new Recorder<Config, Message, Timer>(
      'm',
      { ...linkStateDefaults, databaseExchange: 'full' },
      ['x', 'y'].map((neighbour) => ({ link: `m-${neighbour}`, neighbour, cost: 1, up: true })),
    );
    state = linkState.start(self, self.config);
    for (const neighbour of ['x', 'y']) {
      receive(neighbour, { kind: 'Hello', neighbours: ['m'] });
      receive(neighbour, {
        kind: 'DatabaseDescription',
        initial: true,
        more: true,
        master: true,
        sequence: 900,
        headers: [],
      });
      receive(neighbour, {
        kind: 'DatabaseDescription',
        initial: false,
        more: false,
        master: true,
        sequence: 901,
        headers,
      });
    }
    self.now = 10 * SECOND;
    asked = self.takeSent();
  });
  let asked: ReturnType<typeof self.takeSent>;
  const phases = (): string[] => state.neighbours.map(({ phase }) => phase);

  test('10.9: a neighbour is Full when all that was requested has come; 13.3 (1)(b): what one neighbour has sent, no other is asked for', () => {
    expect(asked.at(-1)).toMatchObject({ to: 'y', message: { kind: 'LinkStateRequest', origins: ['z'] } });
    expect(phases()).toEqual(['Loading', 'Loading']);
    receive('x', update(instance(5)));
    expect(phases()).toEqual(['Full', 'Full']);
    expect(held()).toBe(5);
    // y told that it has the same instance: it is not sent to it.
    expect(kinds()).toEqual([]);
  });

  test('(5)(a) what was requested may be followed by a newer instance within MinLSArrival, and that one may not', () => {
    receive('x', update(instance(5)));
    receive('x', update(instance(6)));
    expect(held()).toBe(6);
    receive('x', update(instance(7)));
    expect(held()).toBe(6);
  });

  test('13.3 (1)(b): an instance older than what a neighbour has is not flooded to it, and a newer one is', () => {
    receive('x', update(instance(4)));
    expect(phases()).toEqual(['Loading', 'Loading']);
    expect(kinds()).toEqual([]);
    self.now += 2 * SECOND;
    receive('x', update(instance(6)));
    expect(phases()).toEqual(['Full', 'Full']);
    expect(kinds()).toEqual(['LinkStateUpdate to y']);
  });

  test('(6) what was requested and is not newer than our copy shows that the exchange went wrong: it begins anew', () => {
    receive('x', update(instance(4)));
    kinds();
    receive('x', update(instance(3)));
    expect(phases()).toEqual(['ExStart', 'Loading']);
    expect(self.takeSent()).toMatchObject([{ to: 'x', message: { kind: 'DatabaseDescription', initial: true } }]);
  });

  test('(4) one of age MaxAge is installed and flooded, although it was not in the database', () => {
    receive('x', update(instance(6, MAX_AGE)));
    expect(kinds()).toContain('LinkStateUpdate to y');
  });

  test('10.7: a request for an LSA that we do not have shows that the exchange went wrong', () => {
    receive('x', { kind: 'LinkStateRequest', origins: ['nobody'] });
    expect(phases()).toEqual(['ExStart', 'Loading']);
  });

  test('10.9: an LSA that does not come is requested again after 5 s', () => {
    expect(self.timers.get('request:m-x')).toBe(5 * SECOND);
    state = linkState.expire!(self, state, 'request:m-x');
    expect(self.takeSent()).toMatchObject([{ to: 'x', message: { kind: 'LinkStateRequest', origins: ['z'] } }]);
  });
});
