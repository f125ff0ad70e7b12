// The compiler checks these tests: `npm run typecheck`.
import { describe, expectTypeOf, test } from 'vitest';
import type { CapturedBytes, MessageBytes, StreamBytes } from './bytes.ts';
import type { Invariant, Metric } from './invariant.ts';
import type { Presenter } from './presentation/appearance.ts';
import type { ChartFold } from './presentation/chart.ts';
import type { defineEntry, Protocol, ProtocolEntry } from './protocol.ts';

type Declared = { readonly rounds: { readonly type: 'integer'; readonly default: 3 } };
type Config = { readonly rounds: number };
type State = { readonly count: number };
type Ping = { readonly kind: 'Ping' };
type Message = Ping | { readonly kind: 'Pong' };
type Requests = { readonly go: { readonly times: { readonly type: 'integer' } } };
type Request = { readonly kind: 'go'; readonly times: number };
type Other = { readonly other: string };

type Definition = Parameters<typeof defineEntry<Declared, State, Message, 'tick', Requests>>[0];

describe('the definition of a protocol', () => {
  test('takes a view of its own state, messages and requests, and no other', () => {
    expectTypeOf<Presenter<State, Message, Request>>().toExtend<Definition['presenter']>();
    expectTypeOf<Presenter<Other, Message>>().not.toExtend<Definition['presenter']>();
    expectTypeOf<Presenter<State & Other, Message>>().not.toExtend<Definition['presenter']>();
    expectTypeOf<Presenter<State, Ping>>().not.toExtend<Definition['presenter']>();
    expectTypeOf<Presenter<State, Message, Other>>().not.toExtend<Definition['presenter']>();
  });

  test('takes bytes of its own messages, state and configuration, and no other', () => {
    expectTypeOf<MessageBytes<Message, State, Config>>().toExtend<Definition['bytes']>();
    expectTypeOf<MessageBytes<Message>>().toExtend<Definition['bytes']>();
    expectTypeOf<MessageBytes<Ping>>().not.toExtend<Definition['bytes']>();
    expectTypeOf<MessageBytes<Message, State & Other>>().not.toExtend<Definition['bytes']>();
    expectTypeOf<MessageBytes<Message, State, Config & Other>>().not.toExtend<Definition['bytes']>();
    expectTypeOf<StreamBytes<Ping>>().not.toExtend<Definition['bytes']>();
    expectTypeOf<CapturedBytes<Ping>>().not.toExtend<Definition['bytes']>();
  });

  test('takes a state machine that reads only declared settings and handles every declared request', () => {
    type Machine<C, R> = Protocol<C, State, Message, 'tick', R>;
    expectTypeOf<Machine<Config, Request>>().toExtend<Definition['protocol']>();
    expectTypeOf<Machine<Config & Other, Request>>().not.toExtend<Definition['protocol']>();
    expectTypeOf<Machine<{ readonly rounds: string }, Request>>().not.toExtend<Definition['protocol']>();
    expectTypeOf<Machine<Config, never>>().not.toExtend<Definition['protocol']>();
  });

  test('takes charts of its own configuration, and no other', () => {
    expectTypeOf<ChartFold<number, Config>[]>().toExtend<Definition['charts']>();
    expectTypeOf<ChartFold<number, { readonly rounds: string }>[]>().not.toExtend<Definition['charts']>();
  });

  test('is no entry of a registry until defineEntry has checked it', () => {
    expectTypeOf<Definition>().not.toExtend<ProtocolEntry>();
    expectTypeOf<Presenter<State, Message>>().not.toExtend<ProtocolEntry['presenter']>();
    expectTypeOf<ReturnType<typeof defineEntry>>().toEqualTypeOf<ProtocolEntry>();
  });
});

describe('a fold', () => {
  test('starts with, steps over and reads one type of value', () => {
    expectTypeOf<Metric<State>['initial']>().toEqualTypeOf<State>();
    expectTypeOf<Metric<State>['step']>().returns.toEqualTypeOf<State>();
    expectTypeOf<ChartFold<State>['read']>().parameter(0).toEqualTypeOf<State>();
    expectTypeOf<Invariant<State>['step']>().parameter(0).toEqualTypeOf<State>();
  });

  test('stands in one list with folds of other values', () => {
    expectTypeOf<(Metric<State> | Metric<number>)[]>().toExtend<readonly Metric[]>();
  });
});
