import { findKind, plainNode } from '../../../workers/core/model/members.ts';
import type { Json } from '../../../workers/core/util/json.ts';
import type { TapeEvent } from '../../../workers/core/model/event.ts';
import { algorithmCode, type Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { NoteKind } from '../../../workers/core/model/note.ts';
import type {
  AnyProtocolAppearance,
  MessageGlyph,
  MessageMarks,
  NodeKind,
} from '../../../workers/core/model/presentation/appearance.ts';
import type { ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import { importWithRetry } from '../util/lazy-import.ts';
import { weakCache } from '../util/weak-cache.ts';

type AppearanceModule = { readonly [name: string]: Partial<AnyProtocolAppearance> };
const modules = import.meta.glob<AppearanceModule>('/workers/protocols/**/appearance.ts');

/** The protocol of an appearance module, which is the name of its folder. */
const protocolOf = (path: string): string => path.split('/').at(-2) ?? '';

const folders = new Set(Object.keys(modules).map(protocolOf));
/** The folder with the appearance and texts of all protocols written with the public interface. */
const ALGORITHM_FOLDER = 'own';

/** The folder with a protocol's appearance and texts. */
export function folderOfProtocol(protocol: string): string {
  return folders.has(protocol) ? protocol : ALGORITHM_FOLDER;
}

/** Whether a protocol is written with the public interface, and so declares no kinds of messages. */
export function isAlgorithm(protocol: string): boolean {
  return folderOfProtocol(protocol) === ALGORITHM_FOLDER;
}

/** The appearances that are loaded, by protocol. */
const appearances = new Map<string, Partial<AnyProtocolAppearance>>();

/** Loads the appearances of these protocols, before their runs are drawn; without a list, those of all protocols. */
export async function loadAppearances(protocols?: readonly string[]): Promise<void> {
  const needed = protocols?.map(folderOfProtocol);
  const wanted = Object.entries(modules).filter(
    ([path]) => !appearances.has(protocolOf(path)) && (!needed || needed.includes(protocolOf(path))),
  );
  await Promise.all(
    wanted.map(async ([path, load]) => {
      const appearance = Object.values(await importWithRetry(load)).find(
        (candidate) => typeof candidate === 'object' && 'notes' in candidate,
      );
      if (appearance) appearances.set(protocolOf(path), appearance);
    }),
  );
  for (const name of protocols?.filter(isAlgorithm) ?? []) {
    if (!appearances.has(name)) appearances.set(name, appearances.get(ALGORITHM_FOLDER) ?? {});
  }
}

/** The names of each algorithm's messages, in the order of their first use, and the code that has sent them. */
const namesUsed = new Map<string, { readonly code: string | undefined; readonly names: string[] }>();

/** Gives a run's algorithm, whose appearance is loaded, the roles that it declares. */
export function adoptAlgorithm(scenario: Scenario, roles: AnyProtocolAppearance['roles']): void {
  const code = algorithmCode(scenario);
  for (const { protocol } of scenario.processes) {
    if (!roles || !isAlgorithm(protocol)) continue;
    appearances.set(protocol, {
      ...appearances.get(protocol),
      roles: { ...appearances.get(protocol)?.roles, ...roles },
    });
    if (namesUsed.get(protocol)?.code !== code) namesUsed.set(protocol, { code, names: [] });
  }
}

/** Gives an algorithm's messages their glyphs in the order of the tape, whichever moment is drawn first. */
export function assignGlyphs(events: readonly TapeEvent[]): void {
  for (const { process, effects } of events) {
    if (process === null || !appearances.get(process)?.glyphsInTurn) continue;
    for (const effect of effects) if (effect.kind === 'send') glyphOf(effect.message, process);
  }
}

function takeGlyph(process: string, name: string, glyphs: readonly MessageGlyph[]): MessageGlyph {
  if (!namesUsed.has(process)) namesUsed.set(process, { code: undefined, names: [] });
  const { names } = namesUsed.get(process)!;
  if (names.length < glyphs.length && !names.includes(name)) names.push(name);
  return glyphs[names.indexOf(name)] ?? plainGlyph;
}

/** A protocol's appearance; undefined until it is loaded. */
export function appearanceOf(process: string): Partial<AnyProtocolAppearance> | undefined {
  return appearances.get(process);
}

/** A process's name and view, as a frame holds them. */
export type LayerView = { readonly process: string; readonly view: ProcessView };

/** The kind that a process gives its node; undefined where the process declares none. */
export function kindOf({ process, view }: LayerView): NodeKind | undefined {
  return appearances.get(process)?.nodes?.[view.glyph];
}

/** A node's kind: the one that its highest process declares. */
export function kindOfNode(processes: readonly LayerView[]): NodeKind {
  for (let at = processes.length - 1; at >= 0; at -= 1) {
    const kind = kindOf(processes[at]!);
    if (kind) return kind;
  }
  return plainNode;
}

/** The kind of each node of a scenario, derived from its configuration. */
export function kindsIn({
  topology,
  processes,
}: Pick<Scenario, 'topology' | 'processes'>): ReadonlyMap<NodeId, NodeKind> {
  return new Map(
    processes.flatMap(({ protocol, nodes, config }) =>
      (nodes === 'all' ? topology.nodes.map(({ id }) => id) : nodes).flatMap((node) => {
        const kind = findKind(node, config, Object.values(appearances.get(protocol)?.nodes ?? {}));
        return kind ? [[node, kind] as const] : [];
      }),
    ),
  );
}

/** A process's current term, if its protocol has terms. */
export function termOf({ process, view }: LayerView): number | undefined {
  return appearances.get(process)?.termOf?.(view);
}

/** The text key of the protocol's word for a term. */
export function termNameOf({ process }: LayerView): string {
  return appearances.get(process)?.termName ?? 'stage.node.term';
}

/** Whether a process leads the others. */
export function leads({ process, view: { role } }: LayerView): boolean {
  return role !== undefined && appearances.get(process)?.roles?.[role]?.leads === true;
}

/** The protocol's declaration for the note with this key. */
export function noteKindOf(key: string): NoteKind | undefined {
  for (const { notes } of appearances.values()) if (notes && Object.hasOwn(notes, key)) return notes[key];
  return undefined;
}

/** The message to draw: the carried message where its protocol asks for that, otherwise the message itself. */
export function visibleMessageOf(message: Json, process: string): { readonly message: Json; readonly process: string } {
  const held = typeof message === 'object' && message !== null ? appearances.get(process)?.holds?.(message) : undefined;
  return held && appearances.get(held.process)?.seenThrough ? held : { message, process };
}

/** The name of a message as its protocol calls it: RequestVote, LSA. It stays Latin in every language. */
export function messageName(whole: Json, carrier: string): string {
  const { message, process } = visibleMessageOf(whole, carrier);
  if (typeof message === 'string') return message;
  const named = appearances.get(process)?.called?.(message);
  if (named !== undefined) return named;
  if (message !== null && typeof message === 'object' && 'kind' in message && typeof message.kind === 'string') {
    return message.kind;
  }
  return process;
}

/** The default glyph of a message whose protocol declares none. */
const plainGlyph: MessageGlyph = { shape: 'circle', hue: 'slate' };

const noMarks: MessageMarks = {};
const marksBy = weakCache<MessageMarks>();

/** The marks drawn on a message's glyph. Cached per message, since messages are immutable. */
export function marksOf(whole: Json, carrier: string): MessageMarks {
  const { message, process } = visibleMessageOf(whole, carrier);
  const marks = appearances.get(process)?.marks;
  if (!marks || typeof message !== 'object' || message === null) return noMarks;
  return marksBy(message, () => marks(message));
}

export function glyphOf(whole: Json, carrier: string): MessageGlyph {
  const { message, process } = visibleMessageOf(whole, carrier);
  const appearance = appearances.get(process);
  if (appearance?.glyphsInTurn) return takeGlyph(process, messageName(message, process), appearance.glyphsInTurn);
  return appearance?.glyph?.(message) ?? appearance?.glyphs?.[messageName(message, process)] ?? plainGlyph;
}

/** The real systems that a scenario's protocols model, the highest layer first: `Kafka 4.0`. */
export function modelsOf({ processes }: Pick<Scenario, 'processes'>): readonly string[] {
  const named = processes.toReversed().flatMap(({ protocol, config }) => {
    const models = appearanceOf(protocol)?.models;
    return typeof models === 'function' ? models(config) : (models ?? []);
  });
  return [...new Set(named)];
}
