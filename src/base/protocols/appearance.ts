import type { Json } from '../../../workers/core/util/json.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type {
  AnyProtocolAppearance,
  MessageGlyph,
  MessageMarks,
  NodeKind,
  NoteKind,
} from '../../../workers/core/model/presentation/appearance.ts';
import type { View } from '../../../workers/core/model/presentation/view.ts';
import { importWithRetry } from '../util/lazy-import.ts';
import { weakCache } from '../util/weak-cache.ts';

type ViewModule = { readonly [name: string]: Partial<AnyProtocolAppearance> };
const modules = import.meta.glob<ViewModule>('/workers/protocols/**/view.ts');

/** The protocol of a view: the name of its folder. */
const protocolOf = (path: string): string => path.split('/').at(-2) ?? '';

/** What each protocol shows of itself, as far as it has been brought. */
const views = new Map<string, Partial<AnyProtocolAppearance>>();

/**
 * Brings what these protocols show of themselves, before anything of their runs is drawn; without a list, that of all.
 */
export async function loadAppearances(protocols?: readonly string[]): Promise<void> {
  const wanted = Object.entries(modules).filter(
    ([path]) => !views.has(protocolOf(path)) && (!protocols || protocols.includes(protocolOf(path))),
  );
  await Promise.all(
    wanted.map(async ([path, load]) => {
      const view = Object.values(await importWithRetry(load)).find(
        (candidate) => typeof candidate === 'object' && 'notes' in candidate,
      );
      if (view) views.set(protocolOf(path), view);
    }),
  );
}

/** What a protocol shows of itself, as far as it is there. */
export function viewOf(process: string): Partial<AnyProtocolAppearance> | undefined {
  return views.get(process);
}

/** What a process shows, as a frame has it. */
export type Shown = { readonly process: string; readonly view: View };

/** What no protocol says anything of. */
export const plainNode: NodeKind = { name: 'stage.node', outline: 'circle' };

/** What a process makes of its node; undefined where it leaves that to others. */
export function kindOf({ process, view }: Shown): NodeKind | undefined {
  return views.get(process)?.nodes?.[view.glyph];
}

/** What a node is: what the highest process on it says of it. */
export function kindOfNode(processes: readonly Shown[]): NodeKind {
  for (let at = processes.length - 1; at >= 0; at -= 1) {
    const kind = kindOf(processes[at]!);
    if (kind) return kind;
  }
  return plainNode;
}

/** What each node of a scenario will be, by its configuration. */
export function kindsIn({
  topology,
  processes,
}: Pick<Scenario, 'topology' | 'processes'>): ReadonlyMap<NodeId, NodeKind> {
  return new Map(
    processes.flatMap(({ protocol, nodes, config }) => {
      const kinds = Object.values(views.get(protocol)?.nodes ?? {});
      const lists = (setting: string | undefined, node: NodeId): boolean => {
        const list = setting === undefined ? undefined : config[setting];
        return Array.isArray(list) ? list.includes(node) : list === node;
      };
      return (nodes === 'all' ? topology.nodes.map(({ id }) => id) : nodes).flatMap((node) => {
        const kind =
          kinds.find(({ setting }) => lists(setting, node)) ?? kinds.find(({ setting }) => setting === undefined);
        return kind ? [[node, kind] as const] : [];
      });
    }),
  );
}

/** The term that a process is in, where it has terms. */
export function termOf({ process, view }: Shown): number | undefined {
  return views.get(process)?.termOf?.(view);
}

/** The text that names such a term. */
export function termNameOf({ process }: Shown): string {
  return views.get(process)?.termName ?? 'stage.node.term';
}

/** Whether a process leads the others. */
export function leads({ process, view: { role } }: Shown): boolean {
  return role !== undefined && views.get(process)?.roles?.[role]?.leads === true;
}

/** What a protocol says of the note with this key. */
export function noteKindOf(key: string): NoteKind | undefined {
  for (const { notes } of views.values()) if (notes && Object.hasOwn(notes, key)) return notes[key];
  return undefined;
}

/** What is seen of a message: that which it carries, where that one's protocol wants it so. */
export function seenOf(message: Json, process: string): { readonly message: Json; readonly process: string } {
  const held = typeof message === 'object' && message !== null ? views.get(process)?.holds?.(message) : undefined;
  return held && views.get(held.process)?.seenThrough ? held : { message, process };
}

/** The name of a message as its protocol calls it: RequestVote, LSA. It stays Latin in every language. */
export function messageName(whole: Json, carrier: string): string {
  const { message, process } = seenOf(whole, carrier);
  if (typeof message === 'string') return message;
  const named = views.get(process)?.called?.(message);
  if (named !== undefined) return named;
  if (message !== null && typeof message === 'object' && 'kind' in message && typeof message.kind === 'string') {
    return message.kind;
  }
  return process;
}

/** What no protocol has drawn: data, in ink. */
const plainGlyph: MessageGlyph = { shape: 'circle', hue: 'slate' };

const noMarks: MessageMarks = {};
const marksBy = weakCache<MessageMarks>();

/** What is drawn on the glyph of this message; kept with the message, which never changes. */
export function marksOf(whole: Json, carrier: string): MessageMarks {
  const { message, process } = seenOf(whole, carrier);
  const marks = views.get(process)?.marks;
  if (!marks || typeof message !== 'object' || message === null) return noMarks;
  return marksBy(message, () => marks(message));
}

export function glyphOf(whole: Json, carrier: string): MessageGlyph {
  const { message, process } = seenOf(whole, carrier);
  const appearance = views.get(process);
  return appearance?.glyph?.(message) ?? appearance?.glyphs?.[messageName(message, process)] ?? plainGlyph;
}
