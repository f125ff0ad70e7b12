import type { NoteArgs } from '../../../../core/model/event.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { acknowledgeLate, arrive } from '../connection.ts';
import { draftOf } from '../draft.ts';
import { answer } from '../handshake.ts';
import { tcpDefaults } from '../settings.ts';
import type { Config, Connection, Draft, ConnectionEffects, Segment, Timer } from '../state.ts';

type Name = 'a' | 'b';
const other = (name: Name): Name => (name === 'a' ? 'b' : 'a');

/** Both ends of one connection, without a network: what one sends, the other gets, in turn. */
export class Ends {
  now: Nanoseconds = 0;
  readonly #config: Config;
  readonly #ends = new Map<Name, Connection>();
  #way: { readonly to: Name; readonly segment: Segment }[] = [];
  /** Who sent which flags. */
  readonly log: string[] = [];
  readonly timers = new Map<string, Nanoseconds>();

  constructor(config: Config = tcpDefaults) {
    this.#config = config;
  }

  outletOf(name: Name): ConnectionEffects {
    return {
      now: this.now,
      node: name,
      config: this.#config,
      reads: true,
      initial: 0,
      bug: () => false,
      emit: (segment) => {
        this.log.push(`${name} ${segment.flags}`);
        this.#way.push({ to: other(name), segment });
      },
      arm: (timer: Timer, delay) => this.timers.set(`${name} ${timer}`, delay),
      disarm: (timer: Timer) => this.timers.delete(`${name} ${timer}`),
      note: (_key: string, _args: NoteArgs) => {},
    };
  }

  /** `a` has asked; `b` listens. */
  open(a: Connection): void {
    this.#ends.set('a', a);
  }

  /** Both have asked. */
  join(a: Connection, b: Connection): void {
    this.#ends.set('a', a).set('b', b);
  }

  at(name: Name, work: (draft: Draft, outlet: ConnectionEffects) => void): void {
    const draft = draftOf(this.stateOf(name));
    work(draft, this.outletOf(name));
    this.#ends.set(name, draft);
  }

  both(work: (draft: Draft, outlet: ConnectionEffects) => void): void {
    this.at('a', work);
    this.at('b', work);
  }

  /** Delivers until nothing is under way; acknowledgements that wait are sent then. */
  settle(): void {
    for (let next = this.#way.shift(); next; next = this.#way.shift()) {
      const { to, segment } = next;
      if (this.#ends.has(to)) this.at(to, (draft, outlet) => arrive(draft, outlet, segment));
      else this.#ends.set(to, answer(this.outletOf(to), other(to), segment));
    }
    for (const name of ['a', 'b'] as const) {
      if (!this.timers.delete(`${name} acknowledge`)) continue;
      this.at(name, acknowledgeLate);
      this.settle();
    }
  }

  stateOf(name: Name): Connection {
    return this.#ends.get(name)!;
  }

  get phases(): readonly string[] {
    return [this.stateOf('a').phase, this.stateOf('b').phase];
  }
}
