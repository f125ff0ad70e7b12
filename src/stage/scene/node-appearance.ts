import type { NodeAt } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { NodeKind, RoleAppearance } from '../../../workers/core/model/presentation/appearance.ts';
import type { Ring } from '../../../workers/core/model/presentation/process-view.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import { classes } from './classes.ts';
import { termNameOf, termOf } from '../../base/protocols/appearance.ts';
import { hasSameFields, type Appearance } from './appearance.ts';
import type { VersionSpread } from './version-spread.ts';
import type { Block } from './block.ts';
import { frameBadge, roleOf, roleText } from './roles.ts';
import { describeDrawn, statusOf } from './node-status.ts';
import type { NodeMark } from './scene.ts';
import type { NodeWords } from './accessible-names.ts';
import type { LabelOffset } from '../layout/geometry.ts';
import type { Clock } from '../../../workers/core/model/clock.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';

/** A node's current appearance. */
export type NodeAppearance = {
  readonly className: string;
  /** The node's accessible name. */
  readonly name: string;
  readonly selected: boolean;
  readonly focused: boolean;
  /** Written under the label, inside the outline. */
  readonly badge: string;
  /** The text beside the node; null if there is no room for it. */
  readonly beside: {
    readonly text: string;
    readonly value: string;
    readonly block: Block | null;
    readonly place: LabelOffset;
  } | null;
  readonly role: RoleAppearance['look'] | null;
  /** The timer drawn as a ring around the node, and its clock if that is not virtual time. */
  readonly ring: Ring | null;
  readonly clock: Clock | null;
};

/** The inputs that are shown as they are. */
type PlainFacts = {
  readonly fresh: boolean;
  readonly outline: NodeMark['outline'];
  /** Why the server gets no requests. */
  readonly out: string;
  readonly selected: boolean;
  readonly focused: boolean;
  readonly lit: boolean;
  readonly culprit: boolean;
  readonly changed: boolean;
  readonly cuts: number;
};

/** The inputs of one node's appearance, besides those that all nodes share (`epoch`). */
type NodeInputs = PlainFacts & {
  readonly at: NodeAt | undefined;
  readonly node: NodeMark;
  readonly place: LabelOffset | undefined;
  readonly text: string | undefined;
  readonly value: string | undefined;
  readonly block: Block | null;
  readonly kind: NodeKind;
  readonly distance: number | undefined;
  readonly epoch: number;
};

type NodeFacts = PlainFacts & {
  /** The text key of the kind's name. */
  readonly kind: string;
  readonly down: boolean;
  readonly paused: boolean;
  readonly role: string;
  readonly roleAppearance: RoleAppearance | null;
  readonly term: string | null;
  readonly says: string;
  readonly line: string;
  /** The node's table and arrows, as text. */
  readonly drawn: readonly string[];
  /** The node's status in a search: as class names, and as text. */
  readonly search: string;
  readonly searched: string;
  readonly badge: string;
  readonly links: number;
};

/** Computes the nodes' appearances, apart from their positions. Unchanged ones keep their identity. */
export class NodeAppearances {
  private readonly appearance: Appearance;
  private readonly versions: VersionSpread;
  private readonly known = new Map<
    NodeId,
    { readonly key: string; readonly appearance: NodeAppearance; readonly seen: NodeInputs }
  >();

  constructor(appearance: Appearance, versions: VersionSpread) {
    this.appearance = appearance;
    this.versions = versions;
  }

  of(node: NodeMark, words: NodeWords | null, place: LabelOffset | undefined): NodeAppearance {
    const { id } = node.spec;
    const seen = this.inputsOf(node, words, place);
    const { at } = seen;
    const last = this.known.get(id);
    if (last && hasSameFields(last.seen, seen)) return last.appearance;
    const facts = this.factsOf(node, seen);
    const beside = words && place ? { ...words, place } : null;
    const ring = at ? ringOf(at) : null;
    const clock = at?.clock ?? null;
    const key = JSON.stringify([
      node.spec.label,
      facts,
      beside,
      ring,
      clock,
      this.appearance.distanceTo(id),
      currentLanguage(),
    ]);
    const appearance: NodeAppearance =
      last?.key === key
        ? last.appearance
        : {
            className: classOf(facts),
            name: this.nameOf(node, facts),
            selected: facts.selected,
            focused: facts.focused,
            badge: facts.badge,
            beside,
            role: facts.roleAppearance?.look ?? null,
            ring,
            clock,
          };
    this.known.set(id, { key, appearance, seen });
    return appearance;
  }

