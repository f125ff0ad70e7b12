/** What an algorithm imports from `netsplit`. Its handlers are those of the built-in protocols; the rest has defaults. */
import type { Protocol, Self as ProcessSelf } from '../../../core/model/protocol.ts';
import type { ServedRequest } from '../../shared/layers/served-store.ts';

export { MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Nanoseconds, or a text with a unit: `'150ms'`. */
export type Duration = number | `${number}${'us' | 'ms' | 's' | 'min'}`;

/** One language, or English and Chinese. */
export type Words = string | { readonly en: string; readonly zh: string };

/** A setting's default. A text with a unit, such as `'150ms'`, makes a duration, which handlers get in nanoseconds. */
export type SettingValue = number | string | boolean | readonly (number | string)[];
export type DeclaredSettings = { readonly [name: string]: SettingValue };

// oxlint-disable-next-line typescript/no-explicit-any -- whoever writes only the types of state and messages need not type settings
export type Config = { readonly [name: string]: any };

/**
 * What a client of `scenario: { clients: N }` asks. `sequence` rises with each of a client's requests, and is the same
 * in a retry. `cas` writes `value` only where the key holds `expected`.
 */
export type ClientRequest = ServedRequest;

/** `value` is what the key held, for a `get` or a failed `cas`. `ok: false` says that the request had no effect. */
export type Answer = { readonly ok?: boolean; readonly value?: string | null | undefined };

/** The data of `self.apply`: each key's value, and each client's last answer. An empty store is `{}`. */
export type Store = {
  readonly values?: { readonly [key: string]: string | null };
  readonly sessions?: { readonly [client: string]: { readonly sequence: number; readonly answer: Answer } };
};

/** What a handler can know and do. */
export type Self<Message = unknown> = Pick<
  ProcessSelf<Config, Message, string>,
  'id' | 'peers' | 'links' | 'config' | 'now' | 'monotonic' | 'random' | 'bug' | 'send' | 'clearTimer'
> & {
  /** `peers` without this node. */
  readonly others: readonly string[];
  /** Sets or moves the named timer. A `background` timer, such as a heartbeat, does not keep the run from coming to rest. */
  setTimer(timer: string, delay: Duration, background?: boolean): void;
  /** Replaces what `start` gets as `disk` after a crash. */
  persist(disk: unknown, synced?: boolean): void;
  /** Says what happened, as the step's caption: a key of `texts` with the values of its slots, or the sentence itself. */
  note(key: string, args?: { readonly [slot: string]: unknown }): void;
  /** Carries a request out on a key-value store, and sends nothing. A retry gets the same answer, and has no second effect. */
  apply(store: Store, request: ClientRequest): { readonly store: Store; readonly answer: Answer };
  /** Answers a client, now or in a later step, from any node. */
  reply(request: ClientRequest, answer?: Answer): void;
  /** Tells a client to ask another node; with null, to try the next one after its timeout. */
  redirect(request: ClientRequest, to: string | null): void;
};

/** The state of each node that is up, by its id. */
export type States<State> = { readonly [node: string]: State };

/** True where all is well; false, or a sentence that says what is wrong. */
export type Check<State> = (states: States<State>, config: Config) => boolean | string;

export const roleColours = ['blue', 'orange', 'teal', 'violet'] as const;

type Cell = string | number | boolean | null | undefined | readonly (string | number)[];

type Handlers<State, Message, Request> = {
  /** @param disk what the node has last given to `self.persist`; undefined at the first start */
  // oxlint-disable-next-line typescript/no-explicit-any -- as for settings
  start(self: Self<Message>, config: Config, disk?: any): State;
  receive(self: Self<Message>, state: State, from: string, message: Message): State;
  expire?(self: Self<Message>, state: State, timer: string): State;
  /** A client's request, or whatever the scenario's `workload` asks. */
  request?(self: Self<Message>, state: State, request: Request): State;
  /** The node has noticed that one of `self.links` went down or came up. */
  linkChanged?(self: Self<Message>, state: State, link: string, up: boolean): State;
};

/** States and messages are JSON. A handler returns the next state, and never changes the one that it is given. */
export type ProtocolDefinition<State = Config, Message = Config, Request = ClientRequest> = Pick<
  Protocol<Config, State, Message, string, never>,
  'name'
> &
  Handlers<State, Message, Request> & {
    readonly settings?: DeclaredSettings;
    /** Checked after every event. */
    readonly invariants?: { readonly [name: string]: Check<State> };
    /** Once all faults are repaired, each must come true `within` a time, and stay true. */
    readonly eventually?: { readonly [name: string]: Check<State> };
    /** The time that `eventually` has after the last fault. Default: the length of the run, and at least 5 s. */
    readonly within?: Duration;
    /** Cases that some run should reach, such as a second leader. A hunt counts the seeds that do. */
    readonly sometimes?: { readonly [name: string]: (states: States<State>, config: Config) => boolean };
    readonly metrics?: { readonly [name: string]: (states: States<State>, config: Config) => number | null };
    /** Switches that `self.bug` reads, each with the rule that it breaks. */
    readonly bugs?: { readonly [name: string]: Words };
    /**
     * Sentences for `self.note`, with slots such as `{count}`; `{node}` is the node itself. Under the name of an
     * invariant, a metric, a setting, a role, an arrow or a table's heading: what the page calls it.
     */
    readonly texts?: { readonly [key: string]: Words };
    /** A few words beside the node. */
    label?(state: State): string | number | null;
    /** How the node is drawn: `leader`, `candidate`, `active`, `done`, or a key of `roles`. */
    role?(state: State): string | null;
    /** Further roles, each with its colour. */
    readonly roles?: { readonly [name: string]: (typeof roleColours)[number] };
    /** Arrows to other nodes, by their names: `{ parent: 'n1', fingers: ['n2', 'n4'] }`. */
    arrows?(state: State): { readonly [name: string]: string | readonly string[] | null | undefined } | null;
    /** Values beside the node: a vector, or a table with the keys as headings. */
    table?(state: State): readonly Cell[] | { readonly [heading: string]: Cell } | null;
    /** Bytes of a message. Default: the length of its JSON. */
    size?(message: Message): number;
    /** `tcp` delivers messages in order and sends lost ones again. Default: datagrams. */
    readonly transport?: 'tcp';
    /** How long only background timers must remain for the run to be at rest. Default: 1 s. */
    readonly settling?: Duration;
    /** The scenario in which the file runs by itself, in the short form: `{ nodes: 7, links: { shape: 'ring' } }`. */
    readonly scenario?: { readonly [key: string]: unknown };
  };

export function defineProtocol<State = Config, Message = Config, Request = ClientRequest>(
  definition: ProtocolDefinition<State, Message, Request>,
): ProtocolDefinition<State, Message, Request> {
  return definition;
}
