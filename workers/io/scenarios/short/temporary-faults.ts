/** The key `for` of a fault: after that time, a second event takes the fault back. */
import type { Intervention } from '../../../core/model/intervention.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { Context } from './events.ts';
import { pathName, picked, type Path } from './reader.ts';
import { getOrInsert } from '../../../core/util/map.ts';

/** `pause` has `for` in the full form too. */
export const TEMPORARY_KINDS = ['crash', 'stop', 'cut', 'partition', 'set-link', 'set-clock', 'configure', 'hold'];

type Of<Kind> = Extract<Intervention, { kind: Kind }>;

/** What an action changes, in words that two actions share if the end of one would end the other. */
function targetsOf(action: Intervention): readonly string[] {
  if (action.kind === 'crash' || action.kind === 'stop') return [`down ${action.node}`];
  if (action.kind === 'cut') return [`cut ${action.link}`];
  if (action.kind === 'partition') return action.cuts.map(({ link }) => `cut ${link}`);
  if (action.kind === 'set-link') return Object.keys(action.set).map((key) => `${key} ${action.link}`);
  return action.kind === 'set-clock' ? [`clock ${action.node}`] : [];
}

const keyOf = (action: Intervention): string => (action.kind === 'set-link' ? `link ${action.link}` : action.kind);

/** Is given all events in the order of time. */
export class TemporaryFaults {
  readonly #context: Context;
  /** The actions that are not taken back, by `keyOf`: one event may change thousands of links. */
  readonly #lasting = new Map<string, Intervention[]>();
  /** For each target, the event whose `for` is running. */
  readonly #holders = new Map<string, Path>();
  readonly #ends = new Map<Path, () => readonly JsonObject[]>();

  constructor(context: Context) {
    this.#context = context;
  }

  /** Takes note of actions that have no end. */
  keep(actions: readonly Intervention[]): void {
    for (const action of actions) getOrInsert(this.#lasting, keyOf(action), () => []).push(action);
  }

  /** @returns the event's actions, which `read` gives */
  begin({ configure }: JsonObject, path: Path, isTemporary: boolean, read: () => readonly Intervention[]) {
    const { parts, reader } = this.#context;
    const configured = typeof configure === 'string' ? (parts?.find(configure)?.name ?? configure) : null;
    const restorePart = isTemporary && configured !== null ? parts?.remember(configured) : undefined;
    const actions = read();
    const targets = configured === null ? actions.flatMap(targetsOf) : [`settings ${configured}`];
    const [holder] = targets.flatMap((target) => (this.#holders.has(target) ? [this.#holders.get(target)!] : []));
    if (holder) reader.report(path, 'short.overlap', { other: pathName(holder) });
    if (!isTemporary) {
      this.keep(actions);
      return actions;
    }
    for (const target of targets) this.#holders.set(target, path);
    this.#ends.set(path, () => {
      restorePart?.();
      for (const target of targets) this.#holders.delete(target);
      return actions.flatMap((action) => this.#opposite(action));
    });
    return actions;
  }

  /** The interventions, in the full form, that take back the event at this path. */
  end(path: Path): readonly JsonObject[] {
    return this.#ends.get(path)!();
  }

  #earlier<Action extends Intervention>(like: Action): readonly Action[] {
    return (this.#lasting.get(keyOf(like)) ?? []).filter((action): action is Action => action.kind === like.kind);
  }

  #opposite(action: Intervention): readonly JsonObject[] {
    if (action.kind === 'crash' || action.kind === 'stop') return [{ kind: 'restart', node: action.node }];
    if (action.kind === 'cut') return [{ kind: 'restore', link: action.link }];
    if (action.kind === 'partition') return [{ kind: 'heal', links: action.cuts.map(({ link }) => link) }];
    if (action.kind === 'hold') return [{ kind: 'release', packet: action.packet }];
    if (action.kind === 'set-link') return this.#linkBefore(action);
    if (action.kind === 'set-clock') return [this.#clockBefore(action)];
    return action.kind === 'configure' ? this.#settingsBefore(action) : [];
  }

  #linkBefore(action: Of<'set-link'>): readonly JsonObject[] {
    const { ends, directions } = this.#context.links.find(action.link)!;
    return ends.map((end, at) => {
      const changes = this.#earlier(action).filter(({ from = end }) => from === end);
      const values = Object.assign({}, directions[at], ...changes.map(({ set }) => set));
      return { ...action, from: end, set: picked(values, Object.keys(action.set)) };
    });
  }

  #clockBefore(action: Of<'set-clock'>): JsonObject {
    const initial = this.#context.names.nodes.find(({ id }) => id === action.node)?.clock;
    const changes = this.#earlier(action).filter(({ node }) => node === action.node);
    return picked(Object.assign({ ...action, offset: 0, drift: 0 }, initial, ...changes), Object.keys(action));
  }

  #settingsBefore(action: Of<'configure'>): readonly JsonObject[] {
    const { processes, registry, names } = this.#context;
    const settings = registry.find(({ protocol }) => protocol.name === action.process)?.settings ?? {};
    const before = (id: NodeId, config: JsonObject): JsonObject => {
      const changes = this.#earlier(action).filter(
        ({ process, node = id }) => process === action.process && node === id,
      );
      const values = Object.assign({}, defaultsOf(settings, config), config, ...changes.map(({ set }) => set));
      return { ...action, node: id, set: picked(values, Object.keys(action.set)) };
    };
    return processes
      .filter(({ protocol }) => protocol === action.process)
      .flatMap(({ nodes, config }) =>
        (nodes === 'all' ? [...names.ids] : nodes)
          .filter((id) => id === (action.node ?? id))
          .map((id) => before(id, config)),
      );
  }
}
