import type { NodeAt } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { Detail } from '../layout/detail.ts';
import type { Appearance } from './appearance.ts';
import type { Block } from './block.ts';
import { roleOf, roleText } from './roles.ts';
import { clockText, findTable, statusOf } from './node-status.ts';
import type { NodeMark } from './scene.ts';
import type { SearchView } from './search-view.ts';

/** The number of letters that fit into a column's discs, if the discs are few. */
const SHORT_LABEL = 4;
/** Discs smaller than this are too close for labels between them (px). */
const CROWDED = 11;
/** The maximum length of a badge beside a label on a small stage (letters). */
const SHORT_BADGE = 5;

/** A node's text, before it is placed. */
export type NodeWords = { readonly text: string; readonly value: string; readonly block: Block | null };

/** Computes the text beside each node. */
export class AccessibleNames {
  private readonly appearance: Appearance;

  constructor(appearance: Appearance) {
    this.appearance = appearance;
  }

  /** The text beside a node, if any is visible. */
  of(node: NodeMark, detail: Detail): NodeWords | null {
    const { id } = node.spec;
    const at = this.appearance.nodeAt(id);
    if (at?.up === false) return { text: nameBeside(node), value: translate('stage.node.crashed'), block: null };
    const hasBlock = at && (node.outline === 'tag' ? findTable(at) : node.inside && node.outline === 'disc');
    if (hasBlock) return this.appearance.blockPainter?.words(node, at, detail, this.appearance) ?? null;
    const { search, attention } = this.appearance;
    if (attention.lanes) return this.inLane(node, at, detail);
    return search?.costSize ? onFace(id, search) : this.plain(node, detail);
  }

  /** A node's name, with its distance, its badge or a distinctive role. */
  private plain(node: NodeMark, detail: Detail): NodeWords | null {
    const { id } = node.spec;
    const distance = this.appearance.search?.distance(id) ?? this.appearance.distanceTo(id);
    const role = strikingRole(this.appearance.nodeAt(id));
    // A small disc has no room for its log, so only its role distinguishes it.
    const isDisc = node.outline === 'disc';
    const badge = isDisc ? role : (this.appearance.badgeOf(id) ?? role);
    const value = joinDistanceAndBadge(node.inside ? this.fromRoot(distance) : distance, badge ?? '');
    const text = nameBeside(node);
    // Beside a label, the 0 of the root would read as a part of it.
    const shown =
      detail === 'compact' && distance !== undefined && (distance === 0 || !this.appearance.isLookedAt(id))
        ? shortWord(badge)
        : value;
    // A path begins with its node's name, and `1 1→0` would read as 11.
    if (shown.startsWith(`${text}→`)) return { text, value: shown.slice(text.length), block: null };
    return text || shown ? { text, value: shown, block: null } : null;
  }

  /** A bare number beside a node would need a legend. */
  private fromRoot(distance: number | string | undefined): number | string | undefined {
    const { root, names } = this.appearance;
    if (root === null) return distance;
    return distance ? translate('stage.node.from', { distance, root: names.node(root) }) : undefined;
  }

  /**
   * A node's text in lanes. A box shows only its queue, other nodes their status. A label that does not fit inside goes
   * beside the node; a short one only while the node is hovered, focused or selected.
   */
  private inLane(node: NodeMark, at: NodeAt | undefined, detail: Detail): NodeWords | null {
    const { id, label } = node.spec;
    const text =
      node.inside || (label.length <= SHORT_LABEL && node.disc < CROWDED && !this.appearance.named.includes(id))
        ? ''
        : label;
    const { processes = [], paused } = at ?? {};
    // A running node with queues shows their captions instead of its status.
    const hasQueues = processes.some(({ view }) => view.queues !== undefined);
    const hasCaptions = node.outline === 'frame' || (hasQueues && !paused);
    // On a small stage, a waiting node needs no status: the line to its ticket is enough.
    const isTold =
      detail !== 'full' &&
      !roleOf(at) &&
      !this.appearance.isLookedAt(id) &&
      processes.some(({ view }) => view.ticket !== undefined);
    const value = at?.up && node.outline !== 'box' && !hasCaptions && !isTold ? this.saidBy(at) : clockText(at?.clock);
    return text || value ? { text, value, block: null } : null;
  }

  /** A node's status, or else its badge, or else a role that stands out. */
  private saidBy(at: NodeAt): string {
    return statusOf(at, this.appearance.names) || (this.appearance.badgeOf(at.spec.id) ?? strikingRole(at) ?? '');
  }
}

/** The name of a role that is drawn differently from the others. */
function strikingRole(at: NodeAt | undefined): string | undefined {
  const role = roleOf(at);
  return role && role.appearance.look !== 'open' ? roleText(role.name) : undefined;
}

/** The text beside a node that shows its distance inside. */
function onFace(id: NodeId, search: SearchView): NodeWords | null {
  const text = search.tag(id);
  return text ? { text, value: '', block: null } : null;
}

/** A badge if it is a short word, otherwise empty. Used where the distance has no room. */
function shortWord(badge = ''): string {
  return badge.length <= SHORT_BADGE && /^\p{L}/u.test(badge) ? badge : '';
}

/** A badge that is a word, such as a role, stays beside the distance; a number would read as a second distance. */
function joinDistanceAndBadge(distance: number | string | undefined, badge: string): string {
  if (distance === undefined) return badge;
  return /^\p{L}/u.test(badge) ? `${distance} · ${badge}` : String(distance);
}

/** A node's full name, to write beside it; empty if the label inside the node already says the same. */
function nameBeside({ inside, spec: { label, name = label } }: NodeMark): string {
  return inside && name === label ? '' : name;
}
