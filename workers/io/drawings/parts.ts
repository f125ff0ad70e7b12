/** The boxes of a drawing that become parts, and the arrows between them. */
import { brokerKinds, type KindName } from '../../protocols/systems/parts/kinds.ts';
import type { Omission } from '../configs/imported.ts';
import type { Arrow, Box, Drawing } from '../graphs/drawing.ts';
import { findRegion, nameAfter, readLabel, type Label, type Region } from './labels.ts';
import { guessRole, type Role } from './roles.ts';

export type Part = {
  /** Not yet unique. */
  name: string;
  kind: KindName;
  count: number | undefined;
  /** The parts and topics to which its requests or messages go. */
  readonly needs: Set<Part>;
  /** The boxes that show its further instances. */
  readonly replicas: Part[];
  readonly role: Role;
  /** Absent for a part that the drawing does not show. */
  readonly box?: Box;
  /** From the innermost frame outward. */
  readonly regions: readonly Region[];
};

export type Link = Pick<Arrow, 'directed' | 'label'> & { readonly from: Part; readonly to: Part };

export const isBroker = ({ kind }: Part): boolean => brokerKinds.includes(kind);
export const isProgram = ({ kind }: Part): boolean => kind === 'service' || kind === 'balancer';

export const omit = ({ from, to }: Pick<Link, 'from' | 'to'>): Omission => ({ name: `${from.name} → ${to.name}` });

export function addPart(name: string, kind: KindName): Part {
  return { name, kind, count: undefined, needs: new Set(), replicas: [], role: 'service', regions: [] };
}

const KINDS: { readonly [role in Role]?: KindName } = {
  tool: 'service',
  transit: 'service',
  app: 'clients',
  proxy: 'balancer',
  store: 'database',
  queue: 'rabbitmq',
  stream: 'kafka',
};

function listFrames(box: Box, boxes: ReadonlyMap<string | undefined, Box>): readonly Box[] {
  const frames = new Set([box]);
  for (const { frame } of frames) frames.add(boxes.get(frame) ?? box);
  return [...frames].slice(1);
}

/** Boxes with one title, such as "MySQL", are told apart by their next words. */
function nameBox({ title, details }: Label, shape: string, labels: readonly Label[]): string {
  const isShared = labels.some((other) => other.title === title && other.details[0] !== details[0]);
  return nameAfter(isShared ? `${title} ${details[0] ?? ''}` : title) || nameAfter(shape) || 'box';
}

/** A queue or a topic belongs to the broker that the drawing names, if it names one. */
function readParts(all: readonly Box[]): readonly (Part & { readonly frames: readonly Box[] })[] {
  const boxes = new Map<string | undefined, Box>(all.map((box) => [box.id, box]));
  const labels = new Map(all.map((box) => [box, readLabel(box)]));
  const everyLabel = [...labels.values()];
  const parts = [...labels].map(([box, label]) => {
    const frames = listFrames(box, boxes);
    const role = guessRole(label, box.shape, frames[0] ? labels.get(frames[0])!.title : '');
    const part = addPart(nameBox(label, box.shape, everyLabel), KINDS[role] ?? (role as KindName));
    return { ...part, count: label.count, role, box, frames, regions: frames.flatMap((one) => findRegion(one) ?? []) };
  });
  const product = parts.find((part) => isBroker(part) && part.kind === part.role)?.kind;
  return parts.map((part) =>
    product && isBroker(part) && part.kind !== part.role ? { ...part, kind: product } : part,
  );
}

/** An arrow to a frame reaches the members that no other member calls, and one from it leaves the last programs. */
function listEnds(members: readonly Part[], end: 'from' | 'to', arrows: readonly Arrow[]): readonly Part[] {
  const programs = members.filter(isProgram);
  const other = end === 'to' ? 'from' : 'to';
  const isInner = ({ box }: Part): boolean =>
    arrows.some(
      (arrow) =>
        arrow[other] !== box!.id && arrow[end] === box!.id && programs.some((one) => one.box!.id === arrow[other]),
    );
  const candidates = programs.length > 0 && members.every(({ kind }) => kind !== 'clients') ? programs : members;
  const outer = candidates.filter((member) => !isInner(member));
  return outer.length > 0 ? outer : candidates;
}

/** The most arrows, once those of frames are spread over their members. */
const LINKS_MAX = 2000;

/** A service or a store whose inside is only described is one part. Plural names and layers hold several. */
function isWhole({ role, name }: Part, members: readonly Part[]): boolean {
  const isOne = (role !== 'service' || /(service|api|server|app|服务)$/.test(name)) && !/s$|layer|tier/.test(name);
  return isOne && members.every((member) => member.role === 'service' || member.role === role);
}

/** What reaches a firewall goes on to what stands behind it. */
function bypass(links: readonly Link[], transit: Part): readonly Link[] {
  const distinctEnds = (own: readonly Link[], end: 'from' | 'to') => [...new Set(own.map((link) => link[end]))];
  const starts = distinctEnds(
    links.filter(({ to }) => to === transit),
    'from',
  );
  const ends = distinctEnds(
    links.filter(({ from }) => from === transit),
    'to',
  );
  const passing = starts.flatMap((from) => ends.map((to) => ({ from, to, directed: true, label: '' })));
  return [...links.filter(({ from, to }) => from !== transit && to !== transit), ...passing].slice(0, LINKS_MAX);
}

/** Tools, boxes without an arrow and arrows without two ends are added to `leftOut`. */
export function readLinks({ boxes, arrows }: Drawing, leftOut: Omission[]): readonly Link[] {
  const linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  // Neither an ornament nor the number of a step.
  const isMeant = ({ id, lines }: Box): boolean => linked.has(id) || /\p{L}/u.test(lines.join(''));
  const frames = new Set(boxes.filter(isMeant).map(({ frame }) => frame));
  const all = readParts(boxes);
  const byId = new Map<string | undefined, (typeof all)[number]>(all.map((part) => [part.box!.id, part]));
  const leaves = all.filter(({ box }) => !frames.has(box!.id) && isMeant(box!));
  const findEnds = (part: Part, end: 'from' | 'to'): readonly Part[] => {
    if (!frames.has(part.box!.id)) return [part];
    const members = leaves.filter((leaf) => leaf.frames.includes(part.box!));
    if (isWhole(part, members) && members.every(({ box }) => !linked.has(box!.id))) return [part];
    return listEnds(
      members.filter(({ role }) => role !== 'tool'),
      end,
      arrows,
    );
  };
  const links: Link[] = [];
  for (const arrow of arrows) {
    const [start, end] = [byId.get(arrow.from), byId.get(arrow.to)];
    const isNested = start && end && (start.frames.includes(end.box!) || end.frames.includes(start.box!));
    const [starts, ends] = start && end && !isNested ? [findEnds(start, 'from'), findEnds(end, 'to')] : [];
    if (starts && ends && links.length + starts.length * ends.length <= LINKS_MAX) {
      links.push(...starts.flatMap((from) => ends.map((to) => ({ ...arrow, from, to }))));
    } else leftOut.push({ name: `${start?.name ?? '?'} → ${end?.name ?? '?'}` });
  }
  const kept = all
    .filter(({ role }) => role === 'transit')
    .reduce(bypass, links)
    .filter(({ from, to }) => from !== to && [from, to].every(({ role }) => role !== 'tool' && role !== 'transit'));
  const used = new Set(kept.flatMap(({ from, to }) => [from, to]));
  leftOut.push(...leaves.flatMap((part) => (used.has(part) ? [] : { name: part.name })));
  return kept;
}