  private inputsOf(node: NodeMark, words: NodeWords | null, place: LabelOffset | undefined): NodeInputs {
    const { id } = node.spec;
    const at = this.appearance.nodeAt(id);
    const out = this.appearance.attention.lanes?.description(id) ?? '';
    return {
      at,
      node,
      place,
      out,
      fresh: at?.up === true && this.versions.isFresh(id),
      text: words?.text,
      value: words?.value,
      block: words?.block ?? null,
      kind: node.kind,
      outline: node.outline,
      ...this.appearance.attentionTo('node', id),
      culprit: this.appearance.attention.culprits?.has(id) ?? false,
      changed: this.appearance.isChanged(id),
      cuts: this.appearance.cutsAt(id),
      distance: this.appearance.distanceTo(id),
      epoch: this.appearance.epoch,
    };
  }

  private factsOf(
    node: NodeMark,
    { at, fresh, out, selected, focused, lit, culprit, changed, cuts }: NodeInputs,
  ): NodeFacts {
    const { id } = node.spec;
    const role = roleOf(at);
    const term = termOfNode(at);
    return {
      kind: node.kind.name,
      outline: node.outline,
      selected,
      focused,
      lit,
      culprit,
      changed,
      fresh,
      search: this.appearance.search?.classOfNode(id) ?? '',
      searched: this.appearance.search?.description(id) ?? '',
      down: at?.up === false,
      paused: at?.paused === true,
      role: role?.name ?? '',
      roleAppearance: role?.appearance ?? null,
      term,
      says: at ? statusOf(at, this.appearance.names) : '',
      line: at?.up ? lineText(at) : '',
      drawn: at?.up ? describeDrawn(at, this.appearance.names) : [],
      out,
      badge:
        node.outline === 'disc'
          ? (term ?? this.appearance.badgeOf(id) ?? '')
          : node.outline === 'frame'
            ? frameBadge(at)
            : '',
      links: node.links.length,
      cuts,
    };
  }

  private nameOf(node: NodeMark, facts: NodeFacts): string {
    const { id, label, name } = node.spec;
    const distance = this.appearance.distanceTo(id);
    return [
      label,
      facts.down ? translate('stage.node.crashed') : roleName(facts),
      name === label ? '' : (name ?? ''),
      facts.line,
      facts.out,
      facts.down ? '' : facts.searched,
      facts.term ?? facts.badge,
      facts.says === facts.badge ? '' : facts.says,
      ...facts.drawn,
      distance === undefined ? '' : translate('stage.node.distance', { distance }),
      facts.fresh ? translate('stage.node.fresh') : '',
      translate('stage.node.links', { count: facts.links }),
      facts.cuts === 0 ? '' : translate('stage.node.cut', { count: facts.cuts }),
    ]
      .filter((part) => part !== '')
      .join(translate('stage.separator'));
  }
}

/** A node's role, by its protocol's name for it if there is a text. */
function roleName({ role, kind }: NodeFacts): string {
  return role === '' ? translate(runtimeKey(kind)) : roleText(role).toLowerCase();
}

/** The class names of an outline, here and in small pictures of nodes. */
export function classOfOutline(outline: NodeKind['outline']): string {
  return outline === 'tag'
    ? 'tag'
    : outline === 'frame'
      ? 'node boxed framed'
      : outline === 'box'
        ? 'node boxed'
        : outline === 'diamond'
          ? 'node diamond'
          : 'node';
}

function classOf({
  outline,
  roleAppearance: role,
  search,
  fresh,
  culprit,
  down,
  paused,
  lit,
  changed,
  selected,
}: NodeFacts): string {
  return classes('mark', classOfOutline(outline), role ? `role-${role.look} k-${role.hue}` : '', search, {
    fresh,
    culprit,
    crashed: down,
    paused,
    lit,
    changed,
    sel: selected,
  });
}

function ringOf({ up, processes }: NodeAt): Ring | null {
  return up ? (processes.findLast(({ view }) => view.ring !== undefined)?.view.ring ?? null) : null;
}

function termOfNode(at: NodeAt | undefined): string | null {
  const found = at?.processes.findLast((shown) => termOf(shown) !== undefined);
  return found ? translate(runtimeKey(termNameOf(found)), { term: termOf(found) ?? 0 }) : null;
}

/** A server's queue length and current work, as text. */
function lineText({ processes, paused }: NodeAt): string {
  const queues = processes.findLast(({ view }) => view.queues !== undefined)?.view.queues;
  if (queues) {
    return queues
      .map(({ name, length, look, says }) =>
        translate('stage.node.queue', {
          name: look && says ? `${name} ${translate(runtimeKey(says.key), says.args ?? {})}` : name,
          count: length,
        }),
      )
      .join(translate('stage.separator'));
  }
  const line = processes.findLast(({ view }) => view.line !== undefined)?.view.line;
  // A paused server's own count lacks the requests that wait unread.
  if (!line || paused) return '';
  const waiting = translate('stage.node.waiting', { count: line.length });
  const serving = translate('stage.node.serving', { count: line.serving.length });
  return [
    waiting,
    serving,
    ...(line.rate === null ? [] : [translate('stage.node.rate', { rate: Math.round(line.rate) })]),
  ].join(translate('stage.separator'));
}
