/** What the block beside a node says, at full length and where room is scarce. */
import { capital } from '../../base/i18n/format.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import type { NodeAt } from '../../run/state/types.ts';
import type { Detail } from '../layout/detail.ts';
import type { NodeWords } from './accessible-names.ts';
import type { Appearance } from './appearance.ts';
import type { Block } from './block.ts';
import { findTable, statusOf } from './node-status.ts';
import { roleOf, roleText } from './roles.ts';
import type { NodeMark } from './scene.ts';

const blocks = new WeakMap<NodeAt, { readonly key: string; readonly block: Block }>();

/** A node's block, memoised until its content changes. */
function blockOf(at: NodeAt, appearance: Appearance): Block {
  const weak = appearance.isPowerless(at.spec.id);
  const { hidesLogs } = appearance.attention;
  const key = `${weak} ${hidesLogs} ${currentLanguage()}`;
  const last = blocks.get(at);
  if (last?.key === key) return last.block;
  const strip = at.processes.findLast(({ view }) => view.strip !== undefined)?.view.strip ?? null;
  const block: Block = {
    painter: appearance.blockPainter!,
    strip: hidesLogs ? null : strip,
    table: findTable(at),
    says: weak ? translate('stage.node.powerless') : statusOf(at, appearance.names),
  };
  blocks.set(at, { key, block });
  return block;
}

/** A role, with the log and a few words below it; on a small stage only a table, a status, or a striking role. */
export function blockWords(node: NodeMark, at: NodeAt, detail: Detail, appearance: Appearance): NodeWords | null {
  // A restart is one step, and the start of each process another.
  if (at.processes.length === 0) return { text: translate('stage.node.starting'), value: '', block: null };
  const block = blockOf(at, appearance);
  if (!node.inside) return { text: node.spec.label, value: '', block };
  const role = roleOf(at);
  const text = role ? capital(roleText(role.name)) : '';
  if (block.table || (role && detail === 'full')) return { text, value: '', block };
  if (role && block.says) return { text, value: '', block: { ...block, strip: null, isTight: true } };
  const shown = role?.appearance.look === 'open' ? '' : text;
  return shown || block.says ? { text: shown, value: block.says, block: null } : null;
}

/** Shortens a block by one stage. What a node holds outlasts its role: a small table becomes two lines. */
export function shortenBlock(text: string, block: Block, isNameInside: boolean): NodeWords | null {
  const { table, isTight } = block;
  if (!table && !isTight) return { text, value: '', block: { ...block, isTight: true } };
  if (table && table.length <= 2 && isNameInside) {
    const lines = table.map(({ heading, value, isChosen }) => `${heading} ${value}${isChosen ? ' ✓' : ''}`);
    const [first = '', says = ''] = [text, ...lines].slice(-2);
    return { text: first, value: '', block: { ...block, table: null, says, isTight: true } };
  }
  const value = table ? block.says : '';
  return text || value ? { text, value, block: null } : null;
}
